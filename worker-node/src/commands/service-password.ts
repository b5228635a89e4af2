import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { askHidden, hasTerminal } from "@conun/cli-kit/internal";
import { failure } from "@conun/sdk";
import { filePassword, unlockKeystore } from "@conun/sdk/node";
import type { LoadedConfig } from "../config/load.ts";
import { writeWhole } from "../store/whole-file.ts";
import { hasOperator, keyMissing } from "./operator.ts";

/**
 * Finds the file with the password of the operator's key, which a service cannot ask for, and tries it. Where there is
 * none, the password is asked for and written beside the key.
 *
 * @returns Its path; undefined if an external signer has the key.
 */
export async function passwordFileFor(loaded: LoadedConfig): Promise<string | undefined> {
  if (!hasOperator(loaded)) throw keyMissing(loaded);
  const { key } = loaded.config;
  if (key.signer !== undefined) return undefined;
  const beside = passwordBeside(loaded);
  const file = key.password_file ?? (existsSync(beside) ? beside : undefined);
  if (file !== undefined) {
    await unlockKeystore(loaded.keyFile, [filePassword(file)]);
    return file;
  }
  if (!hasTerminal()) {
    throw failure("PASSWORD_MISSING", "A service cannot ask for the password of the operator's key.", {
      hint: `Write it into ${beside}, readable by you alone, or name its file with --password-file.`,
    });
  }
  const password = await askHidden(`Password of the operator's key, kept for the service in ${beside}`);
  return keepPassword(loaded, password);
}

/** Where the password of the operator's key is kept for a worker that nobody starts by hand. */
export const passwordBeside = ({ keyFile }: LoadedConfig): string => join(dirname(keyFile), "operator-password");

/** Writes a password beside the key, if it opens the key or there is none yet. @returns The file. */
export async function keepPassword(loaded: LoadedConfig, password: string): Promise<string> {
  if (hasOperator(loaded)) await unlockKeystore(loaded.keyFile, [async () => password]);
  await writeWhole(passwordBeside(loaded), Buffer.from(`${password}\n`));
  return passwordBeside(loaded);
}

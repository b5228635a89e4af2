import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { address, failure, sameAddress } from "@conun/sdk";
import { createKeystore, unlockKeystoreText, writeKeystore } from "@conun/sdk/node";
import type { CommandContext } from "../../commands/context.ts";
import { defaultPaths } from "../../config/paths.ts";
import { workerError } from "../../errors.ts";
import type { Outcome } from "../owner-view.ts";
import { noteProgress } from "../progress.ts";
import type { Asked } from "../requests.ts";
import { walletHere } from "../standing.ts";

const LEAST_CHARACTERS = 8;

/** Makes the wallet that `conun wallet new` makes. Its password is kept nowhere: others may sit at this machine. */
export async function newWallet({ loaded }: CommandContext, { password }: Asked<"newWallet">): Promise<void> {
  if (password.length < LEAST_CHARACTERS) {
    throw workerError("PASSWORD_EMPTY", `The password has less than ${LEAST_CHARACTERS} characters.`);
  }
  await noteProgress(loaded.stateDir, { needsBackup: true });
  const owner = await createKeystore(defaultPaths().wallet, [async () => password]);
  await noteProgress(loaded.stateDir, { owner });
}

/** Takes a backup file, of this page or of the web app's pocket. No wallet is ever written over. */
export async function importWallet({ loaded }: CommandContext, asked: Asked<"importWallet">): Promise<void> {
  const password = [async () => asked.password];
  const key = await unlockKeystoreText(asked.keystore, password);
  if (key === undefined) throw failure("KEYSTORE_INVALID", "This file is not a wallet backup.");
  const here = await walletHere();
  const isHere = here !== undefined && sameAddress(here, key.address);
  const owner = isHere ? here : await writeKeystore(defaultPaths().wallet, key.privateKey, password);
  await noteProgress(loaded.stateDir, { owner, needsBackup: undefined });
}

/** The wallet that is on this machine already, or one whose key stays elsewhere. */
export async function nameWallet({ loaded }: CommandContext, asked: Asked<"nameWallet">): Promise<void> {
  await noteProgress(loaded.stateDir, { owner: address(asked.address, "address") });
}

/** The wallet as it lies here: encrypted by its password. */
export async function backup(): Promise<Pick<Outcome, "file">> {
  const { wallet } = defaultPaths();
  if (!existsSync(wallet)) throw failure("KEYSTORE_MISSING", `There is no keystore at ${wallet}.`);
  const name = `conun-wallet-${(await walletHere())?.slice(0, 8)}.json`;
  return { file: { name, text: await readFile(wallet, "utf8") } };
}

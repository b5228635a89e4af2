// What `conun login` leaves in the configuration folder for the CLI, the SDK and Python.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { failure } from "../errors/failure.ts";
import { writePrivate } from "./atomic.ts";
import { conunPaths } from "./paths.ts";

export interface Login {
  /** A validator's URL. Its invitation is in `invitations.json`. */
  readonly network: string;
  /** On the administrator's machine: the validator's folder. */
  readonly folder?: string | undefined;
}

const loginFile = (env: NodeJS.ProcessEnv = process.env): string => join(conunPaths(env).config, "login.json");

/** @throws ConunError `CONFIG_INVALID` for a damaged file: jobs must not go to another network unnoticed. */
export function readLogin(env: NodeJS.ProcessEnv = process.env): Login | undefined {
  const file = loginFile(env);
  if (!existsSync(file)) return undefined;
  try {
    const { network, folder } = JSON.parse(readFileSync(file, "utf8"));
    return { network: network.trim(), folder: typeof folder === "string" ? folder : undefined };
  } catch (cause) {
    throw failure("CONFIG_INVALID", `${file} cannot be read.`, { cause, hint: "Delete it, and run `conun login`." });
  }
}

export const saveLogin = (login: Login): Promise<void> =>
  writePrivate(loginFile(), `${JSON.stringify(login, undefined, 2)}\n`, true);

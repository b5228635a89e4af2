import { openSync } from "node:fs";
import { ReadStream } from "node:tty";
import { askHidden, storedPasswords as savedPasswords } from "@conun/cli-kit/internal";
import type { PasswordSource } from "@conun/sdk/internal/node";
import { loginKeys } from "@conun/sdk/internal/node";
import { promptPassword } from "@conun/sdk/node";
import { cliError } from "./errors.ts";
import type { Context } from "./globals.ts";

/** Name of the systemd credential that holds the wallet's password. */
const CREDENTIAL = "conun-password";

/** Where the wallet's password may come from: `conun login`, the file that is named, systemd, the terminal. Never the command line. */
export function passwordSources(context: Context): PasswordSource[] {
  const generated: PasswordSource = async () => (await loginKeys()).generatedPassword(context.config.walletFile);
  return [generated, ...storedPasswords(context), askedPassword(context, "Password of the wallet")];
}

/** As {@link passwordSources} for a new wallet: the terminal asks twice. */
export function newPasswordSources(context: Context): PasswordSource[] {
  const twice = async (ask: Ask) => {
    const first = await ask("Password for the new wallet");
    const second = await ask("Repeat the password");
    if (first !== second) throw cliError("USAGE", "The two passwords differ.", { hint: "Run the command again." });
    return first;
  };
  return [...storedPasswords(context), () => atTerminal(context, twice)];
}

/** Passwords of the wallet that nobody has to be asked for. */
export function storedPasswords({ config }: Context): PasswordSource[] {
  return savedPasswords(config.password_file, CREDENTIAL);
}

export function askedPassword(context: Context, question: string): PasswordSource {
  return () => atTerminal(context, (ask) => promptPassword(ask, question)());
}

/** Asks for something that must not be seen on the screen. */
type Ask = (question: string) => Promise<string>;

/**
 * Asks at the terminal. Where something is piped to standard input, that is the one that the command was started from.
 *
 * @returns Undefined if there is none.
 */
export async function atTerminal<T>({ signal }: Context, questions: (ask: Ask) => Promise<T>): Promise<T | undefined> {
  const input = process.stdin.isTTY === true ? process.stdin : startingTerminal();
  if (input === undefined) return undefined;
  try {
    return await questions((message) => askHidden(message, { input, signal }));
  } finally {
    if (input !== process.stdin) input.destroy();
  }
}

function startingTerminal(): ReadStream | undefined {
  if (process.stderr.isTTY !== true) return undefined;
  try {
    return new ReadStream(openSync(process.platform === "win32" ? "\\\\.\\CONIN$" : "/dev/tty", "r+"));
  } catch {
    return undefined;
  }
}

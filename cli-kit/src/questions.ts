/** Questions to a person. They stand on standard error; ctrl-C at one ends the command as `INTERRUPTED`. */

import type { PasswordSource } from "@conun/sdk/internal/node";
import { promptPassword } from "@conun/sdk/node";

export interface Asking {
  /** Ends the question unanswered. */
  readonly signal?: AbortSignal;
  /** The terminal that answers, where it is not standard input. */
  readonly input?: NodeJS.ReadableStream;
}

/** Loaded when there is a question: most commands have none. */
const prompts = () => import("@inquirer/prompts");

export function hasTerminal(): boolean {
  return process.stdin.isTTY === true && process.stderr.isTTY === true;
}

/** Asks for a line, which may be empty. */
export async function ask(message: string, asking: Asking = {}): Promise<string> {
  return (await (await prompts()).input({ message }, { ...asking, output: process.stderr })).trim();
}

/** Asks for something that must not be seen on the screen. */
export async function askHidden(message: string, asking: Asking = {}): Promise<string> {
  return (await prompts()).password({ message }, { ...asking, output: process.stderr });
}

/** Asks yes or no. @param expected The answer of somebody who only presses return. */
export async function confirm(message: string, expected: boolean, asking: Asking = {}): Promise<boolean> {
  return (await prompts()).confirm({ message, default: expected }, { ...asking, output: process.stderr });
}

/** The terminal as a source of passwords, where there is one. */
export function terminalPassword(question: string): PasswordSource[] {
  return hasTerminal() ? [promptPassword(askHidden, question)] : [];
}

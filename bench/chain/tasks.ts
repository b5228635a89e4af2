import { at } from "../../scripts/lib/workspace.ts";
import type { Person } from "../../test/lib/person.ts";

/** A script as a user writes it, whose tasks take some milliseconds. */
export const DIGITS = new URL("digits.js", import.meta.url).pathname;

/** A program that was compiled, and counts the primes up to its input. */
export const PRIMES = at("examples", "primes", "primes.wasm");

/** So many tasks, a line each. */
export const lines = (count: number): string => Array.from({ length: count }, (_, i) => `${i + 1}\n`).join("");

/** Runs `conun job map` until its results are final. Throws Error with what it said if it fails. @returns what it printed. */
export async function map(person: Person, args: readonly string[], input: string): Promise<string> {
  const { code, out, log } = await person.conun(["job", "map", ...args, "--final", "--yes"], input);
  if (code !== 0) throw new Error(`conun job map ${args.join(" ")} ended with ${code}:\n${log}`);
  return out;
}

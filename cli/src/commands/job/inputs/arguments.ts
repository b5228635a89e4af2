import { parse } from "node:path";

/** What people write where only a name is wanted. */
const ANY_NAME = /^(|_|name|prog|program|main|app|script|task|argv0|python3?|node|ruby|.*\.wasm)$/i;
/** Neither an option, nor a number, nor a file. */
const WORD = /^\p{L}[\p{L}\p{N}_-]*$/u;

/** Whether an argument is a program's file, in whatever folder, or its name without the ending. */
export function isNameOf(program: string, argument: string): boolean {
  const { base, name } = parse(program);
  return [base, name].includes(argument.split(/[\\/]/).at(-1) ?? "");
}

/**
 * The word that a file has in the place of the program's name, if it has one: all its `args` begin with it, and it is one
 * that stands for any name, or there are several of them. Such files are written as C has its `argv`.
 *
 * @param firsts The first one of each task's `args`.
 */
export async function sharedName(firsts: AsyncIterable<string>): Promise<string | undefined> {
  let shared: string | undefined;
  let several = false;
  for await (const first of firsts) {
    if (shared === undefined ? !ANY_NAME.test(first) && !WORD.test(first) : first !== shared) return undefined;
    several = shared !== undefined;
    shared = first;
  }
  return shared !== undefined && (several || ANY_NAME.test(shared)) ? shared : undefined;
}

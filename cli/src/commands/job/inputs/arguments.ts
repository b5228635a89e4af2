import { parse } from "node:path";
import { cliError } from "../../../errors.ts";
import { excerpt } from "./reading.ts";

/** What people write where only a name is wanted. */
const ANY_NAME = /^(|_|name|prog|program|main|app|script|task|argv0|python3?|node|ruby|.*\.wasm)$/i;

/**
 * Refuses a file whose `args` may be written as C has its `argv`: all begin with the same name of the program.
 *
 * @param firsts The first one of each task's `args`.
 * @throws CliError USAGE.
 */
export async function refuseProgramName(file: string, program: string, firsts: AsyncIterable<string>): Promise<void> {
  const { base, name } = parse(program);
  const isName = (word: string): boolean =>
    ANY_NAME.test(word) || [base, name].includes(word.split(/[\\/]/).at(-1) ?? "");
  let shared: string | undefined;
  for await (const first of firsts) {
    shared ??= first;
    if (first !== shared || !isName(first)) return;
  }
  if (shared === undefined) return;
  const word = excerpt(JSON.stringify(shared));
  throw cliError("USAGE", `${file}: all "args" begin with ${word}, which could be an argument or the program's name.`, {
    hint: `If it is the name, remove it. If it is an argument, write "argv": ["${excerpt(base)}", ${word}, ...] instead of "args".`,
  });
}

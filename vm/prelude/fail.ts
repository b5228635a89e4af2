import { DIFFERENCES, type DifferenceKind, differenceText } from "../src/pack/differences.ts";
import { errorText } from "./inspect.ts";
import { encode, exit, write } from "./system.ts";

/** Ends a task whose result would differ from Node's. The script cannot catch that. */
export function fail(kind: DifferenceKind): never {
  write(2, encode(`\n${errorText(new Error(differenceText(kind)))}\n`));
  return exit(DIFFERENCES[kind].code);
}

/** A program that splits its work by the number of processors often draws other random numbers with another number. */
import { availableParallelism } from "node:os";
import { type CodeLine, quotedLine } from "./code.ts";

const COUNTING: Record<CodeLine["language"], RegExp> = {
  python: /(cpu_count|sched_getaffinity)\(|\b(Pool|ProcessPoolExecutor)\(\)/,
  r: /\b(detectCores|availableCores)\(|\bmc[lm]apply\((?!.*mc\.cores)/,
  shell: /\b(nproc|_NPROCESSORS_ONLN)\b/,
};

/** @param threads Of one task. */
export function processorWarnings(code: readonly CodeLine[], threads: number, own = availableParallelism()): string[] {
  const counting = code.find(({ language, text }) => COUNTING[language].test(text));
  if (counting === undefined || threads === own) return [];
  return [
    `the number of processors is ${threads} in tasks and ${own} here, which may change how ${quotedLine(counting)} divides work and random numbers. Name the number in the code, or set --threads`,
  ];
}

import { type TaskInput, toHex } from "@conun/vm";
import { concat, taskSeed } from "@conun/vm/internal";
import { sha256 } from "ethers";
import { isFilesArgument } from "../../files/file-list.ts";
import type { Hex } from "../../protocol/primitives.ts";

export type JobSeed = bigint | number | "index";

const utf8 = new TextEncoder();

/**
 * The seed of a task that names none. It depends on the task's index and input, so that neither two tasks of a job nor two
 * jobs over other inputs share a random stream. The program's name, the first argument, does not count; a list of input
 * files in its place does.
 *
 * @param jobSeed Below 2^256. Another one gives every task a new stream. With `index`, the seed is the index alone.
 */
export function deriveSeed({ stdin, args = [] }: TaskInput, index: number, jobSeed: JobSeed = 0): Hex {
  if (jobSeed === "index") return toHex(taskSeed(index));
  const own = utf8.encode(JSON.stringify(isFilesArgument(args[0]) ? args : args.slice(1)));
  return sha256(concat([taskSeed(jobSeed), taskSeed(index), own, stdin])) as Hex;
}

import { runProgram } from "@conun/cli-kit";
import { createProgram } from "./commands/program.ts";
import { workerError } from "./errors.ts";

export function run(argv: readonly string[]): Promise<number> {
  return runProgram(argv, createProgram, workerError, ["SIGINT", "SIGTERM", "SIGHUP", "SIGBREAK"]);
}

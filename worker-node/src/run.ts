import { runProgram } from "@conun/cli-kit/internal";
import { createProgram } from "./commands/program.ts";
import { workerError } from "./errors.ts";
import { runInWindow } from "./windows/own-window.ts";

export function run(argv: readonly string[]): Promise<number> {
  return runInWindow(argv, (words) =>
    runProgram(words, createProgram, workerError, ["SIGINT", "SIGTERM", "SIGHUP", "SIGBREAK"]),
  );
}

import { runProgram } from "@conun/cli-kit/internal";
import type { TaskRuntime } from "@conun/sdk/internal";
import { cliError } from "./errors.ts";
import type { ServeSubgraph } from "./local/subgraph.ts";
import { createProgram } from "./program.ts";

export interface RunOptions {
  /** Serves the subgraph of the network that `dev` starts. */
  readonly serve?: ServeSubgraph | undefined;
  /** Runs the tasks that commands compute locally, in place of processes on this machine. */
  readonly runtime?: TaskRuntime | undefined;
}

/**
 * Runs one command line.
 *
 * The first ctrl-C or SIGTERM asks the command to end cleanly, the second ends the process at once.
 *
 * @param argv Arguments without interpreter and script.
 * @param options The options, or just `serve`.
 * @returns What the process should exit with.
 */
export function run(argv: readonly string[], options: RunOptions | ServeSubgraph = {}): Promise<number> {
  const { serve, runtime }: RunOptions = typeof options === "function" ? { serve: options } : options;
  const create = (signal: AbortSignal, exit: (code: number) => void) => createProgram(signal, serve, exit, runtime);
  return runProgram(argv, create, cliError, ["SIGINT", "SIGTERM", "SIGHUP", "SIGBREAK"]);
}

import { runProgram } from "@conun/cli-kit";
import { cliError } from "./errors.ts";
import type { ServeSubgraph } from "./local/subgraph.ts";
import { createProgram } from "./program.ts";

/**
 * Runs one command line.
 *
 * The first ctrl-C or SIGTERM asks the command to end cleanly, the second ends the process at once.
 *
 * @param argv Arguments without interpreter and script.
 * @param serve Serves the subgraph of the network that `dev` starts.
 * @returns What the process should exit with.
 */
export function run(argv: readonly string[], serve?: ServeSubgraph): Promise<number> {
  const create = (signal: AbortSignal, exit: (code: number) => void) => createProgram(signal, serve, exit);
  return runProgram(argv, create, cliError, ["SIGINT", "SIGTERM", "SIGHUP"]);
}

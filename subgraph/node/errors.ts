import { ConunError, exitCode } from "@conun/sdk";
import type { ErrorTable } from "@conun/sdk/internal";

/** Error codes of what runs the subgraph: exit code, what each means, what to do about it. */
export const subgraphErrors = {
  GRAPH_UNAVAILABLE: {
    exit: exitCode.unexpected,
    what: "graph-node or its database does not run on this machine.",
    hint: "Use Linux x64 with glibc 2.34 or newer, install with optional dependencies, and have PostgreSQL 14 or newer and a C compiler: `apt install postgresql gcc`, or conda-forge's. `dev` runs without them.",
  },
  GRAPH_NOT_STARTED: {
    exit: exitCode.unexpected,
    what: "graph-node or its database did not start.",
    hint: "Read what it printed last; --graph-port 0 chooses a free port.",
  },
  GRAPH_ENDED: {
    exit: exitCode.unexpected,
    what: "graph-node or its database ended while it was needed.",
    hint: "Start it again. If nobody ended it, read what it printed last, and look whether the machine ran out of memory.",
  },
  SUBGRAPH_FAILED: {
    exit: exitCode.unexpected,
    what: "A handler of the subgraph failed for good: nothing after that block is indexed.",
    hint: "Correct the handler that the message names.",
  },
  SUBGRAPH_INVALID: {
    exit: exitCode.unexpected,
    what: "The built subgraph is missing, or is not one of this market.",
    hint: "Build it: `npx -y pnpm@12 build:subgraph`.",
  },
} as const satisfies ErrorTable;

/** A failure of what runs the subgraph. */
export class SubgraphError extends ConunError {}

/** Builds one of these errors: exit code and hint come from the table. */
export function subgraphError(
  code: keyof typeof subgraphErrors,
  message: string,
  options: { readonly hint?: string; readonly cause?: unknown } = {},
): SubgraphError {
  const { exit, hint } = subgraphErrors[code];
  return new SubgraphError({ code, message, hint, exitCode: exit, ...options });
}

import type { Pool } from "@conun/vm/internal/pool";
import { createPool } from "@conun/vm/pool";
import type { LoadedConfig } from "../config/load.ts";
import { poolExecute } from "../runtime/execute.ts";
import { type Fault, faultHold, readFault, SELF_TEST } from "../runtime/self-test/fault.ts";
import { passesSelfTest } from "../runtime/self-test/known-answer.ts";
import { type Check, type CheckResult, fail, ok, warn } from "./check.ts";

/** Runs the self-test in a process of the kind that tasks run in, and says what keeps it apart. */
export function poolCheck({ config: { work }, stateDir }: LoadedConfig, signal: AbortSignal): Check {
  const run = async () => {
    await using pool = createPool({ size: 1, memoryMiB: work.max_memory_mib + 64 });
    const passes = await passesSelfTest(pool, poolExecute(pool), signal);
    return [sandbox(pool, work.cores), selfTest(passes ? readFault(stateDir) : { at: Date.now(), task: SELF_TEST })];
  };
  return { name: "sandbox", run };
}

function selfTest(fault: Fault | undefined): CheckResult {
  if (fault === undefined) return ok("self-test", "the known-answer test of memory, integers and floats passed");
  const { text, todo } = faultHold(fault);
  return fail("self-test", text, todo);
}

function sandbox(pool: Pool, cores: number): CheckResult {
  const { network, memory, files } = pool.isolation;
  const facts = `runs programs; files: ${files}, memory: ${memory}, network: ${network}; ${cores} at a time`;
  if (network === "namespace") return ok("sandbox", facts);
  // Only Linux has that second layer, so there is nothing to do elsewhere.
  if (process.platform !== "linux") return ok("sandbox", facts);
  const todo =
    "Programs still cannot open sockets, because they can import nothing. Allow user namespaces for a second layer of isolation.";
  return warn("sandbox", facts, todo);
}

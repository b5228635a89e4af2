// Programs seed generators with their process id, and every new namespace would count its processes from 1.
import { createHash } from "node:crypto";
import { RESUME_VARIABLE } from "./checkpoints/resume-variable.ts";
import { latestEntries } from "./environment.ts";

/** Linux skips the ids below this one when it starts over. */
const FIRST_ID = 300;
/** How many ids there are to choose from with the usual `pid_max`, and with the kernel's older default. */
const RANGES = [4_000_000, 32_000];
const SEED_VARIABLES = ["CONUN_SEED", RESUME_VARIABLE];

/** The stage at which a hook runs in the container's namespaces, before its capabilities are dropped. */
export const HOOK_STAGE = "createContainer";

export interface OciHook {
  readonly path: string;
  readonly args: readonly string[];
  readonly env: readonly string[];
}

/**
 * Makes the ids after that of process 1 follow from the task's seed, so that they differ between tasks and repeat in a check.
 *
 * @param environment The container's variables, as NAME=VALUE.
 */
export function processIdHook(environment: readonly string[]): OciHook {
  const seeds = latestEntries(environment).filter((entry) =>
    SEED_VARIABLES.some((name) => entry.startsWith(`${name}=`)),
  );
  const drawn = createHash("sha256").update(seeds.join()).digest().readUInt32BE();
  const attempts = RANGES.map((range) => `echo ${FIRST_ID + (drawn % range)} >/proc/sys/kernel/ns_last_pid`);
  // The test of its parent keeps it from changing the host's counter. A kernel without that file still runs the task.
  const script = `[ $PPID = 1 ] && { ${attempts.join(" || ")}; } 2>/dev/null; exit 0`;
  // This is the host's shell. Without variables of its own, it could inherit those of the task, such as LD_PRELOAD.
  return { path: "/bin/sh", args: ["sh", "-c", script], env: ["LC_ALL=C"] };
}

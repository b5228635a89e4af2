import type { Client } from "../../client/client.ts";
import type { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import type { SdkErrorCode } from "../../errors/registry.ts";
import { outageLimit } from "../../outages/limit.ts";
import type { RetryOptions } from "../../outages/retry.ts";
import type { JobState } from "../../protocol/state.ts";
import type { Progress } from "./progress.ts";

/** Seconds that a caller waits without progress of one kind; forever where nothing else is said. The job itself goes on. */
export interface WaitTimeouts {
  /** While tasks wait and none is claimed: `NO_MATCH`. */
  readonly match?: number | undefined;
  /** While tasks are claimed and none is committed: `EXECUTE_TIMED_OUT`. */
  readonly execute?: number | undefined;
  /** While results are committed or revealed and none is settled: `VERIFY_TIMED_OUT`. */
  readonly verify?: number | undefined;
  /** While outputs of a result are not served: the storage's error. 120 if left out. */
  readonly outputs?: number | undefined;
  /** While the chain does not answer any more: `CHAIN_UNAVAILABLE`. 120 if left out, or 1,800 on a closed network. */
  readonly chain?: number | undefined;
  /** In all: `TIMED_OUT`. */
  readonly total?: number | undefined;
}

/** Watches that a job makes progress. */
export class StallTimeouts {
  readonly #timeouts: WaitTimeouts;
  readonly #started: number;
  #seen: { match: string; execute: string; verify: string } | undefined;
  #since = { match: 0, execute: 0, verify: 0 };

  /** @param now Seconds, from any start. */
  constructor(timeouts: WaitTimeouts, now: number) {
    this.#timeouts = timeouts;
    this.#started = now;
    this.#since = { match: now, execute: now, verify: now };
  }

  /** The error to throw if a stage stood still for too long. */
  check(progress: Progress, state: Pick<JobState, "jobId"> | JobState, now: number): ConunError | undefined {
    const { waiting, claimed, committed, revealed, settled, refunded } = progress;
    const seen = {
      match: `${waiting}`,
      execute: `${waiting + claimed}`,
      verify: `${settled + refunded} ${committed} ${revealed}`,
    };
    for (const stage of ["match", "execute", "verify"] as const) {
      if (this.#seen === undefined || seen[stage] !== this.#seen[stage]) this.#since[stage] = now;
    }
    this.#seen = seen;
    const late = (stage: "match" | "execute" | "verify") =>
      now - this.#since[stage] >= (this.#timeouts[stage] ?? Infinity);
    const fail = (code: SdkErrorCode, message: string) =>
      failure(code, message, { details: { jobId: state.jobId, progress } });
    const { total, match, execute, verify } = this.#timeouts;
    if (now - this.#started >= (total ?? Infinity)) return fail("TIMED_OUT", `The job was not done after ${total} s.`);
    if (progress.done) return undefined;
    if (waiting > 0 && late("match")) {
      const why = "batches" in state ? rejections(state) : "";
      return fail("NO_MATCH", `${waiting} tasks wait, and nobody claimed any for ${match} s${why}.`);
    }
    if (claimed > 0 && committed === 0 && late("execute")) {
      return fail("EXECUTE_TIMED_OUT", `${claimed} claimed tasks had no result after ${execute} s.`);
    }
    if (committed + revealed > 0 && late("verify")) {
      return fail("VERIFY_TIMED_OUT", `${committed + revealed} tasks were not settled after ${verify} s.`);
    }
    return undefined;
  }
}

/** Why attempts ended without a result, counted: never a bare "not enough workers". */
export function rejections(state: JobState): string {
  const counts = { released: 0, expired: 0, refuted: 0 };
  for (const { assignments } of state.batches.values()) {
    for (const { status } of assignments) if (status in counts) counts[status as keyof typeof counts]++;
  }
  const said = Object.entries(counts).filter(([, count]) => count > 0);
  const words = said.map(([what, count]) => `${count} ${what}`);
  return words.length === 0
    ? "; none was ever given back"
    : `; attempts that ended without a result: ${words.join(", ")}`;
}

/** The steps of a wait are repeated during an outage, for `timeouts.chain` or else the client's limit. */
export const retryOptionsOf = (client: Client, timeouts: WaitTimeouts | undefined): RetryOptions => ({
  seconds: timeouts?.chain ?? outageLimit(client),
  pauseMs: client.pollingMs,
});

/** How to wait for a job. */
export interface WaitOptions {
  readonly timeouts?: WaitTimeouts | undefined;
  /** Stops waiting; the job goes on. */
  readonly signal?: AbortSignal | undefined;
  /** Called at each look that the chain has answered: whoever hears nothing knows that it is silent. */
  readonly onAnswer?: (() => void) | undefined;
}

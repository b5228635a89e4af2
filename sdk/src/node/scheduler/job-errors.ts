// The errors of a job's client: for an early end, and for a scheduler that does not answer.
import type { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { LAB_OUTAGE_SECONDS } from "../../outages/limit.ts";
import { operations } from "../../outages/operation.ts";
import { isOutage } from "../../outages/retry.ts";
import type { JobOutcome } from "../../scheduler/job-session.ts";
import type { RefusalCode } from "../../scheduler/messages.ts";
import { MAX_DETAIL } from "../../scheduler/obstacles.ts";
import { shortLine } from "../../short-text.ts";
import type { LinkEvents } from "./link.ts";

const HINTS: Partial<Record<RefusalCode, string>> = {
  BUDGET_TOO_SMALL:
    "Repeat the command with a larger budget. With the same --out, it computes only the missing results.",
  JOB_PRIVATE: "Ask the job's user to run `conun job share`, or for the results of a private job.",
  JOB_UNKNOWN: "Repeat the job's command to compute its results again.",
  RUN_OUT_OF_BUDGET: "`conun job fund JOB AMOUNT` continues it. It keeps its results and checkpoints.",
};

/** Undefined if each task has its result. */
export function failureOf(outcome: JobOutcome): ConunError | undefined {
  if ("refusal" in outcome) {
    const hint = HINTS[outcome.code];
    return failure(outcome.code, shortLine(outcome.refusal, MAX_DETAIL), hint === undefined ? {} : { hint });
  }
  if (!outcome.isCancelled) return undefined;
  if (outcome.isRevoked) {
    const message = "The job was cancelled, because its user's invitation was revoked or has expired.";
    return failure("NO_MATCH", message, { hint: "Ask the lab's administrator." });
  }
  const by = outcome.isByAdministrator ? " by the network's administrator" : "";
  return failure("NO_MATCH", `The job was cancelled${by} before all its tasks had a result.`, {
    hint: "If they are still wanted, repeat the command. With the same --out, it computes only the missing results.",
  });
}

/** Events that report a failure at a refusal, and after an outage that has lasted too long. */
export function failOnLostLink(onFailure: (error: Error) => void): LinkEvents {
  const outages = operations.log?.(LAB_OUTAGE_SECONDS);
  let down: { readonly since: number; readonly error: Error } | undefined;
  return {
    onOpen() {
      if (down !== undefined) outages?.end(down.error);
      down = undefined;
    },
    onError(error) {
      const now = performance.now();
      down ??= { since: now, error };
      if (!isOutage(error) || now - down.since > 1000 * LAB_OUTAGE_SECONDS) return onFailure(error);
      outages?.announce(outages.noteFailure(error, now), LAB_OUTAGE_SECONDS);
    },
  };
}

import { sum } from "../../protocol/amounts.ts";
import { batchOf } from "../../protocol/spec.ts";
import { StorageError } from "../../storage/errors.ts";
import { releasedCount } from "../segments/retention.ts";
import type { LongRun, SegmentJob } from "../types/long-run.ts";
import {
  chosenBatches,
  revealed,
  type Verification,
  type VerifiedResult,
  type VerifyOptions,
} from "../verify/verify.ts";

/** Adds the later segments of a run's tasks to the verification of its first job. `options.batches` are those of that job. */
export async function verifyLaterSegments(
  run: LongRun,
  first: Verification,
  options: VerifyOptions,
): Promise<Verification> {
  const { tasks } = await run.state(options);
  const parts = [first];
  for (const { index, segments } of tasks) {
    if (options.batches?.includes(batchOf(run.job.spec, index)) === false) continue;
    const released = releasedCount(segments);
    for (const [number, { job, index }] of segments.entries()) {
      if (job.id === run.id) continue;
      const chosen = { ...options, batches: [batchOf(job.spec, index)], segment: true };
      const verifying = job.verify(chosen).catch((error: unknown) => {
        if (!(error instanceof StorageError)) throw error;
        const isReleased = number > 0 && number <= released && error.code === "STORAGE_NOT_FOUND";
        return unchecked(job, isReleased, chosen);
      });
      parts.push(await verifying);
    }
  }
  return {
    results: parts.flatMap(({ results }) => results),
    recomputed: parts.reduce((all, { recomputed }) => all + recomputed, 0),
    steps: sum(parts.map(({ steps }) => steps)),
    seconds: parts.reduce((all, { seconds }) => all + seconds, 0),
    wrong: parts.flatMap(({ wrong }) => wrong),
    games: parts.flatMap(({ games }) => games),
  };
}

/** The verification of a segment that cannot be computed, because the checkpoint before it is not served. */
async function unchecked(job: SegmentJob, isReleased: boolean, options: VerifyOptions): Promise<Verification> {
  const nothing = { recomputed: 0, steps: 0n, seconds: 0 };
  const results = chosenBatches(await job.state(options), options).flatMap((batch) =>
    revealed(batch).map(
      ({ slot, turn, owner, status }): VerifiedResult => ({
        ...{ jobId: job.id, batch: batch.batch, slot, turn, owner, status, ...nothing },
        ...{ verdict: "withheld", isReleased, tasks: [], wrong: [], withheld: undefined, challengeUntil: undefined },
      }),
    ),
  );
  for (const result of results) options.onProgress?.({ stage: "verified", result });
  return { ...nothing, results, wrong: results, games: [] };
}

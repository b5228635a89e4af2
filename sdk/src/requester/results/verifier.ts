import { isResumable, isSuspended } from "@conun/vm/internal";
import type { PostedJob } from "../../client/events/jobs.ts";
import { failure } from "../../errors/failure.ts";
import { loadHere } from "../local/runtime.ts";
import { taskContinues } from "../plan/segment-errors.ts";
import type { PoolJob } from "../pools/job.ts";
import { poolBatch, poolResults } from "../pools/results.ts";
import { loadOutput } from "../pools/stored-results.ts";
import type { TaskResult } from "../track/outputs.ts";
import { mayHaveSegments, OUTPUTS_KEPT_SECONDS } from "../track/outputs.ts";
import type { JobView } from "../types/job-view.ts";
import type { LongRun } from "../types/long-run.ts";
import type { ResultsOptions } from "../types/results-options.ts";
import type { CheckOptions } from "../verify/options.ts";
import { confirmedResults, lastResult, readLongResults } from "./long-results.ts";
import type { ReaderParts, ResultReader } from "./reader.ts";

/** Decides which of a job's published results can be believed, and replaces the others. */
export interface Verifier {
  /** Set while the choice can still change: a job's long run may be started after it was posted. */
  readonly isProvisional?: boolean;
  /** As `ResultReader.read`. */
  results(options: ResultsOptions, checksEarly: boolean): AsyncIterable<TaskResult>;
  /** The results of one batch, as far as earlier checks have judged them. */
  resultsOf(batch: bigint, signal: AbortSignal | undefined): Promise<readonly TaskResult[] | undefined>;
}

export interface VerifierParts extends Pick<ReaderParts, "job" | "data"> {
  /** The comparison that the job was posted with. */
  readonly comparing: Pick<CheckOptions, "tolerance" | "compare" | "compareIgnore"> | undefined;
  /** Opens another job on the same market. */
  readonly open: (posted: PostedJob) => JobView;
  readonly readerOf: (job: JobView) => Promise<ResultReader>;
}

/** The one place where reading depends on the kind of job. */
export async function chooseVerifier(
  parts: VerifierParts,
  reader: ResultReader,
  signal: AbortSignal | undefined,
): Promise<Verifier> {
  const { job, data } = parts;
  if ((await job.guarantee({ signal })).kind === "pool") return poolVerifier(parts, reader);
  const run = await job.longRun({ signal });
  return run === undefined ? spotCheckVerifier(job, reader) : segmentVerifier(run, reader, data.isRequester);
}

function refuseConfidence({ check }: ResultsOptions, kind: string): void {
  if (!check || check.confidence === undefined) return;
  throw failure("ARGUMENT_INVALID", `A confidence does not apply to ${kind}.`, {
    hint: "Omit it. `--check 1` (`check: { share: 1 }`) has every result checked.",
  });
}

/** This machine recomputes a sample, and all results of a dishonest worker. */
function spotCheckVerifier(job: JobView, reader: ResultReader): Verifier {
  /** An ordinary program may exit with the code of a checkpoint. */
  const refuseCheckpoint = async ({ index }: TaskResult, signal: AbortSignal | undefined): Promise<void> => {
    if (isResumable(await job.program({ signal }))) throw taskContinues(job.id, index, false);
  };
  return {
    isProvisional: mayHaveSegments(job.spec),
    async *results(options, checksEarly) {
      for await (const result of reader.read(options, checksEarly)) {
        if (isSuspended(result)) await refuseCheckpoint(result, options.signal);
        yield result;
      }
    },
    async resultsOf(batch, signal) {
      const results = await reader.batch(batch, signal);
      const suspended = results?.find(isSuspended);
      if (suspended !== undefined) await refuseCheckpoint(suspended, signal);
      return results;
    },
  };
}

/** A second owner confirms each segment, and this machine recomputes some. */
function segmentVerifier(run: LongRun, reader: ResultReader, isRequester: boolean): Verifier {
  return {
    results(options, checksEarly) {
      refuseConfidence(options, "long tasks, whose segments are confirmed and not sampled");
      const { drive = isRequester } = options;
      return readLongResults(run, (first) => reader.read(first, checksEarly), { ...options, drive });
    },
    async resultsOf(batch, signal) {
      // The first job's result may have been outvoted, even if it is final.
      if (run.confirms) return confirmedResults(run, Number(batch), signal);
      const results = await reader.batch(batch, signal);
      return (
        results && Promise.all(results.map((one) => (isSuspended(one) ? lastResult(run, one.index, signal) : one)))
      );
    },
  };
}

/** Other members of the pool, or this machine, repeat a sample and outvote a dishonest member. */
function poolVerifier({ job, data, comparing, open, readerOf }: VerifierParts, reader: ResultReader): Verifier {
  const keeping = { jobId: job.id, hint: job.hint, until: job.spec.postingDeadline + OUTPUTS_KEPT_SECONDS };
  // Made for each use, so that the program is not kept in memory.
  const poolJob = (): PoolJob => ({
    job,
    source: data.source(),
    files: data.inputStorages(),
    open,
    published: async (other, batch, signal) => (await readerOf(other)).batch(batch, signal),
    unchecked: (options) => reader.read({ ...options, check: false, outputs: true }),
    async load(program, signal) {
      const { storesFiles } = (await data.manifest({ signal })).outputs;
      return loadHere(job.client, program, { ...data.inputStorages(), job: keeping, storesFiles, signal });
    },
  });
  return {
    async *results({ check = {}, ...options }) {
      refuseConfidence({ check }, "container jobs and private jobs");
      const hasOwn = check && (check.tolerance ?? check.compare) !== undefined;
      const { tolerance, compare } = (hasOwn ? check : comparing) ?? {};
      const compareIgnore = (check || undefined)?.compareIgnore ?? comparing?.compareIgnore;
      const checking = check && { ...check, tolerance, compare, compareIgnore };
      for await (const result of poolResults(poolJob(), { ...options, check: checking }))
        yield options.stream ? result : await loadOutput(result, options.signal);
    },
    resultsOf: (batch, signal) => poolBatch(poolJob(), batch, signal),
  };
}

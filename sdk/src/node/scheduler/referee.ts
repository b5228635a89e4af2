// Has the tasks of a scheduler's job repeated, compares their runs, and finds out which of two that differ is wrong.
import pLimit from "p-limit";
import { LAB_OUTAGE_SECONDS } from "../../outages/limit.ts";
import { throughOutage } from "../../outages/retry.ts";
import { isCutOff } from "../../requester/local/short-run.ts";
import { differenceOf } from "../../requester/pools/difference.ts";
import { loadingComparer } from "../../requester/pools/stored-results.ts";
import { clockMask } from "../../requester/verify/clock-readings.ts";
import { areIdentical, DEFAULT_TOLERANCE, hasFailed } from "../../requester/verify/comparison.ts";
import { type Finding, reportFinding } from "../../scheduler/check-state.ts";
import type { ScheduledResult } from "../../scheduler/decode-result.ts";
import type { CheckNotice, Conclusion, Dispute } from "../../scheduler/messages.ts";
import { readDisputedTask } from "../../scheduler/task-list.ts";
import { CheckJob, type FinishedTask, type Repetition, type Run } from "./check-job.ts";
import { type Checking, isStrict, namesComparison, storedComparison, withComparison } from "./check-options.ts";
import type { JobCodec } from "./job-codec.ts";
import { taskResultOf } from "./market-terms.ts";

export interface RefereeParts {
  readonly validator: string;
  /** The job's. */
  readonly name: string;
  readonly isPrivate: boolean;
  readonly codec: JobCodec;
  readonly signal: AbortSignal;
}

/** Which run of a task is wrong: one of the two, neither, or both, as those of a program whose results vary. */
export type Ruling = { readonly faulty: string } | "neither" | "both";

const COMPARISONS_AT_ONCE = 4;
/** A reader that leaves waits this long for the server to store a finding. */
const REPORTING_MS = 2_000;

export class Referee implements AsyncDisposable {
  /** Why it cannot compare runs, if it cannot. */
  readonly inability: string | undefined;
  /** Undefined if this reader may not have tasks repeated. */
  readonly job: CheckJob | undefined;
  readonly #parts: RefereeParts;
  readonly #check: Checking;
  readonly #createdAt: number;
  readonly #comparing = pLimit(COMPARISONS_AT_ONCE);
  readonly #left = new AbortController();
  #reported: Promise<unknown> = Promise.resolve();

  constructor(parts: RefereeParts, check: Checking, { comparison, createdAt, isOwn }: CheckNotice) {
    this.#parts = parts;
    this.#check = withComparison(check, comparison);
    this.#createdAt = createdAt;
    if (isOwn && check.post !== false) this.job = new CheckJob(parts.validator, parts.name);
    if (!isOwn) this.inability = "Only the job's user can check it.";
    else if (comparison.isCustom && !namesComparison(check))
      this.inability = "The job has its own comparison, which must be given again.";
  }

  /** The thread-microseconds that its repetitions have cost. */
  get micros(): number {
    return this.job?.micros ?? 0;
  }

  /** A run of the task on another machine, if one gives a result that can be compared. */
  async opinion(task: FinishedTask, avoid: string[]): Promise<Repetition | undefined> {
    const run = await this.job?.repeat(task, { avoid, replaces: false });
    return run && this.#isEvidence(await this.decode(run)) ? run : undefined;
  }

  /** A run on a machine that is not faulty, which replaces the task's result on the server. */
  async redo(task: FinishedTask): Promise<Run | undefined> {
    return this.job?.repeat(task, { avoid: [], replaces: true });
  }

  async decode({ number, received, encoded }: Run): Promise<ScheduledResult> {
    return (await this.#parts.codec.decodeResult(number, received, encoded)).result;
  }

  /** One sentence, or undefined if the runs agree. */
  differenceOf(first: Run, second: Run): Promise<string | undefined> {
    const { codec, signal } = this.#parts;
    const { compare, tolerance = DEFAULT_TOLERANCE, compareIgnore = "" } = this.#check;
    const plain = `The runs of task ${first.number} differ.`;
    return this.#comparing(async () => {
      const { result: a, isDeterministic } = await codec.decodeResult(first.number, first.received, first.encoded);
      const { result: b, ...other } = await codec.decodeResult(second.number, second.received, second.encoded);
      if (isDeterministic || other.isDeterministic) return areIdentical(a, b) ? undefined : plain;
      if (hasFailed(a) && hasFailed(b)) return undefined;
      if (compare !== undefined && !hasFailed(a) && !hasFailed(b))
        return (await loadingComparer(compare, signal)(taskResultOf(a), taskResultOf(b), a.index)) ? undefined : plain;
      const mask = clockMask({ from: this.#createdAt, until: Date.now() });
      return (await differenceOf([a, b], tolerance, compareIgnore, signal, mask))?.text;
    });
  }

  /** @returns Undefined if further runs cannot decide between the two. */
  async rule(first: Run, second: Run): Promise<Ruling | undefined> {
    const [one, other] = [first.received.machine, second.received.machine];
    const third = await this.opinion(first, [one, other]);
    // Without a third machine, each of the two has to repeat its own result.
    const isConfirmed = async (run: Run, rival: string): Promise<boolean | undefined> => {
      const again = third ?? (await this.opinion(first, [rival]));
      return again && (await this.differenceOf(run, again)) === undefined;
    };
    const [isFirstRight, isSecondRight] = await Promise.all([isConfirmed(first, other), isConfirmed(second, one)]);
    if (isFirstRight === undefined || isSecondRight === undefined) return undefined;
    // A machine that only fails a task, perhaps for lack of memory, has given no wrong result.
    if (isFirstRight && !isSecondRight && hasFailed(await this.decode(second))) return "neither";
    if (isFirstRight !== isSecondRight) return { faulty: isFirstRight ? other : one };
    return isFirstRight ? third && "neither" : "both";
  }

  /** The two runs of a dispute that another reader has found. Undefined if the server no longer keeps them. */
  async runsOf({ index, repeat }: Dispute): Promise<[Run, Run] | undefined> {
    const [first, second] = await Promise.all([
      this.#read(this.#parts.name, index),
      this.#read(repeat.job, repeat.index),
    ]);
    if (first === undefined || second === undefined) return undefined;
    const runs: [Run, Run] = [first, { ...second, number: index, received: { ...second.received, index } }];
    return (await Promise.all(runs.map((run) => this.decode(run)))).every(this.#isEvidence) ? runs : undefined;
  }

  reportFound(dispute: Dispute): Promise<void> {
    return this.#report({ type: "found", dispute, comparison: storedComparison(this.#check, this.#parts.isPrivate) });
  }

  reportDecided(dispute: Dispute, faulty: string | undefined): Promise<void> {
    return this.#report({ type: "decided", dispute, faulty });
  }

  reportConcluded(conclusion: Conclusion, results: number): Promise<void> {
    return this.#report({ type: "concluded", conclusion, results });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    using _ = setTimeout(() => this.#left.abort(), REPORTING_MS);
    await Promise.all([this.job?.[Symbol.asyncDispose](), this.#reported]);
    this.#left.abort();
  }

  /** A run that was too slow or has resumed says nothing. A failed one does if a machine might invent a success. */
  readonly #isEvidence = (result: ScheduledResult): boolean =>
    !result.resumed && (isStrict(this.#check) ? !isCutOff(result) : !hasFailed(result));

  /** The reader's signal does not stop it, because later readers depend on it. */
  #report(finding: Finding): Promise<void> {
    const { validator, name } = this.#parts;
    const { signal } = this.#left;
    const reporting = patiently(() => reportFinding(validator, name, finding, signal), signal);
    this.#reported = Promise.allSettled([this.#reported, reporting]);
    return reporting;
  }

  async #read(job: string, index: number): Promise<Run | undefined> {
    const { validator, signal } = this.#parts;
    const report = await patiently(() => readDisputedTask(validator, job, index, signal), signal);
    if (!("result" in report) || report.output === undefined) return undefined;
    return { number: index, received: report.result, encoded: Buffer.from(report.output, "base64") };
  }
}

const patiently = <T>(ask: () => Promise<T>, signal: AbortSignal): Promise<T> =>
  throughOutage(ask, signal, { seconds: LAB_OUTAGE_SECONDS });

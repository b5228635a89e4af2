/** The checked results of a job that rests on trust in a pool. Loaded on demand. */

import { abortable } from "../../abort.ts";
import { failure } from "../../errors/failure.ts";
import { lab } from "../../extensions/requester.ts";
import { isLost } from "../../files/stored-output.ts";
import { getPoolMembers } from "../../pools/read.ts";
import { isPrivate, UNDECRYPTABLE } from "../../private/spec.ts";
import { decodeExtension } from "../../protocol/extension.ts";
import { type Address, address, type ResultRoot, sameAddress, ZERO_HASH } from "../../protocol/primitives.ts";
import { batchOf } from "../../protocol/spec.ts";
import type { ProgramTraits } from "../../runtimes/runtime.ts";
import { connections } from "../children/connection.ts";
import { isCutOff } from "../local/short-run.ts";
import type { TaskResult } from "../track/outputs.ts";
import { isAllRevealed, progressOf } from "../track/progress.ts";
import type { ResultsOptions } from "../types/results-options.ts";
import { areIdentical, hasFailed, requireComparison } from "../verify/comparison.ts";
import type { CheckOptions, CheckProgress, PoolVerdict } from "../verify/options.ts";
import { CHECKED_SHARE } from "../verify/sampling.ts";
import { depthOf } from "../verify/tally.ts";
import type { Coverage } from "./backup-plan.ts";
import { Backups } from "./backups.ts";
import { type CheckJob, CheckJobs } from "./check-jobs.ts";
import { backedUpBatch, coveredResults } from "./covered-results.ts";
import { withDetails } from "./details.ts";
import { Deviations } from "./deviations.ts";
import { differenceOf } from "./difference.ts";
import { shareOfEachMember, shareOfJob } from "./draws.ts";
import { EarlyChecks } from "./early-checks.ts";
import { ableWorkersFor, fitnessFor } from "./fitness.ts";
import { Inquiry } from "./inquiry.ts";
import type { PoolJob } from "./job.ts";
import { Opinions } from "./opinions.ts";
import { clockMaskOf } from "./run-period.ts";
import { OUTPUTS_SECONDS, Runs } from "./runs.ts";
import { loadingComparer } from "./stored-results.ts";
import { type Findings, type Obstacle, verdictOf } from "./verdict.ts";

/** Reads what earlier checks have found, and waits for nothing. */
const RECORDED: CheckOptions = { share: 0, post: false, patience: 0 };
/** The trap number of a result that was refuted; no runtime uses it. */
const REFUTED = 255;
const UNVERIFIED = { check: "unchecked", doubt: "unverified" } as const;

type Place = Pick<TaskResult, "index" | "batch" | "final">;

interface Outcome {
  readonly verdict: PoolVerdict;
  readonly progress: CheckProgress;
  readonly isDoubted: boolean;
  /** The tasks whose results are replaced. */
  readonly discarded: readonly number[];
  readonly replace: (place: Place) => Promise<TaskResult>;
  /** A member's result as it is handed out, or what replaces it. */
  readonly apply: (result: TaskResult) => Promise<TaskResult>;
}

interface JobFacts {
  readonly traits: ProgramTraits;
  /** Whether the rules of a trusted lab apply. */
  readonly isTrusted: boolean;
  readonly isRunning: boolean;
}

async function factsOf({ job }: PoolJob, { share }: CheckOptions, signal: AbortSignal | undefined): Promise<JobFacts> {
  const [traits, state, isTrusted] = await Promise.all([
    job.traits({ signal }),
    job.state({ signal }),
    share === undefined && abortable(lab.isTrusted(job.client, job.spec), signal),
  ]);
  return { traits, isTrusted, isRunning: !isAllRevealed(progressOf(state, Number.NEGATIVE_INFINITY)) };
}

/** The checks of one job by one reader. */
class PoolChecks {
  /** Tasks whose results were found not to decrypt. */
  readonly undecryptable = new Set<number>();
  readonly backups: Backups;
  readonly #pool: PoolJob;
  readonly #options: CheckOptions;
  readonly #signal: AbortSignal | undefined;
  readonly #jobs: CheckJobs;
  readonly #traits: ProgramTraits;
  /** Of the checks that are waited for. */
  readonly #share: number;
  readonly #isTrusted: boolean;
  readonly #wasRunning: boolean;
  #early: EarlyChecks | undefined;

  private constructor(
    pool: PoolJob,
    { traits, isTrusted, isRunning }: JobFacts,
    options: CheckOptions,
    signal: AbortSignal | undefined,
  ) {
    const { client, spec } = pool.job;
    const mayPost = options.post !== false && sameAddress(client.address, spec.requester);
    this.#pool = pool;
    this.#options = options;
    this.#signal = signal;
    this.#jobs = new CheckJobs(pool, mayPost ? connections.get(client) : undefined, {
      signal,
      maxFeePerGas: options.maxFeePerGas,
    });
    this.backups = new Backups(pool.job, this.#jobs, options);
    this.#traits = traits;
    this.#share = options.share ?? (isTrusted ? 0 : CHECKED_SHARE);
    this.#isTrusted = isTrusted;
    this.#wasRunning = isRunning;
  }

  /** @throws ConunError `ARGUMENT_INVALID` */
  static async open(pool: PoolJob, options: CheckOptions, signal: AbortSignal | undefined): Promise<PoolChecks> {
    const { share = CHECKED_SHARE, patience = 0 } = options;
    if (!(share >= 0 && share <= 1)) throw failure("ARGUMENT_INVALID", `check.share: ${share} is not from 0 to 1.`);
    if (!(patience >= 0)) throw failure("ARGUMENT_INVALID", `check.patience: ${patience} is not a number of seconds.`);
    requireComparison(options);
    const facts = await factsOf(pool, options, signal);
    const { traits } = facts;
    const published: PoolJob["published"] = async (...asked) =>
      (await pool.published(...asked))?.map((result) => withDetails(result, traits, pool.files));
    const checks = new PoolChecks({ ...pool, published }, facts, options, signal);
    if (!traits.isDeterministic) await checks.#jobs.findTrials();
    await checks.#jobs.findChecks();
    return checks;
  }

  /** Whether earlier checks may have refuted results, or backups added some. */
  get hasHistory(): boolean {
    // The samples of a running job have not been compared yet.
    const isHistory = ({ purpose }: CheckJob): boolean =>
      purpose === "check" ? !this.#wasRunning : purpose !== "trial";
    return (this.#options.liars?.length ?? 0) > 0 || this.#jobs.all.some(isHistory);
  }

  /** Whether a reader that waits for checks has any. One sample can discard all of a member's results, so none is safe before the last. */
  get holdsResults(): boolean {
    if (this.#isTrusted) return false;
    return this.#share > 0 || this.#jobs.all.length > 0 || isPrivate(this.#pool.job.spec);
  }

  /** A result as its member has published it, with the details of a failure. */
  readonly detailed = (result: TaskResult): TaskResult => withDetails(result, this.#traits, this.#pool.files);

  /** Whether any check is expected. */
  async willCheck(): Promise<boolean> {
    if (this.#share === 0) return false;
    return (
      this.#traits.isDeterministic ||
      (this.#jobs.canPost && (await fitnessFor(this.#pool.job, this.#signal)).owners.length > 1)
    );
  }

  /** Draws checks as results arrive, until the signal aborts. */
  async drawEarly(signal: AbortSignal): Promise<void> {
    const [pool, jobs, options] = [this.#pool, this.#jobs, this.#options];
    const { isDeterministic } = this.#traits;
    // Which results an earlier process has drawn from is unknown, so the inquiry draws the rest of a share.
    const mayDraw = this.#isTrusted || (this.#share > 0 && jobs.samples.length === 0);
    if (!mayDraw || !(isDeterministic || jobs.canPost)) return;
    const tasks = Number(pool.job.spec.taskCount);
    const draw = this.#isTrusted ? shareOfJob(tasks) : shareOfEachMember(tasks, this.#share);
    this.#early = new EarlyChecks({ pool, jobs, options, isDeterministic });
    await this.#early.run(draw, signal);
  }

  /** Checks the revealed results. @param timeout Seconds for which outputs are waited for. */
  async run(coverage: Coverage, timeout: number): Promise<Outcome> {
    const [pool, options, signal, jobs] = [this.#pool, this.#options, this.#signal, this.#jobs];
    const { job } = pool;
    const { isDeterministic, stepsPerSecond } = this.#traits;
    const id = decodeExtension(job.spec).pool;
    // A deterministic program is checked on this machine, at no cost.
    const asksMembers = jobs.canPost && !isDeterministic;
    const able = asksMembers ? await ableWorkersFor(job, signal) : [];
    const members = asksMembers ? await getPoolMembers(job.client, { pool: id, signal }) : [];
    const authors = [...coverage.authors.values(), ...[...coverage.backups.values()].map(({ author }) => author)];
    const isAlone = asksMembers && new Set([...able.map(({ owner }) => owner), ...authors]).size < 2;
    const { tolerance: comparison, compareIgnore } = jobs.comparisonFor(options);
    const ignored = comparison === "custom" || isDeterministic ? "" : (compareIgnore ?? "");
    const deviations = new Deviations();
    const mask = clockMaskOf(job, signal);
    const compare =
      comparison === "custom"
        ? options.compare && loadingComparer(options.compare, signal)
        : async (a: TaskResult, b: TaskResult) => deviations.agree(a, b, comparison, ignored, signal, await mask());
    const agree = isDeterministic
      ? areIdentical
      : compare &&
        ((a: TaskResult, b: TaskResult) =>
          hasFailed(a) || hasFailed(b) ? a.kind === b.kind && a.code === b.code : compare(a, b, a.index));

    const runs = new Runs(pool, coverage, timeout, signal);
    const named = [...(options.liars ?? []), ...jobs.all.flatMap(({ liars = [] }) => liars)];
    for (const owner of named) runs.ignored.add(address(owner, "liars"));
    for (const [task, author] of runs.authored())
      if (this.undecryptable.has(task)) runs.disqualify(author, "undecryptable");
    for (const owner of jobs.all.flatMap(({ vouched = [] }) => vouched)) runs.vouched.add(owner);
    // Nobody runs another account's container without asking for it.
    const mayRunHere = isDeterministic || jobs.canPost;
    const opinions = new Opinions({
      pool,
      jobs,
      runs,
      able,
      members,
      mayRunHere,
      comparison,
      compareIgnore,
      options,
      signal,
    });
    if (this.#isTrusted) await jobs.stopSamples();
    for (const check of jobs.all.filter(({ purpose }) => purpose !== "backup"))
      await opinions.collect(check, !this.#isTrusted || check.purpose !== "check");
    const { draws = [], localResults = [] } = this.#early ?? {};
    for (const result of localResults) opinions.addLocal(result);
    const share = isAlone ? 0 : this.#share;
    const inquiry = new Inquiry({ runs, opinions, agree, share, draws, stepsPerSecond });
    await inquiry.run().finally(() => opinions.close());

    const contributions = await inquiry.contributions();
    const unchecked = [...contributions].filter(([member, tasks]) => !inquiry.isChecked(member, tasks));
    const discarded = inquiry.discarded();
    let refuted = 0;
    for (const task of discarded) if ((await inquiry.answerTo(task)) === undefined) refuted++;
    const obstacles: [Obstacle, boolean][] = [
      ["off", this.#share === 0 && refuted === 0],
      ["comparison", agree === undefined && refuted === 0],
      ["outputs", inquiry.freed.size > 0 && refuted === 0],
      ["machine", isDeterministic],
      ["reader", !jobs.canPost],
      ["alone", isAlone],
    ];
    const names = await lab.names(this.#pool.job.client, this.#signal);
    const findings: Findings = {
      ...{ pool: names.pool(id), comparison, doubt: inquiry.doubt, refuted, redone: discarded.length - refuted },
      liars: [...runs.ignored] as Address[],
      violations: runs.violations,
      jobId: job.id,
      ignored,
      difference:
        inquiry.disagreement &&
        (await differenceOf(
          inquiry.disagreement,
          isDeterministic ? 0 : comparison,
          ignored,
          signal,
          await mask(),
        ).catch((error: unknown) => (isLost(error) ? undefined : Promise.reject(error)))),
      obstacle: obstacles.find(([, holds]) => holds)?.[0] ?? opinions.obstacle ?? "unanswered",
      isTrusted: this.#isTrusted,
      unchecked: this.#isTrusted ? [] : unchecked.map(([member]) => member),
      slow: unchecked.map(([member]) => member).filter((member) => inquiry.slow.has(member)),
      confirmed: inquiry.confirmed.size,
      largestDifference: deviations.largestAmong(inquiry.confirmed),
    };
    const verdict = verdictOf(findings, (owner) => names.member(owner));
    // Without the function or the files that showed a difference, its outcome is unknown.
    const isOpen =
      (agree === undefined || inquiry.freed.size > 0) &&
      runs.ignored.size === 0 &&
      jobs.all.some(({ purpose }) => purpose === "tiebreak");
    const isDoubted = inquiry.doubt !== undefined || isOpen;
    const uncheckedMembers = new Set(unchecked.map(([member]) => member));
    const replace = async ({ index, batch, final }: Place): Promise<TaskResult> => {
      const better = (await inquiry.answerTo(index))?.result;
      if (better === undefined) return refutedResult({ index, batch, final }, runs.authorOf(index));
      return { ...better, batch, final, ...(isDoubted ? UNVERIFIED : { check: "corrected" }) };
    };
    const apply = async (result: TaskResult): Promise<TaskResult> => {
      const author = runs.authorOf(result.index);
      if (author === undefined) return { ...result, check: "unchecked" };
      if (runs.ignored.has(author)) return replace(result);
      if (isDoubted) return { ...result, ...UNVERIFIED };
      return { ...result, check: uncheckedMembers.has(author) ? "unchecked" : "sampled" };
    };
    const results = [...runs.authored()].length;
    const withoutCheck = this.#share === 0 ? 0 : unchecked.reduce((all, [, tasks]) => all + tasks.length, 0);
    const progress = {
      ...{ results, recomputed: opinions.ranHere, corrected: discarded.length - refuted, trouble: undefined },
      bought: isDeterministic ? 0 : inquiry.confirmed.size,
      unchecked: isDoubted ? results : withoutCheck + refuted,
      depth: isDoubted
        ? { uncheckedWorkers: Math.max(1, contributions.size) }
        : depthOf([...contributions].map(([member, tasks]) => inquiry.countsOf(member, tasks))),
      isComplete: BigInt(results) === job.spec.taskCount,
    };
    return { verdict, progress, isDoubted, discarded, replace, apply };
  }
}

function refutedResult(place: Place, author: Address | undefined): TaskResult {
  return {
    ...{
      ...place,
      root: ZERO_HASH as ResultRoot,
      kind: "trapped",
      code: REFUTED,
      trap: "refuted",
      steps: 0n,
      check: "unchecked",
      doubt: "refuted",
    },
    output: new Uint8Array(0),
    reason: `The results of member ${author} were discarded, and nobody has redone this task.`,
    text: () => "",
  };
}

/** As `Job.results`. The checks are judged when all batches are revealed. Even without checks, nothing refuted earlier is handed out. */
export async function* poolResults(
  pool: PoolJob,
  options: ResultsOptions,
): AsyncGenerator<TaskResult, void, undefined> {
  const { job } = pool;
  const { final = true, signal, timeouts = {}, onAnswer } = options;
  const check = options.check === false ? RECORDED : (options.check ?? {});
  const checks = await PoolChecks.open(pool, check, signal);
  const reading = (isFinal: boolean): ResultsOptions => ({ ...options, final: isFinal, untilRevealed: !isFinal });
  if (options.check === false && !checks.hasHistory) {
    for await (const result of pool.unchecked(reading(final))) yield checks.detailed(result);
    return;
  }
  const waits = final || (check.wait === true && checks.holdsResults) || checks.hasHistory;
  const expectsChecks = !waits && (await checks.willCheck());
  /** Results that will be replaced, and tasks that may be posted again with a higher limit once the checks have their budget. */
  const held = new Map<number, TaskResult>();
  // Only reading all results of a private job shows whether they decrypt.
  const readsAll = !waits || (isPrivate(job.spec) && options.check !== false);
  const left = new AbortController();
  const running = AbortSignal.any([left.signal, ...(signal === undefined ? [] : [signal])]);
  const drawing = checks.drawEarly(running);
  drawing.catch((error: unknown) => left.abort(error));
  const covering = checks.backups.wait({
    signal: running,
    // The reader applies the other timeouts, after it has handed out what was revealed in time.
    ...(readsAll ? { timeouts: { chain: timeouts.chain } } : { timeouts, onAnswer }),
  });
  const published = async function* (isFinal: boolean): AsyncGenerator<TaskResult, void, undefined> {
    for await (const result of coveredResults(pool, covering, reading(isFinal))) yield checks.detailed(result);
  };
  let coverage: Coverage;
  try {
    for await (const result of readsAll ? published(false) : []) {
      if (result.trap === UNDECRYPTABLE) checks.undecryptable.add(result.index);
      if (waits) continue;
      if (isCutOff(result) || result.trap === UNDECRYPTABLE) held.set(result.index, result);
      else yield { ...result, check: expectsChecks ? "sampled" : "unchecked" };
    }
    coverage = await covering;
  } finally {
    left.abort();
    await drawing;
  }
  const backedUp = [...coverage.backups.keys()].map((task) => Number(batchOf(job.spec, task)));
  for (const batch of new Set(backedUp)) check.onBackup?.(batch);
  const { verdict, progress, isDoubted, discarded, replace, apply } = await checks.run(
    coverage,
    timeouts.outputs ?? OUTPUTS_SECONDS,
  );
  check.onVerdict?.(verdict);
  // Results that were handed out in the expectation of checks come again if these did not confirm them.
  if (waits || isDoubted || (expectsChecks && progress.unchecked > 0)) {
    for await (const result of published(final)) yield await apply(result);
  } else {
    for (const index of discarded) {
      const batch = batchOf(job.spec, index);
      held.delete(index);
      yield await replace({ index, batch, final: false });
    }
    for (const result of held.values()) yield await apply(result);
  }
  check.onProgress?.(progress);
}

/** The results of one batch, as far as earlier checks have judged them. */
export async function poolBatch(
  pool: PoolJob,
  batch: bigint,
  signal: AbortSignal | undefined,
): Promise<TaskResult[] | undefined> {
  const published = await pool.published(pool.job, batch, signal);
  if (published === undefined && !(await mayHaveBackup(pool, batch, signal))) return undefined;
  const checks = await PoolChecks.open(pool, RECORDED, signal);
  if (!checks.hasHistory) return published?.map(checks.detailed);
  const coverage = await checks.backups.coverage(signal);
  const results = published ?? (await backedUpBatch(pool, coverage, batch, signal));
  return results && Promise.all(results.map(checks.detailed).map((await checks.run(coverage, 0)).apply));
}

/** Only a batch that was claimed can have one, and only a private job's requester can find it. */
async function mayHaveBackup({ job }: PoolJob, batch: bigint, signal: AbortSignal | undefined): Promise<boolean> {
  if (isPrivate(job.spec) && !sameAddress(job.client.address, job.spec.requester)) return false;
  return (await job.state({ signal })).batches.has(batch);
}

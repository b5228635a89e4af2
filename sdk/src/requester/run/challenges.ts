import { abortable, sleep } from "../../abort.ts";
import { getWindowEnd } from "../../client/actions/market/batches.ts";
import { type Client, LOCAL_CHAIN_ID } from "../../client/client.ts";
import { chainTime } from "../../client/time.ts";
import { mapAtOnce } from "../../concurrent.ts";
import { workingCapital } from "../../dispute/actions/bonds.ts";
import { ConunError } from "../../errors/error.ts";
import { silenceOf } from "../../errors/revert.ts";
import type { Address, JobId } from "../../protocol/primitives.ts";
import type { AssignmentState, JobState } from "../../protocol/state.ts";
import { CON } from "../../protocol/units.ts";
import type { Job } from "../job.ts";
import type { WrongResult } from "../verify/options.ts";
import type { ChallengeCost, ChallengePolicy, Forgeries, RunNews } from "./types.ts";

/** Failures that another attempt cannot cure. */
const PERMANENT = new Set(["ARGUMENT_INVALID", "SIGNER_MISSING", "RESOLVER_MISSING", "STORAGE_MISSING"]);
const isCurable = (error: unknown): boolean => !(error instanceof ConunError && PERMANENT.has(error.code));
const isOutage = (error: unknown): boolean => silenceOf(error) !== undefined;
const LONGEST_PAUSE_MS = 5_000;
const READS_AT_ONCE = 8;

const statusOf = (state: JobState | undefined, wrong: WrongResult): AssignmentState["status"] | undefined =>
  state?.batches.get(wrong.batch)?.assignments.find(({ slot, turn }) => slot === wrong.slot && turn === wrong.turn)
    ?.status;

export function countForgeries(wrong: readonly WrongResult[], states: readonly JobState[]): Forgeries {
  const byJob = new Map(states.map((state) => [state.jobId, state]));
  const count = (status: string): number =>
    wrong.filter((one) => statusOf(byJob.get(one.jobId), one) === status).length;
  return { detected: wrong.length, refuted: count("refuted"), accepted: count("paid"), open: count("revealed") };
}

interface Parts {
  readonly client: Client;
  readonly jobOf: (jobId: JobId) => Promise<Job>;
  readonly policy: ChallengePolicy | false;
  readonly emit: (news: RunNews) => unknown;
  readonly signal: AbortSignal;
}

/** Challenges wrong results as they are found, within a spending limit, until each is refuted or its window has ended. */
export class Challenges {
  readonly #parts: Parts;
  readonly #policy: ChallengePolicy;
  readonly #tooLate = new AbortController();
  readonly #running = new Set<Promise<void>>();
  /** Challenges that hold a part of the limit, and free some of it when they succeed. */
  readonly #funded = new Set<Promise<void>>();
  /** Wei left of the limit; undefined without a limit. */
  #left: bigint | undefined;
  readonly #hasDefaultLimit: boolean;
  readonly #challenged = new Set<Address>();
  #pricing: Promise<ChallengeCost> | undefined;
  #approval: Promise<boolean> | undefined;

  constructor(parts: Parts) {
    const { chainId, deployment } = parts.client;
    this.#parts = parts;
    this.#policy = parts.policy || {};
    const usual = deployment.exchange !== undefined ? CON : chainId === LOCAL_CHAIN_ID ? undefined : 0n;
    this.#left = this.#policy.maxCoins ?? usual;
    this.#hasDefaultLimit = this.#policy.maxCoins === undefined && usual === CON;
  }

  get isIdle(): boolean {
    return this.#running.size === 0;
  }

  add(wrong: readonly WrongResult[]): void {
    const { signal, emit } = this.#parts;
    const contestable = wrong.filter(({ isContestable }) => isContestable);
    for (const [jobId, results] of Map.groupBy(contestable, (one) => one.jobId)) {
      const running = this.#challengeAll(jobId, results)
        .catch(
          (error: unknown) => void (signal.aborted || emit({ type: "unchallenged", results, reason: "failed", error })),
        )
        .finally(() => this.#running.delete(running));
      this.#running.add(running);
    }
  }

  /** Withdraws an unanswered request for approval, and waits for the challenges that run. */
  async end(): Promise<void> {
    this.#tooLate.abort();
    while (!this.isIdle) await Promise.all(this.#running);
  }

  async #challengeAll(jobId: JobId, found: readonly WrongResult[]): Promise<void> {
    const { client, jobOf, policy, emit } = this.#parts;
    if (policy === false || client.address === undefined) {
      return void emit({ type: "unchallenged", results: found, reason: "unsigned" });
    }
    const job = await this.#persist(() => jobOf(jobId));
    const cost = await this.#costOf(job);
    const started: Promise<void>[] = [];
    for (const results = [...found]; results.length > 0; ) {
      const covered = this.#takeCovered(results, cost);
      if (covered.length > 0) started.push(this.#fund(job, covered, cost));
      else if (this.#funded.size > 0) await Promise.race(this.#funded);
      else if (await this.#isApproved(results, cost)) this.#left = undefined;
      else emit({ type: "unchallenged", results: results.splice(0), reason: "limit", cost });
    }
    await Promise.all(started);
  }

  /** Findings that come together share one look at bonds and gas. */
  #costOf({ spec: { resolver } }: Job): Promise<ChallengeCost> {
    this.#pricing ??= this.#persist(() => workingCapital(this.#parts.client, { resolver })).finally(() => {
      this.#pricing = undefined;
    });
    return this.#pricing;
  }

  /** Removes from a list the results that the limit covers, and deducts their cost from it. */
  #takeCovered(results: WrongResult[], { total }: ChallengeCost): WrongResult[] {
    const covered: WrongResult[] = [];
    for (const one of results.splice(0)) {
      // An owner's first challenge extends the windows of its other results, so it never waits for the default limit.
      const isUrgent = this.#hasDefaultLimit && !this.#challenged.has(one.owner);
      if (this.#left === undefined || isUrgent || (this.#left > 0n && this.#left >= total)) {
        if (this.#left !== undefined) this.#left -= total;
        this.#challenged.add(one.owner);
        covered.push(one);
      } else results.push(one);
    }
    return covered;
  }

  #fund(job: Job, results: readonly WrongResult[], cost: ChallengeCost): Promise<void> {
    const { emit, signal } = this.#parts;
    emit({ type: "challenging", results, cost });
    const funded = this.#challenge(job, results)
      .then(
        (refuted) => {
          // The default limit only bounds what is at risk at one time. An explicit one also counts the gas that was spent.
          if (this.#left !== undefined)
            this.#left += BigInt(refuted) * (this.#hasDefaultLimit ? cost.total : cost.bonds);
          emit({ type: "challenged", results, refuted });
        },
        (error: unknown) => void (signal.aborted || emit({ type: "unchallenged", results, reason: "failed", error })),
      )
      .finally(() => this.#funded.delete(funded));
    this.#funded.add(funded);
    return funded;
  }

  /** @returns How many of the results were refuted. */
  async #challenge(job: Job, results: readonly WrongResult[]): Promise<number> {
    const { emit, signal } = this.#parts;
    const { play } = this.#policy;
    let isRepeated = false;
    await this.#persist(async () => {
      const open = isRepeated ? await this.#stillOpen(job, results) : results;
      isRepeated = true;
      await job.challenge(open, {
        atOnce: true,
        play,
        signal,
        onProgress: (progress) => emit({ type: "dispute", progress }),
      });
    }, isCurable);
    const state = await this.#persist(() => job.state({ signal }));
    return results.filter((one) => statusOf(state, one) === "refuted").length;
  }

  /** The results that can still be challenged by the chain's clock, or that have a dispute running. */
  async #stillOpen(job: Job, results: readonly WrongResult[]): Promise<readonly WrongResult[]> {
    const { client, signal } = this.#parts;
    const [state, now] = await Promise.all([job.state({ signal }), chainTime(client, signal)]);
    const standing = results.filter((one) => statusOf(state, one) === "revealed");
    const isOpen = await mapAtOnce(READS_AT_ONCE, standing, async ({ batch }) => {
      if (state.batches.get(batch)?.assignments.some(({ contests }) => contests > 0)) return true;
      const end = await getWindowEnd(client, { spec: job.spec, batch, signal });
      return end === 0 || now < end;
    });
    return standing.filter((_, at) => isOpen[at]);
  }

  /** Repeats an action until it succeeds. Only its first failure is reported. */
  async #persist<T>(action: () => Promise<T>, isTransient = isOutage): Promise<T> {
    const { client, emit, signal } = this.#parts;
    for (let failures = 0; ; failures++) {
      try {
        return await action();
      } catch (error) {
        if (signal.aborted || !isTransient(error)) throw error;
        if (failures === 0) emit({ type: "trouble", doing: "challenging", error });
        await sleep(Math.min(LONGEST_PAUSE_MS, client.pollingMs * 2 ** failures), signal);
      }
    }
  }

  async #isApproved(results: readonly WrongResult[], cost: ChallengeCost): Promise<boolean> {
    const { approve } = this.#policy;
    if (approve === undefined) return false;
    const signal = AbortSignal.any([this.#parts.signal, this.#tooLate.signal]);
    this.#approval ??= abortable(approve({ results: [...results], cost, signal }), signal).catch(() => false);
    return this.#approval;
  }
}

import pTimeout from "p-timeout";
import { sleep } from "../../abort.ts";
import { backoffDelay } from "../../backoff.ts";
import { getWindowEnd } from "../../client/actions/market/batches.ts";
import type { Client } from "../../client/client.ts";
import { chainTime } from "../../client/time.ts";
import { mapAtOnce } from "../../concurrent.ts";
import { workingCapital } from "../../dispute/actions/bonds.ts";
import { keyOf } from "../../dispute/game/words.ts";
import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { drawAllowance } from "../../extensions/client.ts";
import { asOperation } from "../../outages/operation.ts";
import { isOutage, throughOutage } from "../../outages/retry.ts";
import type { JobSpec } from "../../protocol/market.ts";
import type { JobId } from "../../protocol/primitives.ts";
import type { AssignmentState, JobState } from "../../protocol/state.ts";
import { hasHolds, windowSeconds } from "../../protocol/windows.ts";
import type { Forgeries } from "../types/bill.ts";
import type { JobView } from "../types/job-view.ts";
import type { WrongResult } from "../verify/options.ts";
import type { VerifyProgress } from "../verify/verify.ts";
import { ChallengeLimit } from "./challenge-limit.ts";
import type { ChallengeCost, ChallengeNews, ChallengePolicy } from "./challenge-types.ts";

/** Failures that another attempt cannot cure. */
const PERMANENT = new Set(["ARGUMENT_INVALID", "SIGNER_MISSING", "RESOLVER_MISSING", "STORAGE_MISSING"]);
const isCurable = (error: unknown): boolean => !(error instanceof ConunError && PERMANENT.has(error.code));
const LONGEST_PAUSE_MS = 1_000;
const READS_AT_ONCE = 8;

const holderOf = ({ jobId, owner }: WrongResult): string => `${jobId} ${owner}`;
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
  readonly jobOf: (jobId: JobId) => Promise<JobView>;
  readonly policy: ChallengePolicy | false;
  /** Wei of CON: the job's budget, which is the default limit. */
  readonly budget: bigint;
  readonly emit: (news: ChallengeNews | { type: "trouble"; doing: "challenging"; error: unknown }) => unknown;
  readonly signal: AbortSignal;
}

/** Challenges wrong results as they are found, within a spending limit, until each is refuted or its window has ended. */
export class Challenges {
  readonly #parts: Parts;
  readonly #policy: ChallengePolicy;
  readonly #limit: ChallengeLimit;
  readonly #running = new Set<Promise<void>>();
  /** Challenges that hold a part of the limit, and free some of it when they succeed. */
  readonly #funded = new Set<Promise<void>>();
  /** By job and owner: resolves when a dispute has begun, which extends the windows of the owner's other results. */
  readonly #holds = new Map<string, PromiseWithResolvers<void>>();
  /** By job and owner: resolves when the first challenge is on chain, or has met an obstacle. */
  readonly #firsts = new Map<string, Promise<void>>();
  readonly #retried = new WeakSet<WrongResult>();
  /** Disputes are read from these blocks on: reading the whole chain could take longer than a window. */
  readonly #postedBlocks = new Map<JobId, Promise<number>>();
  #pricing: Promise<ChallengeCost> | undefined;
  #drawing: Promise<unknown> | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#policy = parts.policy || {};
    this.#limit = new ChallengeLimit(parts.client, parts.budget, this.#policy.maxCoins);
  }

  get isIdle(): boolean {
    return this.#running.size === 0;
  }

  add(wrong: readonly WrongResult[]): void {
    const contestable = wrong.filter(({ isContestable }) => isContestable);
    for (const [jobId, results] of Map.groupBy(contestable, (one) => one.jobId)) {
      this.#track(results, this.#challengeAll(jobId, results));
    }
  }

  #track(results: readonly WrongResult[], challenging: Promise<void>): void {
    const { signal, emit } = this.#parts;
    const running = challenging
      .catch(
        (error: unknown) => void (signal.aborted || emit({ type: "unchallenged", results, reason: "failed", error })),
      )
      .finally(() => this.#running.delete(running));
    this.#running.add(running);
  }

  /** Waits for the challenges that run. */
  async end(): Promise<void> {
    while (!this.isIdle) await Promise.all(this.#running);
  }

  /** A full disk or a long outage must not get a detected forgery paid: waits for up to a window, except after a timeout. */
  async endAfter(error: unknown, spec: JobSpec): Promise<void> {
    if (error instanceof ConunError && error.code === "TIMED_OUT") return;
    const milliseconds = Math.max(1, windowSeconds(spec) * 1000);
    await pTimeout(this.end(), { milliseconds, message: false, signal: this.#parts.signal });
  }

  async #challengeAll(jobId: JobId, found: readonly WrongResult[]): Promise<void> {
    const { client, jobOf, policy, emit } = this.#parts;
    if (policy === false || client.address === undefined) {
      return void emit({ type: "unchallenged", results: found, reason: "unsigned" });
    }
    const job = await this.#persist(() => jobOf(jobId));
    const cost = await this.#costOf(job);
    const started: Promise<void>[] = [];
    let hasWaited = false;
    for (const results = [...found]; results.length > 0;) {
      const covered = results.splice(0, this.#limit.take(results.length, this.#limit.chargesOf(job.spec, cost)));
      if (covered.length > 0) started.push(this.#fund(job, covered, cost, hasWaited));
      else if (this.#funded.size === 0)
        emit({ type: "unchallenged", results: results.splice(0), reason: "limit", cost });
      else hasWaited = await Promise.race(this.#funded).then(() => true);
    }
    await Promise.all(started);
  }

  /** Findings that come together share one look at bonds and gas. */
  #costOf({ spec: { resolver } }: JobView): Promise<ChallengeCost> {
    this.#pricing ??= this.#persist(() => workingCapital(this.#parts.client, { resolver })).finally(() => {
      this.#pricing = undefined;
    });
    return this.#pricing;
  }

  /** On a closed network, the invitation's allowance pays for bonds that the account cannot. */
  #drawGas(): void {
    const { client, signal } = this.#parts;
    this.#drawing ??= drawAllowance(client, { purpose: "gas", amount: 0n, signal })
      .catch(() => false)
      .finally(() => {
        this.#drawing = undefined;
      });
  }

  /** @param hasWaited Whether the limit has delayed them. */
  #fund(job: JobView, results: readonly WrongResult[], cost: ChallengeCost, hasWaited: boolean): Promise<void> {
    const { emit, signal } = this.#parts;
    emit({ type: "challenging", results, cost });
    const funded = this.#challenge(job, results)
      .then(
        ({ refuted, missed }) => {
          const lost = results.length - refuted - missed.length;
          this.#limit.settle({ won: refuted, lost, missed: missed.length }, this.#limit.chargesOf(job.spec, cost));
          if (hasWaited && missed.length > 0) emit({ type: "unchallenged", results: missed, reason: "limit", cost });
          for (const one of missed) this.#retryOnHold(job, one);
          emit({ type: "challenged", results, refuted });
        },
        (error: unknown) => void (signal.aborted || emit({ type: "unchallenged", results, reason: "failed", error })),
      )
      .finally(() => this.#funded.delete(funded));
    this.#funded.add(funded);
    return funded;
  }

  /** @returns How many of the results were refuted, and those whose windows ended before a dispute began. */
  async #challenge(job: JobView, results: readonly WrongResult[]): Promise<{ refuted: number; missed: WrongResult[] }> {
    const { emit, signal } = this.#parts;
    const byKey = new Map(results.map((one) => [keyOf(one), one]));
    const [disputed, poor] = [new Set<string>(), new Set<string>()];
    const letOthersGo = await this.#afterFirst(job, results);
    const onProgress = (progress: VerifyProgress): void => {
      const event = progress.stage === "playing" ? progress.event : undefined;
      if (event?.type !== "sent" && event?.type !== "trouble") letOthersGo();
      if (event?.type === "rest" && event.rest === "poor") {
        poor.add(event.key);
        this.#drawGas();
      }
      const result = event?.type === "game" || event?.type === "over" ? byKey.get(keyOf(event.game.game)) : undefined;
      if (result !== undefined) {
        disputed.add(keyOf(result));
        this.#holdOf(result).resolve();
      }
      emit({ type: "dispute", progress });
    };
    let isRepeated = false;
    await this.#persist(async () => {
      const open = isRepeated ? await this.#stillOpen(job, results) : results;
      isRepeated = true;
      // A challenge that comes too late costs only gas, so it is tried until the last second.
      const play = { marginSeconds: 0, fromBlock: await this.#postedBlockOf(job), ...this.#policy.play };
      await job.challenge(open, { atOnce: true, play, signal, onProgress });
    }, isCurable).finally(letOthersGo);
    const state = await this.#persist(() => job.state({ signal }));
    const standing = results.filter((one) => statusOf(state, one) !== "refuted");
    const missed = standing.filter((one) => !disputed.has(keyOf(one)));
    const unfunded = missed.filter((one) => poor.has(keyOf(one)));
    if (unfunded.length > 0) {
      const error = failure("GAS_TOO_LOW", "The account had too few native tokens for the bond and gas.");
      emit({ type: "unchallenged", results: unfunded, reason: "failed", error });
    }
    return { refuted: results.length - standing.length, missed };
  }

  /**
   * An owner's first challenge puts its other results on hold. It goes alone, because preparing hundreds takes a busy machine
   * longer than a window.
   *
   * @returns What the first one calls to let the others go.
   */
  async #afterFirst({ spec }: JobView, [result]: readonly WrongResult[]): Promise<() => void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    if (result === undefined || !hasHolds(spec)) return resolve;
    const first = this.#firsts.get(holderOf(result));
    if (first === undefined) this.#firsts.set(holderOf(result), promise);
    await first;
    return resolve;
  }

  #postedBlockOf(job: JobView): Promise<number> {
    const read = async (): Promise<number> => (await job.state({ signal: this.#parts.signal })).postedBlock;
    const block = this.#postedBlocks.get(job.id) ?? this.#persist(read, isCurable);
    this.#postedBlocks.set(job.id, block);
    return block;
  }

  #holdOf(result: WrongResult): PromiseWithResolvers<void> {
    const key = holderOf(result);
    const hold = this.#holds.get(key) ?? Promise.withResolvers<void>();
    this.#holds.set(key, hold);
    return hold;
  }

  /** A hold reopens the window of a result that is not paid yet. */
  #retryOnHold(job: JobView, result: WrongResult): void {
    if (this.#retried.has(result)) return;
    this.#retried.add(result);
    const retry = async (): Promise<void> => {
      const open = await this.#persist(() => this.#stillOpen(job, [result]));
      if (open.length > 0) await this.#challengeAll(job.id, open);
    };
    void this.#holdOf(result).promise.then(() => this.#track([result], retry()));
  }

  /** The results that can still be challenged by the chain's clock, or that have a dispute running. */
  async #stillOpen(job: JobView, results: readonly WrongResult[]): Promise<readonly WrongResult[]> {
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

  /**
   * Repeats an action until it succeeds, because a window can outlast any outage limit. Only its first failure is reported.
   * No request is held: one that waited for the storage could keep a move from the chain.
   */
  #persist<T>(action: () => Promise<T>, isTransient = isOutage): Promise<T> {
    const { client, emit, signal } = this.#parts;
    let failures = 0;
    return throughOutage(() => asOperation({ signal, hasDeadline: true }, action), signal, {
      seconds: Infinity,
      pauseMs: 0,
      isTransient,
      onRetry(error) {
        if (failures === 0) emit({ type: "trouble", doing: "challenging", error });
        return sleep(backoffDelay(failures++, client.pollingMs, LONGEST_PAUSE_MS), signal);
      },
    });
  }
}

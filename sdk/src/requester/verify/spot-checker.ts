import { type ResultLeaf, resultTree, toHex } from "@conun/vm";
import pLimit from "p-limit";
import { sleep } from "../../abort.ts";
import { leafOf } from "../../dispute/recompute.ts";
import type { DisputeSource, RunResult } from "../../dispute/source.ts";
import { failure } from "../../errors/failure.ts";
import { throughOutage } from "../../outages/retry.ts";
import { current, untouched } from "../../protocol/batch.ts";
import { isMisbilled } from "../../protocol/billing.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type Address, type JobId, NOBODY, type ResultRoot } from "../../protocol/primitives.ts";
import type { AssignmentState, BatchState, JobState } from "../../protocol/state.ts";
import { windowSeconds } from "../../protocol/windows.ts";
import type { TriedTask } from "../local/measure.ts";
import { runOn, type TaskRuntime } from "../local/runtime.ts";
import { isOutOfSteps, SHORT_STEPS } from "../local/short-run.ts";
import { publishedLeafOf } from "../track/fetch-leaves.ts";
import { nodesOfResult } from "../track/nodes.ts";
import { bytesOf, type Candidate, candidateOf, type TaskResult, taskResults } from "../track/outputs.ts";
import type { Progress } from "../track/progress.ts";
import type { Suspects } from "../track/suspects.ts";
import type { TrustedLab } from "../track/trusted-lab.ts";
import type { Arrival, Drawn } from "./arrival.ts";
import { computeBatch, findWrongTask } from "./batch-review.ts";
import { checksFor, requireConfidence } from "./confidence.ts";
import { ConfidenceChecks, computingOwner } from "./confidence-checks.ts";
import { Findings } from "./findings.ts";
import { LocalResults } from "./local-results.ts";
import { measuredResults } from "./measured.ts";
import { NodeChecks } from "./node-checks.ts";
import type { CheckOptions } from "./options.ts";
import { OverdueBatches } from "./overdue-batches.ts";
import { packLeaves, unpackLeaves } from "./packed-leaves.ts";
import { PendingChecks } from "./pending-checks.ts";
import { CHECKED_SHARE, Sampling } from "./sampling.ts";
import { secret } from "./secret.ts";
import { Tally } from "./tally.ts";
import type { Ticket } from "./task-queue.ts";

/** What a checker needs of its job, and of whoever reads the results. */
export interface CheckedJob {
  readonly id: JobId;
  readonly spec: JobSpec;
  readonly source: DisputeSource;
  readonly runtime: TaskRuntime;
  readonly lab?: TrustedLab | undefined;
  /** Whether only results of settled batches are read. */
  readonly final: boolean;
  /** Whether the batches of offline workers are computed here, although `backup` is not set. */
  readonly backsUpOffline?: boolean;
  /** What was published of a batch under a root. */
  readonly fetch: (batch: bigint, root: ResultRoot) => Promise<readonly TaskResult[]>;
  /** Takes results that can be handed out. */
  readonly emit: (results: readonly TaskResult[]) => void;
  /** Called when some work in the background has ended, and when it has failed. */
  readonly onChange: () => void;
  readonly onError: (error: unknown) => void;
  /** Ends all checking. */
  readonly signal: AbortSignal;
}

/** Downloads at the same time of results that are computed again in full. */
const FETCHED_AT_ONCE = 8;
/** Bytes of outputs that a reader's results may hold while they wait for audits. It is below the limit that pauses downloads. */
const AWAITING_BYTES = 64 * 2 ** 20;
/** For how long the report of a short wrong batch waits for its other tasks. */
const REPORT_WITHIN_MS = 500;

const leafOfResult = (result: TaskResult): ResultLeaf => publishedLeafOf(result) ?? leafOf(result.index, result);
const isRefuted = ({ status, resultRoot }: AssignmentState): boolean =>
  status === "refuted" && resultRoot !== undefined;

/** Compares a job's results with what this machine computes, and replaces wrong ones. */
export class SpotChecker {
  /** Bytes of outputs that are kept for checks that are not done. */
  heldBytes = 0;
  readonly #job: CheckedJob;
  readonly #options: CheckOptions;
  readonly #waits: boolean;
  readonly #local: LocalResults;
  readonly #sampling: Sampling;
  /** The checks that a confidence adds. */
  readonly #confidence: ConfidenceChecks | undefined;
  readonly #tally = new Tally();
  readonly #checks: PendingChecks;
  readonly #findings: Findings;
  readonly #overdue: OverdueBatches | undefined;
  readonly #fetching = pLimit(FETCHED_AT_ONCE);
  #state: JobState | undefined;
  /** The newest arrival of each batch. */
  readonly #arrivals = new Map<bigint, Arrival>();
  readonly #byOwner = new Map<string, Set<Arrival>>();
  /** By worker, in their order: arrivals from the first one whose checks are not done. */
  readonly #uncleared = new Map<string, Arrival[]>();
  readonly #dishonest = new Set<string>();
  readonly #nodes: NodeChecks;
  readonly #excludedNodes = new Set<string>();
  /** By batch: drawn tasks that are computed while a worker runs them, and tasks of a backup. */
  readonly #ahead = new Map<bigint, Pick<Ticket, "cancel">[]>();
  readonly #backups = new Map<bigint, Pick<Ticket, "cancel">[]>();
  /** Roots of batches that were handed out as computed here, before any worker's result. */
  readonly #ownRoots = new Map<bigint, ResultRoot>();
  /** Batches that have a result from a worker or a backup. */
  readonly #counted = new Set<bigint>();
  readonly #corrected = new Set<number>();
  /** Tasks whose result from a worker was compared with this machine's. */
  readonly #compared = new Set<number>();
  readonly #counts = { results: 0, unchecked: 0, backups: 0 };
  /** Checks and reviews that are not done. */
  #busy = 0;
  /** Tasks whose results have arrived, and are not handed out yet. */
  #heldTasks = 0;
  #hasFailedCheck = false;
  #hasStarted = false;
  #isDrained = false;
  #toldProgress = "";

  /** @throws ConunError `ARGUMENT_INVALID` for a share or a confidence that is none. */
  constructor(job: CheckedJob, options: CheckOptions) {
    const { confidence, share = defaultShare(job.spec, confidence), liars = [], run = runOn(job.runtime) } = options;
    if (!(share >= 0 && share <= 1)) throw failure("ARGUMENT_INVALID", `check.share: ${share} is not from 0 to 1.`);
    requireConfidence(confidence, share);
    this.#job = job;
    this.#options = options;
    this.#waits = job.final || options.wait === true;
    const local = new LocalResults(job, { ...options, run, threads: options.run ? 1 : job.runtime.threads });
    this.#local = local;
    const { lab } = job;
    const trust = lab && { members: lab.members, tried: local.size + (options.running?.size ?? 0) };
    this.#sampling = new Sampling(job.spec, share, secret, (task) => local.isTrial(task), trust);
    this.#confidence = confidence === undefined ? undefined : this.#checksFor(confidence);
    // Whoever has every task checked relies on no worker.
    const buy = share === 1 || options.isLocal ? undefined : options.buy;
    this.#checks = new PendingChecks(local, buy, job.signal, (owner) => this.#distrust(owner));
    this.#nodes = new NodeChecks({
      share,
      mayBlame: (owner) => this.#mayBlameNodes(owner),
      arrivalsOf: (owner) => this.#byOwner.get(owner) ?? [],
      check: (drawn, isSecret) => this.#check(drawn, isSecret),
      checkSome: (arrival, isChosen) => this.#checkSome(arrival, isChosen),
      review: (arrival) => this.#review(arrival),
      distrust: (owner) => this.#distrust(owner as Address),
      onBlamed: () => {
        this.#sampling.sawFraud();
        this.#drawSamples();
      },
    });
    this.#findings = new Findings(job.id, job.spec);
    const backsUp = options.backup === true && !job.final;
    this.#overdue = backsUp || job.backsUpOffline ? new OverdueBatches(job.signal, !backsUp) : undefined;
    job.signal.addEventListener("abort", () => local.stop());
    for (const owner of liars) this.#distrust(owner);
    if (job.final) return;
    this.#emitMeasured(options.tried ?? []);
    for (const trial of options.running?.values() ?? []) void trial.then((one) => one && this.#emitMeasured([one]));
  }

  #checksFor(confidence: number): ConfidenceChecks {
    return new ConfidenceChecks({
      spec: this.#job.spec,
      confidence,
      countsAudits: this.#options.isLocal !== true,
      lacksLottery: this.#options.lacksLottery,
      signal: this.#job.signal,
      check: (drawn) => this.#checkSampled(drawn),
      checkAt: (arrival, chosen) => {
        if (arrival.review === undefined) this.#checkSome(arrival, (position) => position === chosen);
      },
      awaitAgreement: (arrival, isAgreed) => {
        arrival.pending++;
        this.#inBackground(async () => {
          if (await isAgreed) this.#tally.agree(arrival);
          arrival.pending--;
          this.#drawSamples();
          this.#clear(arrival);
        });
      },
    });
  }

  get #batches(): JobState["batches"] {
    return this.#state?.batches ?? new Map();
  }

  /** Whether no check is outstanding. */
  get isIdle(): boolean {
    return this.#busy === 0;
  }

  /** Whether the results that were emitted for a batch are those that the chain has accepted, or were all computed here. */
  isCertain(batch: bigint): boolean {
    const arrival = this.#arrivals.get(batch);
    if (arrival === undefined) return this.#counted.has(batch);
    if (!arrival.isHandedOut || arrival.pending > 0 || arrival.review === "running") return false;
    const { status, resultRoot } = this.#stateOf(batch);
    return status === "settled" ? resultRoot === arrival.root : arrival.review === "done";
  }

  /** Whether there are local backups, and this machine has computed all batches that are still open. */
  get isBackedUp(): boolean {
    const isCovered = ({ batch, status }: BatchState): boolean =>
      status === "open" ? this.isCertain(batch) : status !== "revealed";
    return this.#counts.backups > 0 && [...this.#batches.values()].every(isCovered);
  }

  /** @param isDelivered Whether the reader has taken all results so far, and no download is outstanding. */
  tellProgress(isDelivered: boolean): void {
    const { timed, trouble } = this.#local;
    const recomputed = this.#compared.size;
    const { results } = this.#counts;
    const isComplete = isDelivered && this.isIdle && BigInt(results) === this.#job.spec.taskCount;
    const { bought } = this.#checks;
    const counts = { ...this.#counts, recomputed, corrected: this.#corrected.size, bought };
    const isAssured = this.isIdle && this.#duePart === 1 && !this.#hasFailedCheck;
    const depth = { ...this.#tally.depth, confidence: isAssured ? this.#options.confidence : undefined };
    const key = [...Object.values(counts), ...Object.values(depth), isComplete, trouble === undefined].join();
    if (key !== this.#toldProgress) this.#options.onProgress?.({ ...counts, depth, timed, trouble, isComplete });
    this.#toldProgress = key;
  }

  /** Takes note of a look at the chain. @param changed The batches that have changed since the last one. */
  see(state: JobState, changed: readonly BatchState[], progress: Progress): void {
    const now = performance.now() / 1000;
    this.#state = state;
    this.#confidence?.seeLapses(state, changed);
    for (const batch of changed) {
      for (const refuted of batch.assignments.filter(isRefuted)) this.#seeRefuted(batch, refuted);
      const arrival = this.#arrivals.get(batch.batch);
      if (arrival !== undefined) this.#watch(arrival);
      else this.#computeAhead(batch);
      this.#confidence?.see(batch, arrival);
      this.#report(batch);
      this.#overdue?.see(batch, arrival !== undefined || candidateOf(state, batch, false) !== undefined, now);
    }
    if (!this.#hasStarted && changed.length > 0) this.#computeFixedSample();
    this.#drawSamples();
    this.#checks.balance(progress, this.#sampling.size - this.#local.size - this.#checks.bought);
    for (const batch of this.#overdue?.list(state, now, this.#local.taskSeconds) ?? []) {
      if (!this.#backups.has(batch) && !this.#arrivals.has(batch)) void this.#backUp(batch);
    }
  }

  /** Takes the results that a worker has published for a batch. */
  arrive({ batch, root, final }: Candidate, published: readonly TaskResult[]): void {
    const before = this.#arrivals.get(batch.batch);
    const arrival = this.#register({ batch, root, final }, published);
    const [worker = NOBODY] = arrival.owners;
    this.#tally.add(arrival, computingOwner(batch, arrival), published.length);
    const differs = published.some((one) => this.#local.has(one.index) && !this.#isEqual(one));
    // It is reported only after the review, so that a wrong bill does not hide a wrong task.
    const hasWrongBill = this.#billsOf(arrival).some((billed) => isMisbilled(billed, published));
    const isContradicted = this.#contradictsDelivered({ batch, root });
    if (differs || isContradicted || hasWrongBill || before?.review === "running") this.#review(arrival);
    // A task that ran out of steps may be posted again at once, which a forged result must not cause.
    const waits = (this.#waits && (this.#job.final || !this.#isTrusted(arrival))) || published.some(isOutOfSteps);
    if (arrival.review === undefined) this.#sample(arrival, worker, published, waits);
    else this.#drawSamples();
    this.#checkNodes(arrival, this.#excludedNodes);
    for (const tickets of [this.#ahead, this.#backups]) {
      for (const ticket of tickets.get(batch.batch) ?? []) ticket.cancel();
      tickets.delete(batch.batch);
    }
    const uncleared = this.#uncleared.get(worker) ?? [];
    this.#uncleared.set(worker, uncleared);
    uncleared.push(arrival);
    if (!waits && arrival.review === undefined) this.#handOut(arrival);
    this.#clear(arrival);
  }

  /** No further result is expected: draws all remaining checks, so that no result waits for later audits. */
  drain(): void {
    this.#isDrained = true;
    this.#drawSamples();
  }

  /** Computes all results of some owners and nodes again, also those that are yet to arrive. */
  suspect({ owners, nodes }: Suspects): void {
    for (const owner of owners) this.#distrust(owner);
    const added = new Set([...nodes].filter((node) => !this.#excludedNodes.has(node)));
    for (const node of added) this.#excludedNodes.add(node);
    for (const arrival of added.size > 0 ? this.#arrivals.values() : []) this.#checkNodes(arrival, added);
  }

  #checkNodes(arrival: Arrival, chosen: ReadonlySet<string>): void {
    const isChosen = arrival.nodes?.map((node) => node !== undefined && chosen.has(node));
    if (arrival.review === undefined && isChosen?.includes(true))
      this.#checkSome(arrival, (at) => isChosen[at] === true);
  }

  /** Nobody else will do anything any more: computes the batches whose result was not accepted, and earlier backups. */
  finish(): void {
    for (const batch of this.#batches.values()) {
      if (batch.status === "settled") continue;
      const root = batch.assignments.findLast(isRefuted)?.resultRoot;
      const arrival = this.#arrivals.get(batch.batch) ?? (root && this.#register({ batch, root, final: false }));
      if (arrival !== undefined) this.#review(arrival);
      else if (!this.#counted.has(batch.batch) && this.#options.backedUp?.includes(Number(batch.batch))) {
        this.#inBackground(() => this.#backUp(batch.batch));
      }
    }
    this.drain();
  }

  /** Whether the reader has earlier results for the batch that the chain knows nothing of. */
  #contradictsDelivered({ batch: { batch }, root }: Pick<Candidate, "batch" | "root">): boolean {
    const state = this.#stateOf(batch);
    const known = [undefined, root, ...state.assignments.map(({ resultRoot }) => resultRoot)];
    const isUnknown = (task: number): boolean => {
      const earlier = this.#options.earlierRoot?.(this.#job.id, task);
      return !known.some((one) => one === earlier);
    };
    return tasksOf(state).some(isUnknown);
  }

  #isTrusted({ owners }: Arrival): boolean {
    return [...owners].some((owner) => this.#job.lab?.members.has(owner));
  }

  #arrivalOf({ batch, root, final }: Candidate, published?: readonly TaskResult[]): Arrival {
    const { spec } = this.#job;
    const holder = batch.assignments.findLast(({ resultRoot }) => resultRoot === root);
    const isOpen = holder?.status === "revealed" && spec.resolver !== NOBODY;
    const seconds = isOpen ? windowSeconds(spec, holder.totalSteps, batch.batch) : Number.POSITIVE_INFINITY;
    const arrival: Arrival = {
      ...{ batch: batch.batch, root, final, published, pending: 0, isHandedOut: false },
      owners: new Set(),
      nodes: nodesOfResult(batch, root),
      deadline: performance.now() + 1000 * seconds,
    };
    this.#nodes.remember(arrival);
    return arrival;
  }

  #register(candidate: Candidate, published?: readonly TaskResult[]): Arrival {
    const { batch } = candidate;
    const arrival = this.#arrivalOf(candidate, published);
    this.heldBytes += bytesOf(published ?? []);
    if (!this.#arrivals.has(batch.batch) && this.#counted.has(batch.batch)) this.#counts.backups -= batch.count;
    if (!this.#arrivals.has(batch.batch) && !this.#counted.has(batch.batch)) this.#heldTasks += batch.count;
    this.#arrivals.set(batch.batch, arrival);
    this.#watch(arrival);
    return arrival;
  }

  /** Reviews an arrival if one of its holders is dishonest, an audit has found another result, or its holders' bills differ. */
  #watch(arrival: Arrival): void {
    const batch = this.#stateOf(arrival.batch);
    if (batch.status === "settled") arrival.leaves = undefined;
    for (const { owner, resultRoot } of batch.assignments) {
      if (resultRoot !== arrival.root) continue;
      const holder = owner.toLowerCase();
      arrival.owners.add(holder);
      this.#byOwner.set(holder, (this.#byOwner.get(holder) ?? new Set<Arrival>()).add(arrival));
    }
    const isDisputed =
      this.#job.spec.resolver !== NOBODY &&
      current(batch).some(({ status, resultRoot }) => status === "revealed" && resultRoot !== arrival.root);
    const isSuspect = isDisputed || new Set(this.#billsOf(arrival)).size > 1;
    if (isSuspect || [...arrival.owners].some((owner) => this.#dishonest.has(owner))) this.#review(arrival);
  }

  /** The steps that each holder of an arrival's root has billed; none if this machine could not challenge them. */
  #billsOf({ batch, root, deadline }: Arrival): (bigint | undefined)[] {
    if (!Number.isFinite(deadline) || this.#local.trouble !== undefined) return [];
    const holders = this.#stateOf(batch).assignments.filter(({ resultRoot }) => resultRoot === root);
    return holders.map(({ totalSteps }) => totalSteps);
  }

  /** Computes the fixed sample on idle threads. Batches that are started meanwhile have their own requests. */
  #computeFixedSample(): void {
    this.#hasStarted = true;
    const tasks = this.#sampling.fixed.values();
    const lane = async (): Promise<void> => {
      for (const task of tasks) {
        const isStarted = this.#batches.has(BigInt(Math.floor(task / this.#job.spec.batchSize)));
        if (!isStarted && !this.#local.has(task))
          await this.#local.compute(task, { priority: "ahead", order: 0 }).result;
      }
    };
    // Twice the threads, so that one always waits. A task that fails here is tried again when its result arrives.
    for (let lanes = 0; lanes < 2 * this.#local.threads; lanes++) lane().catch(() => undefined);
  }

  /** Computes the drawn tasks of a batch while its worker does. */
  #computeAhead({ batch, assignments }: BatchState): void {
    const attempts = assignments.filter(({ slot }) => slot === 0);
    const isAtWork = ({ status }: AssignmentState): boolean => status === "claimed" || status === "committed";
    for (const { owner, status } of attempts) {
      if (status === "released" || status === "expired") this.#sampling.lost(owner.toLowerCase(), Number(batch));
    }
    const worker = attempts.find(isAtWork)?.owner.toLowerCase();
    if (worker === undefined) return;
    const tasks = this.#sampling.started(worker, Number(batch)).filter((task) => !this.#local.has(task));
    const tickets = tasks.map((task) => this.#local.compute(task, { priority: "ahead", order: 1 }));
    for (const { result } of tickets) result.catch(() => undefined);
    if (tickets.length > 0) this.#ahead.set(batch, [...(this.#ahead.get(batch) ?? []), ...tickets]);
  }

  #sample(arrival: Arrival, worker: string, published: readonly TaskResult[], waits: boolean): void {
    const odd = published.map((one) => one.kind === "trapped" || one.code !== 0 || this.#local.hasFewSteps(one));
    const drawn = new Set(this.#sampling.arrived(worker, Number(arrival.batch), odd, waits));
    const describing = (result: TaskResult) => (): Drawn => ({ arrival, leaf: leafOfResult(result) });
    for (const result of published) {
      const { index } = result;
      const isTrial = this.#local.isTrial(index);
      const isSecret = drawn.has(index) && !isTrial;
      if (this.#local.has(index)) this.#tally.pass(arrival, index, isSecret);
      else if (isSecret || isTrial) this.#check(describing(result)(), isSecret);
    }
    const candidates = published.filter(({ index }) => !this.#local.isTrial(index)).map(describing);
    this.#confidence?.add(arrival, this.#stateOf(arrival.batch), published, candidates);
    this.#nodes.sample(arrival, worker, () =>
      published.flatMap((result, position) => {
        const one = { node: arrival.nodes?.[position], isDrawn: drawn.has(result.index), describe: describing(result) };
        return this.#local.isTrial(result.index) ? [] : one;
      }),
    );
    this.#drawSamples();
  }

  /** The part of the job's results that has arrived; 1 if no more will. */
  get #arrivedPart(): number {
    return this.#isDrained ? 1 : (this.#counts.results + this.#heldTasks) / Number(this.#job.spec.taskCount);
  }

  /** Whether results are held until later audits cover them, which spares this machine a slow sample. */
  get #awaitsAudits(): boolean {
    return this.#waits && this.#confidence?.expectsAudits === true;
  }

  /** How much of each worker's sample has to be checked by now. A reader that waits relies on each result that it gets. */
  get #duePart(): number {
    const canWait = !this.#waits || (this.#awaitsAudits && this.heldBytes < AWAITING_BYTES);
    return canWait ? this.#arrivedPart : 1;
  }

  #drawSamples(): void {
    const part = this.#duePart;
    this.#confidence?.draw(part);
    for (const drawn of this.#nodes.draw(this.#waits ? 1 : part)) this.#checkSampled(drawn);
    if (this.#awaitsAudits && part === 1) this.#clearAll();
  }

  #checkSampled(drawn: Drawn): void {
    if (drawn.arrival.review === undefined) this.#check(drawn, true);
  }

  #clearAll(): void {
    for (const [head] of this.#uncleared.values()) if (head !== undefined) this.#clear(head);
  }

  /** @param isSecret Whether the worker could not know that this result would be checked. */
  #check({ arrival, leaf }: Drawn, isSecret: boolean): void {
    arrival.pending++;
    this.#inBackground(async () => {
      const isLocal = [...arrival.owners].some((owner) => this.#nodes.hasBlamed(owner));
      const isRight = await this.#checks.add({ ...arrival, leaf, isLocal }).catch(() => undefined);
      arrival.pending--;
      if (isRight === undefined) this.#failCheck(arrival);
      if (isRight === true) this.#tally.pass(arrival, leaf.taskIndex, isSecret);
      if (isRight === false) this.#review(arrival, leaf);
      else if (arrival.isHandedOut && this.#local.compare(leaf) === "equal") this.#confirm(leaf.taskIndex);
      this.#clear(arrival);
    });
  }

  #confirm(task: number): void {
    this.#compared.add(task);
    this.#options.onConfirmed?.([task]);
  }

  #failCheck(arrival: Arrival): void {
    this.#hasFailedCheck = true;
    arrival.hasFailedCheck = true;
    if (arrival.isCleared) this.#countUnchecked(arrival);
  }

  #countUnchecked(arrival: Arrival): void {
    if (arrival.isCountedUnchecked) return;
    arrival.isCountedUnchecked = true;
    this.#counts.unchecked += tasksOf(this.#stateOf(arrival.batch)).filter((task) => !this.#local.has(task)).length;
  }

  /** Lets go of a worker's arrivals up to the first one whose checks are not done. */
  #clear(arrival: Arrival): void {
    const [worker = NOBODY] = arrival.owners;
    const uncleared = this.#uncleared.get(worker) ?? [];
    const isCovered = (one: Arrival): boolean => !this.#awaitsAudits || this.#confidence?.covers(one) === true;
    const isDone = (one: Arrival): boolean =>
      one.review === undefined ? one.pending === 0 && (one.isHandedOut || isCovered(one)) : one.review === "done";
    for (let head = uncleared[0]; head !== undefined && isDone(head); head = uncleared[0]) {
      uncleared.shift();
      if (head.review !== undefined) continue;
      if (!head.isHandedOut) this.#handOut(head);
      this.#forgetOutputs(head);
      head.isCleared = true;
      if (!this.#isCheckable(head)) this.#countUnchecked(head);
    }
    if (arrival.isHandedOut && isDone(arrival)) this.#forgetOutputs(arrival);
  }

  #isCheckable({ hasFailedCheck }: Arrival): boolean {
    return this.#local.trouble === undefined && hasFailedCheck !== true;
  }

  #handOut(arrival: Arrival): void {
    const isSampled = this.#isCheckable(arrival) && this.#options.share !== 0 && !this.#isTrusted(arrival);
    this.#emit(arrival, this.#marked(arrival.published ?? [], isSampled ? "sampled" : "unchecked"));
  }

  #marked(results: readonly TaskResult[], rest: "sampled" | "unchecked"): TaskResult[] {
    return results.map((one) => {
      if (!this.#isEqual(one)) return { ...one, check: rest };
      this.#compared.add(one.index);
      return { ...one, check: "recomputed" };
    });
  }

  /** Computes all of a batch. @param wrong A result in it that is proved wrong. */
  #review(arrival: Arrival, wrong?: ResultLeaf): void {
    const isNew = arrival.review === undefined;
    arrival.review ??= "running";
    if (wrong !== undefined)
      this.#foundWrong(arrival, wrong.taskIndex - Number(this.#stateOf(arrival.batch).firstTask));
    if (isNew) this.#inBackground(() => this.#recompute(arrival, wrong === undefined));
  }

  async #recompute(arrival: Arrival, isUnproved: boolean): Promise<void> {
    const { root, deadline } = arrival;
    const batch = this.#stateOf(arrival.batch);
    const { signal } = this.#job;
    const kept = arrival.leaves && unpackLeaves(arrival.leaves, Number(batch.firstTask));
    let published = kept === undefined ? arrival.published : [];
    // Without the published results, all of the batch is handed out anew.
    published ??= await this.#fetching(() => this.#job.fetch(batch.batch, root)).catch(() => []);
    signal.throwIfAborted();
    const reviewed = { batch, deadline, leaves: kept ?? published.map(leafOfResult) };
    if (arrival.isHandedOut) published = [];
    const position = isUnproved ? await throughOutage(() => findWrongTask(this.#local, reviewed), signal) : undefined;
    if (position !== undefined) this.#foundWrong(arrival, position);
    const truth = await throughOutage(() => computeBatch(this.#local, reviewed), signal);
    const isRight = truth.root === root.toLowerCase();
    const final = batch.status === "settled";
    const results = reviewedResults({ batch, root: truth.root, final }, published, truth.corrections, isRight);
    const corrected = results.filter(({ check }) => check === "corrected");
    for (const { index } of corrected) this.#corrected.add(index);
    // Without the published leaves, the wrong task is known only in a batch of one.
    const isLocated = !isRight && (reviewed.leaves.length > 0 || batch.count === 1);
    const positions = !isLocated ? [] : [...truth.corrections.keys()].sort((a, b) => a - b);
    this.#findings.add(batch.batch, root, { positions, truth: new Map(truth.leaves.entries()), isRight });
    arrival.hasWrongTask = positions.length > 0;
    const atFault = isRight ? [...arrival.owners].slice(0, arrival.isRefuted ? 1 : 0) : arrival.owners;
    for (const owner of atFault) this.#nodes.blame(owner, arrival, positions);
    this.#report(this.#stateOf(batch.batch));
    for (const task of tasksOf(batch)) this.#compared.add(task);
    const confirmed = tasksOf(batch).filter((_, at) => isRight || !truth.corrections.has(at));
    if (arrival.isHandedOut && confirmed.length > 0) this.#options.onConfirmed?.(confirmed);
    this.#emit(arrival, arrival.isHandedOut ? corrected : results);
    arrival.review = "done";
    this.#tally.close(arrival);
    this.#clear(arrival);
  }

  /** Reports a batch at its first wrong task, unless the rest of it is computed within a moment. */
  #foundWrong(arrival: Arrival, position: number): void {
    const { batch, root, owners, deadline } = arrival;
    const report = (): void => {
      if (this.#job.signal.aborted || arrival.review === "done") return;
      this.#findings.add(batch, root, { positions: [position], truth: new Map() });
      this.#report(this.#stateOf(batch));
    };
    if (BigInt(this.#stateOf(batch).count) * this.#job.spec.limits.steps > SHORT_STEPS) report();
    // Even a short batch may wait for a thread until its window has ended.
    else if (Number.isFinite(deadline)) sleep(REPORT_WITHIN_MS).then(report).catch(this.#job.onError);
    for (const owner of owners) this.#nodes.blame(owner, arrival, [position]);
  }

  #report(batch: BatchState): void {
    const wrong = this.#findings.takeNew(batch).map((one) => {
      const positions = one.tasks.map((task) => task - Number(batch.firstTask));
      const node = this.#nodes.blame(one.owner.toLowerCase(), this.#nodes.labelled(batch.batch, one.root), positions);
      return node === undefined ? one : { ...one, node };
    });
    if (wrong.length > 0) this.#options.onWrong?.(wrong);
  }

  /** A refuted result that names nodes is recomputed first, to find out whose fault it was. */
  #seeRefuted(batch: BatchState, { owner, resultRoot }: AssignmentState): void {
    const root = resultRoot as ResultRoot;
    const worker = owner.toLowerCase();
    const isFirst = batch.assignments.find((one) => one.resultRoot === root)?.owner === owner;
    const known = this.#nodes.labelled(batch.batch, root);
    const arrival = isFirst && this.#mayBlameNodes(worker) && (known ?? this.#arrivalOf({ batch, root, final: false }));
    if (!arrival || arrival.nodes === undefined || arrival.hasWrongTask === false) this.#distrust(owner);
    else if (!arrival.isRefuted) this.#reviewRefuted(arrival, worker);
  }

  #reviewRefuted(arrival: Arrival, worker: string): void {
    arrival.isRefuted = true;
    arrival.owners.add(worker);
    this.#review(arrival);
    // A reader that waits gets none of the owner's results meanwhile.
    if (arrival.review === "running") this.#uncleared.set(worker, [arrival, ...(this.#uncleared.get(worker) ?? [])]);
  }

  #mayBlameNodes(owner: string): boolean {
    return this.#options.redoesWorkers !== true && !this.#dishonest.has(owner);
  }

  #checkSome(arrival: Arrival, isChosen: (position: number) => boolean): void {
    const { batch, root, published, leaves } = arrival;
    const kept =
      published?.map(leafOfResult) ?? (leaves && unpackLeaves(leaves, Number(this.#stateOf(batch).firstTask)));
    const fetched = async (): Promise<ResultLeaf[]> =>
      (await this.#fetching(() => this.#job.fetch(batch, root))).map(leafOfResult);
    arrival.pending++;
    this.#inBackground(async () => {
      const all = await (kept ?? fetched().catch(() => []));
      if (all.length === 0) this.#review(arrival);
      for (const [position, leaf] of all.entries()) if (isChosen(position)) this.#check({ arrival, leaf }, false);
      arrival.pending--;
      this.#clear(arrival);
    });
  }

  /** Reviews all results of an owner, those whose windows end first before the others. */
  #distrust(address: Address): void {
    const owner = address.toLowerCase();
    if (this.#dishonest.has(owner)) return;
    this.#dishonest.add(owner);
    this.#sampling.sawFraud();
    const arrivals = [...(this.#byOwner.get(owner) ?? [])].sort((a, b) => a.deadline - b.deadline || 0);
    for (const arrival of arrivals) this.#review(arrival);
  }

  /** Computes an overdue batch here, and hands it out unless a worker's result comes first. */
  #backUp(number: bigint): Promise<void> {
    const batch = this.#stateOf(number);
    const tasks = tasksOf(batch);
    const isMeasured = this.#ownRoots.has(number);
    const tickets = isMeasured ? [] : tasks.map((task) => this.#local.compute(task, { priority: "ahead", order: 2 }));
    this.#backups.set(number, tickets);
    const handOut = (results: readonly RunResult[]): void => {
      if (this.#arrivals.has(number) || this.#counted.has(number)) return;
      this.#options.onBackup?.(Number(number));
      this.#counts.backups += batch.count;
      this.#count(batch);
      if (!isMeasured) {
        const root = toHex(resultTree(results.map((one, at) => leafOf(tasks[at] as number, one))).root) as ResultRoot;
        this.#ownRoots.set(number, root);
        this.#job.emit(
          taskResults({ batch, root, final: false }, results).map((one) => ({ ...one, check: "recomputed" })),
        );
      }
      this.#job.onChange();
    };
    // If it cannot be computed here, the workers are waited for.
    return Promise.all(tickets.map(({ result }) => result)).then(handOut, this.#job.onChange);
  }

  #emitMeasured(tried: readonly TriedTask[]): void {
    const isNew = ({ batch }: TaskResult): boolean =>
      !this.#arrivals.get(batch)?.isHandedOut && !this.#ownRoots.has(batch);
    const results = measuredResults(this.#job.spec, tried).filter(isNew);
    for (const { batch, root } of results) this.#ownRoots.set(batch, root);
    this.#job.emit(results);
  }

  /** Hands out results, unless a newer arrival has replaced them or they were handed out as computed here. */
  #emit(arrival: Arrival, results: readonly TaskResult[]): void {
    arrival.isHandedOut = true;
    if (this.#arrivals.get(arrival.batch) !== arrival) return;
    this.#count(this.#stateOf(arrival.batch));
    const own = this.#ownRoots.get(arrival.batch);
    this.#job.emit(results.filter(({ root, check }) => check === "corrected" || root !== own));
  }

  #count({ batch, count }: BatchState): void {
    if (this.#counted.has(batch)) return;
    this.#counted.add(batch);
    this.#counts.results += count;
    if (this.#arrivals.has(batch)) this.#heldTasks -= count;
    else this.#drawSamples();
  }

  #forgetOutputs(arrival: Arrival): void {
    const { published, review, deadline } = arrival;
    if (published === undefined) return;
    const isOpen = Number.isFinite(deadline) && this.#stateOf(arrival.batch).status !== "settled";
    if (isOpen && review === undefined) arrival.leaves = packLeaves(published.map(leafOfResult));
    this.heldBytes -= bytesOf(published);
    arrival.published = undefined;
  }

  #inBackground(work: () => Promise<void>): void {
    this.#busy++;
    work().then(() => {
      this.#busy--;
      // It may have been the last check that other arrivals were waiting for.
      if (this.#awaitsAudits) this.#clearAll();
      this.#job.onChange();
    }, this.#job.onError);
  }

  #isEqual(result: TaskResult): boolean {
    return this.#local.has(result.index) && this.#local.compare(leafOfResult(result)) === "equal";
  }

  /** A batch that a reorganisation has undone is untouched again. */
  #stateOf(batch: bigint): BatchState {
    return this.#batches.get(batch) ?? untouched(this.#job.spec, batch);
  }
}

/** Beside a confidence, the share is only this machine's own look at the job, and does not grow beyond one worker's sample. */
const defaultShare = ({ taskCount }: JobSpec, confidence: number | undefined): number =>
  confidence === undefined ? CHECKED_SHARE : Math.min(CHECKED_SHARE, checksFor(confidence) / Number(taskCount));

const tasksOf = ({ firstTask, count }: BatchState): number[] =>
  Array.from({ length: count }, (_, position) => Number(firstTask) + position);

/** The results of a batch that was computed in full, as far as their outputs are at hand. */
function reviewedResults(
  candidate: Candidate,
  published: readonly TaskResult[],
  corrections: ReadonlyMap<number, RunResult>,
  isRight: boolean,
): TaskResult[] {
  const { batch } = candidate;
  return tasksOf(batch).flatMap((task, position) => {
    const correction = corrections.get(position);
    const result = correction ?? published[position];
    const check = correction === undefined || isRight ? "recomputed" : "corrected";
    const one = { ...candidate, batch: { batch: batch.batch, firstTask: BigInt(task) } };
    return result === undefined ? [] : taskResults(one, [result]).map((each): TaskResult => ({ ...each, check }));
  });
}

// Checks the results that one reader gets, and withholds those in doubt: docs/design/scheduler.md, "Spot checks".
import { failure } from "../../errors/failure.ts";
import type { MapOptions } from "../../requester/options.ts";
import { warn } from "../../requester/request/accept.ts";
import { hasFailed } from "../../requester/verify/comparison.ts";
import { checksFor } from "../../requester/verify/confidence.ts";
import { disputeId } from "../../scheduler/check-state.ts";
import type { ScheduledResult } from "../../scheduler/decode-result.ts";
import type { CheckNotice, Conclusion, Dispute, TaskStart } from "../../scheduler/messages.ts";
import type { FinishedTask, Repetition, Run } from "./check-job.ts";
import type { Checking, CheckTally } from "./check-options.ts";
import { defaultSample, NO_SAMPLE, RequestedSample, type Round, type Sample } from "./check-sample.ts";
import {
  NO_REPETITION,
  UNREPRODUCIBLE,
  unconfirmedResume,
  unverified,
  usedUnchecked,
  verdictOf,
} from "./check-verdict.ts";
import { Referee, type RefereeParts } from "./referee.ts";

export interface SpotChecksParts extends RefereeParts {
  readonly options: Pick<MapOptions, "onWarning">;
  /** How many tasks the job has so far. */
  readonly count: () => number;
  /** Whether further tasks may come, perhaps only once the reader has the results so far. */
  readonly isOpen: () => boolean;
  readonly onResult: (result: ScheduledResult) => Promise<void>;
  /** Hears at once what {@link SpotChecks.finish} will throw. */
  readonly onFailure: (error: unknown) => void;
}

type Arrival = [run: Run, result: ScheduledResult];

/** Stands for the machines whose checkpoints a result may rest on, which are not known. */
const ANY_MACHINE = "";

/** The machine whose faults a result shares. A corrected one was computed after the faulty machine had left the job. */
const sourceOf = ({ check, machine, resumed }: ScheduledResult): string =>
  resumed && check !== "corrected" ? ANY_MACHINE : machine;

export class SpotChecks implements AsyncDisposable {
  readonly #parts: SpotChecksParts;
  readonly #options: Checking;
  readonly #referee: Referee;
  readonly #counts = { checked: 0, corrected: 0, missed: 0 };
  /** The job's tasks whose first result has arrived, or that were withdrawn. */
  #arrived = 0;
  /** Both are by {@link sourceOf}. */
  readonly #handedOut = new Map<string, FinishedTask[]>();
  readonly #withheld = new Map<string, Run[]>();
  /** The machines that have passed a check. */
  readonly #passed = new Set<string>();
  /** The tasks whose own checks have passed before their results were handed out. */
  readonly #confirmed = new Set<number>();
  readonly #faulty = new Set<string>();
  /** The open disputes, with the attempts to decide them. */
  readonly #disputes = new Map<Dispute, Promise<void>>();
  readonly #knownDisputes = new Set<string>();
  /** The tasks of faulty machines that have no new result yet. */
  readonly #redoing = new Set<number>();
  /** What the reader waits for at its end. That excludes the repetitions of the default sample. */
  readonly #work = new Set<Promise<void>>();
  readonly #failures: unknown[] = [];
  /** Whether the checks are those that the job itself asks for, or stricter ones. */
  readonly #coversJob: boolean;
  /** What an earlier reader has found, if this one relies on that. */
  readonly #conclusion: Conclusion | undefined;
  /** Whether results wait for the requested checks. */
  readonly #waits: boolean;
  readonly #sample: Sample;
  #isUnreproducible = false;
  /** From then on, a repetition that arrives is too late. */
  #isOver = false;

  /** @throws ConunError `ARGUMENT_INVALID` if this reader cannot have the checks that it asks for. */
  constructor(parts: SpotChecksParts, given: Checking, notice: CheckNotice) {
    const isDefault = given.share === undefined && given.confidence === undefined;
    this.#conclusion = isDefault ? notice.conclusion : undefined;
    const ofJob = notice.isOwn && given.share !== 0 && !this.#conclusion ? notice.confidence : undefined;
    const options = { ...given, confidence: given.confidence ?? ofJob };
    this.#parts = parts;
    this.#options = options;
    this.#referee = new Referee(parts, options, notice);
    this.#coversJob = (options.confidence ?? 0) >= (notice.confidence ?? 1);
    this.#waits = this.#isRequested && (options.wait ?? options.confidence !== undefined);
    const { inability } = this.#referee;
    if (this.#isRequested && inability !== undefined) throw failure("ARGUMENT_INVALID", inability);
    const isOff = notice.isOff || options.share === 0 || inability !== undefined;
    const usual = isOff ? NO_SAMPLE : defaultSample(notice.sampleFrom, parts.count);
    this.#sample = this.#isRequested ? new RequestedSample(options, () => this.#pending) : usual;
    this.note(notice);
  }

  get tally(): CheckTally {
    const { checked, corrected, missed } = this.#counts;
    const doubted = [...this.#handedOut, ...this.#withheld].filter(([machine]) => this.#isDisputed(machine));
    const suspects = [...this.#redoing, ...doubted.flatMap(([, tasks]) => tasks.map(({ number }) => number))];
    const earlier = this.#conclusion === "passed" && { hasPassedEarlier: true };
    const gap = this.#isUnreproducible ? "unreproducible" : missed > 0 ? "incomplete" : undefined;
    return { checked, corrected, micros: this.#referee.micros, suspects, ...earlier, ...(gap && { gap }) };
  }

  /** Takes up what the server knows, which other readers may have found. */
  note({ disputes, faulty }: CheckNotice): void {
    for (const machine of faulty) this.#discard(machine);
    for (const dispute of disputes) {
      if (!this.#knownDisputes.has(disputeId(dispute))) this.#open(dispute, () => this.#resume(dispute));
    }
  }

  /** Begins the check of a task that has just started, if it is certain to get one. */
  noteStart(number: number, start: TaskStart): void {
    const isCertain = this.#options.mustConfirm?.(number) || this.#sample.expects(start.machine);
    if (isCertain && !this.#isUnreproducible) this.#referee.job?.repeatBeside(start);
  }

  /** Takes the first result of a task, or undefined if nobody wants it. */
  async receive(index: number, arrival: Arrival | undefined): Promise<void> {
    this.#arrived++;
    if (this.#waits) this.#options.onComputed?.(this.#arrived);
    if (arrival === undefined || hasFailed(arrival[1])) this.#referee.job?.withdrawBeside(index);
    if (arrival !== undefined) await this.#take(...arrival);
    const { confidence } = this.#options;
    // The reader may need these results to add further tasks, and a few tasks that never end must not hold them up.
    this.#startRounds(() => confidence !== undefined && this.#parts.isOpen() && this.#pending <= checksFor(confidence));
  }

  /** Call it after the last result. @throws ConunError `RESULTS_UNVERIFIED` if a result stays in doubt. */
  async finish(): Promise<void> {
    // Without a confidence, a round draws nothing, and rests on the checks that have begun.
    if (this.#options.confidence === undefined) await this.#idle();
    // The tasks of a faulty machine come again, and join further rounds.
    while (this.#startRounds(() => true) > 0 || this.#work.size > 0) await this.#idle();
    this.#isOver = true;
    const verdict = verdictOf({
      ...this.#counts,
      faulty: [...this.#faulty],
      failures: this.#failures,
      isUnreproducible: this.#isUnreproducible || this.#conclusion === "unreproducible",
      isRequested: this.#isRequested || this.#conclusion !== undefined,
      hasPassedEarlier: this.#conclusion === "passed",
    });
    if (verdict.outcome === "incomplete") warn(this.#parts.options, verdict.message);
    this.#options.onVerdict?.(verdict);
    if (this.#failures.length > 0) throw this.#failures[0];
    if (!this.#coversJob || this.#counts.missed > 0) return;
    // Without this record, a later reader only repeats the checks.
    this.#referee
      .reportConcluded(this.#isUnreproducible ? "unreproducible" : "passed", this.#arrived)
      .catch(() => undefined);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isOver = true;
    await this.#referee[Symbol.asyncDispose]();
    await this.#idle();
    this.#options.onTally?.(this.tally);
  }

  get #isRequested(): boolean {
    return Boolean(this.#options.share || this.#options.confidence);
  }

  get #pending(): number {
    return this.#parts.count() - this.#arrived;
  }

  #isDisputed(source: string): boolean {
    return [...this.#disputes.keys()].some(({ machines }) => source === ANY_MACHINE || machines.includes(source));
  }

  #isFaulty(source: string): boolean {
    return source === ANY_MACHINE ? this.#faulty.size > 0 : this.#faulty.has(source);
  }

  /** @returns Resolves when the work has ended, in whatever way. */
  #track(work: Promise<void>): Promise<void> {
    const fail = (error: unknown): void => {
      this.#failures.push(error);
      this.#parts.onFailure(error);
    };
    const done = work.catch(fail).finally(() => this.#work.delete(done));
    this.#work.add(done);
    return done;
  }

  async #idle(): Promise<void> {
    while (this.#work.size > 0) await Promise.all(this.#work);
  }

  /** Hands a result out, or has it wait for its own check or for its round. A failure is not checked. */
  async #take(run: Run, result: ScheduledResult): Promise<void> {
    const isChosen = this.#options.mustConfirm?.(run.number) === true;
    // Any machine can claim to have resumed, so a confidence needs a check of each such result.
    const isExempt = hasFailed(result) || (result.resumed && !isChosen && this.#options.confidence === undefined);
    if (isExempt || this.#faulty.has(result.machine) || this.#isUnreproducible) return this.#place(run, result);
    const isCertain = isChosen || result.resumed || this.#referee.job?.runsBeside(run.received.index);
    const isDrawn = isCertain || this.#sample.draws(run);
    if (!this.#waits && !isChosen) await this.#place(run, result);
    else if (isDrawn) return void this.#track(this.#check(run).then(() => this.#handOut([run])));
    if (!isDrawn) return;
    if (this.#isRequested) this.#track(this.#check(run));
    else this.#check(run).catch(this.#parts.onFailure);
  }

  /** @returns Their number. */
  #startRounds(isDue: (machine: string) => boolean): number {
    const check = async ({ drawn, others }: Round): Promise<void> => {
      await Promise.all(drawn.map((run) => this.#check(run)));
      if (this.#waits) await this.#handOut([...drawn, ...others]);
    };
    return this.#sample.takeRounds(isDue).map((round) => this.#track(check(round))).length;
  }

  async #handOut(runs: readonly Run[]): Promise<void> {
    for (const run of runs) {
      // A check that could not be finished has confirmed nothing.
      if (this.#isOver || (this.#waits && this.#failures.length > 0)) return;
      await this.#place(run, await this.#referee.decode(run));
    }
  }

  /** Hands a result out, withholds it, or has its task redone. */
  async #place(run: Run, result: ScheduledResult): Promise<void> {
    const { number, received } = run;
    const source = sourceOf(result);
    if (!this.#isFaulty(source)) {
      if (this.#isDisputed(source)) return void listOf(this.#withheld, source).push(run);
      const hasPassed = this.#conclusion === "passed" || (this.#isRequested && this.#passed.has(result.machine));
      const isSampled = hasPassed && result.check === "unchecked" && !hasFailed(result);
      this.#parts.signal.throwIfAborted();
      await this.#parts.onResult(isSampled ? { ...result, check: "sampled" } : result);
    }
    // The machine may have been found faulty during the delivery.
    if (this.#isFaulty(source)) this.#track(this.#redo(run));
    else if (!this.#confirmed.delete(number)) listOf(this.#handedOut, source).push({ number, received });
  }

  /** Hands out the withheld results that need wait no longer. */
  #release(): void {
    for (const [machine, runs] of this.#withheld)
      if (!this.#isDisputed(machine)) this.#track(this.#handOut(runs.splice(0)));
  }

  /** Resolves when the result has passed, cannot be checked, stays disputed, or is that of a faulty machine. */
  async #check(first: Run): Promise<void> {
    const { machine } = first.received;
    for (let isSettled = false; !isSettled && !this.#faulty.has(machine) && !this.#isUnreproducible;) {
      const second = await this.#referee.opinion(first, [machine]);
      if (this.#isOver) return;
      if (second === undefined) return this.#miss(first);
      isSettled = true;
      const compare = async (): Promise<void> => {
        isSettled = await this.#compare(first, second);
      };
      await this.#track(compare());
    }
  }

  #miss({ number, received }: Run): void {
    // The machine that has redone a task may be the only one that is left.
    if (this.#faulty.has(received.machine) || received.isCorrected) return;
    this.#passed.delete(received.machine);
    if (this.#isRequested) this.#counts.missed++;
    else if (this.#options.mustConfirm?.(number))
      warn(this.#parts.options, `Task ${number} was not checked. ${NO_REPETITION}`);
  }

  /** @returns False if it says nothing about the first run, because the second machine has proved faulty. */
  async #compare(first: Run, second: Repetition): Promise<boolean> {
    const machines: Dispute["machines"] = [first.received.machine, second.received.machine];
    const difference = await this.#referee.differenceOf(first, second);
    if (difference === undefined) return this.#pass(first);
    if ((await this.#referee.decode(first)).resumed) throw unconfirmedResume(first.number, difference);
    // One dispute between two machines is enough at a time.
    for (const [dispute, deciding] of this.#disputes) {
      if (!machines.every((machine) => dispute.machines.includes(machine))) continue;
      await deciding;
      if (this.#disputes.has(dispute)) return true;
    }
    if (this.#isUnreproducible || machines.some((machine) => this.#faulty.has(machine))) return false;
    const dispute = { index: first.received.index, machines, repeat: second.repeat };
    let isDecided = true;
    await this.#open(dispute, async () => {
      await this.#referee.reportFound(dispute);
      isDecided = await this.#decide(dispute, [first, second], difference);
    });
    return isDecided;
  }

  #pass({ number, received }: Run): true {
    this.#counts.checked++;
    this.#passed.add(received.machine);
    if (this.#waits || this.#options.mustConfirm?.(number)) this.#confirmed.add(number);
    return true;
  }

  #open(dispute: Dispute, decide: () => Promise<void>): Promise<void> {
    const deciding = this.#track(decide());
    this.#knownDisputes.add(disputeId(dispute));
    this.#disputes.set(dispute, deciding);
    return deciding;
  }

  /** Decides another reader's dispute. This reader may compare more leniently. */
  async #resume(dispute: Dispute): Promise<void> {
    const { inability } = this.#referee;
    const runs = inability === undefined ? await this.#referee.runsOf(dispute) : undefined;
    if (runs === undefined) {
      const why = inability ?? "The server no longer keeps them.";
      throw unverified(
        `The runs of task ${dispute.index} on ${dispute.machines.join(" and ")} differ. ${why}`,
        dispute.machines,
      );
    }
    const difference = await this.#referee.differenceOf(...runs);
    await (difference === undefined ? this.#close(dispute) : this.#decide(dispute, runs, difference));
  }

  /** @returns False if another dispute has ended this one. */
  async #decide(dispute: Dispute, runs: [Run, Run], difference: string): Promise<boolean> {
    const { machines } = dispute;
    const ruling = await this.#referee.rule(...runs);
    // One of the machines may have been found faulty meanwhile.
    if (!this.#disputes.has(dispute)) return false;
    if (ruling === undefined) {
      throw unverified(`${difference} No third machine could decide between ${machines.join(" and ")}.`, machines);
    }
    const faulty = typeof ruling === "object" ? ruling.faulty : undefined;
    if (faulty !== undefined) {
      warn(this.#parts.options, `Machine ${faulty} gave a wrong result, so others redo its tasks. ${difference}`);
    }
    if (ruling === "both") this.#stopSampling(difference);
    else if (faulty !== machines[0]) this.#pass(runs[0]);
    await this.#close(dispute, faulty);
    return true;
  }

  async #close(dispute: Dispute, faulty?: string): Promise<void> {
    await this.#referee.reportDecided(dispute, faulty);
    if (faulty !== undefined) this.#discard(faulty);
    this.#disputes.delete(dispute);
    this.#release();
  }

  #stopSampling(difference: string): void {
    if (!this.#isUnreproducible) warn(this.#parts.options, `${UNREPRODUCIBLE} ${difference}`);
    // The steps of a workflow have different programs.
    this.#isUnreproducible = this.#options.mustConfirm === undefined;
    this.#startRounds(() => true);
  }

  #discard(machine: string): void {
    if (this.#faulty.has(machine)) return;
    this.#faulty.add(machine);
    for (const dispute of this.#disputes.keys()) if (dispute.machines.includes(machine)) this.#disputes.delete(dispute);
    const take = (tasks: Map<string, FinishedTask[]>): FinishedTask[] =>
      [machine, ANY_MACHINE].flatMap((source) => tasks.get(source)?.splice(0) ?? []);
    const handedOut = take(this.#handedOut);
    const used = this.#options.mustConfirm === undefined ? [] : handedOut.map(({ number }) => number);
    if (used.length > 0) this.#track(Promise.reject(usedUnchecked(machine, used)));
    else for (const task of [...handedOut, ...take(this.#withheld)]) this.#track(this.#redo(task));
    this.#startRounds((name) => name === machine);
    this.#release();
  }

  async #redo(task: FinishedTask): Promise<void> {
    this.#redoing.add(task.number);
    const run = await this.#referee.redo(task);
    if (run === undefined) {
      const faulty = [...this.#faulty];
      throw unverified(
        `Machine ${faulty.join(" and ")} gave a wrong result, and not all of its tasks were redone.`,
        faulty,
      );
    }
    await this.#take(run, await this.#referee.decode(run));
    // If that machine has just been found faulty too, the task is being redone again.
    if (this.#faulty.has(run.received.machine)) return;
    this.#redoing.delete(task.number);
    this.#counts.corrected++;
  }
}

function listOf<Item>(lists: Map<string, Item[]>, key: string): Item[] {
  if (!lists.has(key)) lists.set(key, []);
  return lists.get(key) as Item[];
}

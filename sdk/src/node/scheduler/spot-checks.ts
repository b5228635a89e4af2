// Checks the results that one reader gets, and withholds those in doubt: docs/design/scheduler.md, "Spot checks".
import { failure } from "../../errors/failure.ts";
import type { MapOptions } from "../../requester/options.ts";
import { warn } from "../../requester/request/accept.ts";
import { disputeId } from "../../scheduler/check-state.ts";
import type { ScheduledResult } from "../../scheduler/decode-result.ts";
import type { CheckNotice, Dispute } from "../../scheduler/messages.ts";
import type { FinishedTask, Repetition, Run } from "./check-job.ts";
import type { Checking, CheckTally } from "./check-options.ts";
import { defaultSample, NO_SAMPLE, requestedSample, type Sample } from "./check-sample.ts";
import { NO_REPETITION, UNREPRODUCIBLE, unverified, usedUnchecked, verdictOf } from "./check-verdict.ts";
import { isComparable, Referee, type RefereeParts } from "./referee.ts";

export interface SpotChecksParts extends RefereeParts {
  readonly options: Pick<MapOptions, "onWarning">;
  /** How many tasks the job has so far. */
  readonly count: () => number;
  readonly onResult: (result: ScheduledResult) => Promise<void>;
  /** Hears at once what {@link SpotChecks.finish} will throw. */
  readonly onFailure: (error: unknown) => void;
}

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
  /** Both are by {@link sourceOf}. */
  readonly #handedOut = new Map<string, FinishedTask[]>();
  readonly #withheld = new Map<string, Run[]>();
  /** The machines that have passed a check. */
  readonly #passed = new Set<string>();
  /** The tasks whose own checks have passed, if the reader has named tasks to confirm. */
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
  #sample: Sample;
  #holdsAll: boolean;
  #isUnreproducible = false;
  /** From then on, a repetition that arrives is too late. */
  #isOver = false;

  /** @throws ConunError `ARGUMENT_INVALID` if this reader cannot have the checks that it asks for. */
  constructor(parts: SpotChecksParts, given: Checking, notice: CheckNotice) {
    const ofJob = notice.isOwn && given.share !== 0 ? notice.confidence : undefined;
    const options = { ...given, confidence: given.confidence ?? ofJob };
    this.#parts = parts;
    this.#options = options;
    this.#referee = new Referee(parts, options, notice);
    this.#holdsAll = this.#isRequested && options.wait === true;
    const { inability } = this.#referee;
    if (this.#isRequested && inability !== undefined) throw failure("ARGUMENT_INVALID", inability);
    const isOff = notice.isOff || options.share === 0 || inability !== undefined;
    const usual = isOff ? NO_SAMPLE : defaultSample(notice.sampleFrom, parts.count);
    this.#sample = this.#isRequested ? requestedSample(options) : usual;
    this.note(notice);
  }

  get tally(): CheckTally {
    const { checked, corrected } = this.#counts;
    const doubted = [...this.#handedOut, ...this.#withheld].filter(([machine]) => this.#isDisputed(machine));
    const suspects = [...this.#redoing, ...doubted.flatMap(([, tasks]) => tasks.map(({ number }) => number))];
    return { checked, corrected, micros: this.#referee.micros, suspects };
  }

  /** Takes up what the server knows, which other readers may have found. */
  note({ disputes, faulty }: CheckNotice): void {
    for (const machine of faulty) this.#discard(machine);
    for (const dispute of disputes) {
      if (!this.#knownDisputes.has(disputeId(dispute))) this.#open(dispute, () => this.#resume(dispute));
    }
  }

  /** Hands a result out, unless it must wait. It may check it afterwards. */
  async receive(run: Run, result: ScheduledResult): Promise<void> {
    const isCheckable = (): boolean => !this.#faulty.has(result.machine) && isComparable(result);
    if (this.#options.mustConfirm?.(run.number) && result.check !== "corrected" && isCheckable()) {
      this.#track(this.#confirm(run).then(() => this.#place(run, result)));
      return;
    }
    await this.#place(run, result);
    if (isCheckable() && this.#sample.draws(run)) this.#check(run);
  }

  /** Call it after the last result. @throws ConunError `RESULTS_UNVERIFIED` if a result stays in doubt. */
  async finish(): Promise<void> {
    for (const run of this.#sample.takeRest()) this.#check(run);
    await this.#idle();
    this.#isOver = true;
    this.#holdsAll &&= this.#failures.length > 0;
    this.#release();
    await this.#idle();
    const found = { faulty: [...this.#faulty], failures: this.#failures, isUnreproducible: this.#isUnreproducible };
    const verdict = verdictOf({ ...this.#counts, ...found, isRequested: this.#isRequested });
    if (verdict.outcome === "incomplete") warn(this.#parts.options, verdict.message);
    this.#options.onVerdict?.(verdict);
    if (this.#failures.length > 0) throw this.#failures[0];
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

  /** Hands a result out, withholds it, or has its task redone. */
  async #place(run: Run, result: ScheduledResult): Promise<void> {
    const { number, received } = run;
    const source = sourceOf(result);
    if (!this.#isFaulty(source)) {
      if (this.#holdsAll || this.#isDisputed(source)) return void listOf(this.#withheld, source).push(run);
      const isSampled = this.#isRequested && this.#passed.has(source) && result.check === "unchecked";
      this.#parts.signal.throwIfAborted();
      await this.#parts.onResult(isSampled ? { ...result, check: "sampled" } : result);
    }
    // The machine may have been found faulty during the delivery.
    if (this.#isFaulty(source)) this.#track(this.#redo(run));
    else if (!this.#confirmed.delete(number)) listOf(this.#handedOut, source).push({ number, received });
  }

  /** Hands out the withheld results that need wait no longer. */
  #release(): void {
    const handOut = async (runs: readonly Run[]): Promise<void> => {
      for (const run of runs) await this.#place(run, await this.#referee.decode(run));
    };
    for (const [machine, runs] of this.#withheld) {
      if (!this.#holdsAll && !this.#isDisputed(machine)) this.#track(handOut(runs.splice(0)));
    }
  }

  #check(first: Run): void {
    const { machine } = first.received;
    if (this.#faulty.has(machine)) return;
    const checking = this.#referee.opinion(first, [machine]).then((second) => {
      if (this.#isOver) return;
      if (second !== undefined) this.#track(this.#compare(first, second));
      else if (this.#isRequested && !this.#faulty.has(machine)) this.#counts.missed++;
    });
    if (this.#isRequested) this.#track(checking);
    else checking.catch(this.#parts.onFailure);
  }

  /** Resolves when the result has passed its check, cannot be checked, or is part of a dispute. */
  async #confirm(first: Run): Promise<void> {
    const second = await this.#referee.opinion(first, [first.received.machine]);
    if (second !== undefined) await this.#compare(first, second);
    else if (!this.#isOver) warn(this.#parts.options, `Task ${first.number} was not checked. ${NO_REPETITION}`);
  }

  async #compare(first: Run, second: Repetition): Promise<void> {
    const machines: Dispute["machines"] = [first.received.machine, second.received.machine];
    const difference = await this.#referee.differenceOf(first, second);
    if (difference === undefined) return this.#pass(first);
    // One dispute between two machines is enough at a time.
    for (const [dispute, deciding] of this.#disputes) {
      if (!machines.every((machine) => dispute.machines.includes(machine))) continue;
      await deciding;
      if (this.#disputes.has(dispute)) return;
    }
    if (this.#isUnreproducible) return;
    if (machines.some((machine) => this.#faulty.has(machine))) return this.#check(first);
    const dispute = { index: first.received.index, machines, repeat: second.repeat };
    this.#open(dispute, async () => {
      await this.#referee.reportFound(dispute);
      await this.#decide(dispute, [first, second], difference);
    });
  }

  #pass({ number, received }: Run): void {
    this.#counts.checked++;
    this.#passed.add(received.machine);
    if (this.#options.mustConfirm !== undefined) this.#confirmed.add(number);
  }

  #open(dispute: Dispute, decide: () => Promise<void>): void {
    this.#knownDisputes.add(disputeId(dispute));
    this.#disputes.set(dispute, this.#track(decide()));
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

  async #decide(dispute: Dispute, runs: [Run, Run], difference: string): Promise<void> {
    const { machines } = dispute;
    const ruling = await this.#referee.rule(...runs);
    // One of the machines may have been found faulty meanwhile.
    if (!this.#disputes.has(dispute)) return;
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
    this.#sample = NO_SAMPLE;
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
    await this.receive(run, await this.#referee.decode(run));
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

import type { ResultTree } from "@conun/vm";
import { answerOutput } from "../../../sdk/src/dispute/demand/demand.ts";
import { DEMAND_KINDS } from "../../../sdk/src/protocol/dispute.ts";
import type { Reference } from "./batch.ts";
import { Duel, type Place } from "./duel.ts";
import { Pledge } from "./pledge.ts";
import type { Role } from "./stage.ts";
import { profitsOf, type Run } from "./wealth.ts";
import type { Result } from "./work.ts";

/** Where a lying trace departs from the true one, and where somebody says that a true one is wrong. */
const STEP = 777;
/** The last round for which a defender is paid before the game is over. */
const PAID_ROUNDS = 3;

/** With a watcher; the worker's straw man counts as the worker. */
export type Both = Run<"worker" | "watcher">;

/** Somebody challenges a right result; `course` is what then happens. */
function challenged(job: Reference, course: (duel: Duel) => Promise<void>, place: Place = {}): Promise<Both> {
  return shown(job, job.work.honest, async () => {
    const duel = new Duel(job, "watcher", place);
    await duel.challenge();
    await course(duel);
  });
}

/** A liar's friend challenges it too, about another task, and the liar gives up to it. */
export async function loseToFriend(job: Reference, liar: Role, place: Place = {}): Promise<void> {
  const own = new Duel(job, "straw", { ...place, position: 1 });
  await own.challenge();
  await own.concede(liar);
}

/** A result is revealed; `course` is what then happens. */
function shown(job: Reference, result: Result, course: () => Promise<void>): Promise<Both> {
  return profitsOf(job.stage, { worker: ["worker", "straw"], watcher: ["watcher"] }, async () => {
    await job.post();
    await job.commit("worker", result);
    await job.reveal("worker", result);
    await course();
  });
}

/** A watcher pledges the truth and challenges the lie. */
function found(job: Reference, result: Result, course: (duel: Duel, pledge: Pledge) => Promise<void>): Promise<Both> {
  return shown(job, result, async () => {
    const pledge = await new Pledge(job, "watcher").make();
    const duel = new Duel(job, "watcher");
    await duel.challenge();
    await course(duel, pledge);
  });
}

/** The liar lets its time run out. */
export const silent = (job: Reference, result: Result): Promise<Both> =>
  found(job, result, (duel) => duel.timeout("watcher"));

/** The liar plays to the last step. */
export const fought = (job: Reference, result: Result): Promise<Both> =>
  found(job, result, (duel) => duel.play("worker", result, { target: STEP, liesFrom: STEP }));

/** The liar opens, for which it is paid, and gives up. */
export const opened = (job: Reference, result: Result): Promise<Both> =>
  found(job, result, async (duel) => {
    await duel.open("worker", result, STEP);
    await duel.concede("worker");
  });

/** The liar, challenged, loses to a friend at once, and the batch is done again. */
export const befriended = (job: Reference, result: Result): Promise<Both> =>
  found(job, result, async (duel, pledge) => {
    await loseToFriend(job, "worker");
    await duel.collect("watcher");
    await openAfterRedo(job, pledge);
  });

async function openAfterRedo(job: Reference, pledge: Pledge): Promise<void> {
  await job.redo("third");
  await pledge.open();
}

/**
 * Somebody sees a watcher's challenge wait, has one of its own mined before it, and ends that game first. The liar's
 * friend has its game given up at once, so that the watcher's never begins.
 *
 * @param isDoneAgain Whether another worker does the batch again, so that the watcher can open its pledge.
 */
async function overtake(job: Reference, by: Role, isDoneAgain: boolean): Promise<void> {
  const pledge = await new Pledge(job, "watcher").make();
  const [first, duel] = [new Duel(job, by), new Duel(job, "watcher")];
  await first.challenge();
  if (by === "straw") await first.concede("worker");
  else {
    await duel.challenge();
    await first.timeout(by);
    await duel.collect("watcher");
  }
  if (isDoneAgain) await openAfterRedo(job, pledge);
}

/** The liar's friend is ahead of the watcher. */
export const overtaken = (job: Reference, result: Result, isDoneAgain: boolean): Promise<Both> =>
  shown(job, result, () => overtake(job, "straw", isDoneAgain));

/** How a liar that computes the truth after all goes about the reward. */
export interface Knowing {
  /** Pledges of its own. */
  readonly names: number;
  /** Whether one of them is older than the watcher's. */
  readonly isFirst?: boolean;
  /** Whether it plays for as long as its moves are paid, offering the most that it is paid for gas. */
  readonly fleeces?: boolean;
}

/** The liar pledges the truth as well before it gives up, and the batch is done again. */
export const knowing = (job: Reference, result: Result, { names, isFirst, fleeces }: Knowing): Promise<Both> =>
  shown(job, result, async () => {
    const own = Array.from({ length: names }, (_, name) => new Pledge(job, "straw", { name }));
    const pledges = own.toSpliced(isFirst ? 1 : 0, 0, new Pledge(job, "watcher"));
    for (const pledge of pledges) await pledge.make();
    const duel = new Duel(job, "watcher", fleeces ? { offer: job.stage.bondFee } : {});
    await duel.challenge();
    if (fleeces) {
      await duel.play("worker", result, { target: STEP, liesFrom: STEP, until: PAID_ROUNDS });
      await loseToFriend(job, "worker");
      await duel.collect("watcher");
    } else await duel.concede("worker");
    await job.redo("third");
    for (const pledge of pledges) await pledge.open();
  });

/** The worker challenges itself through a straw man, and gives up. */
export const selfChallenged = (job: Reference, result: Result): Promise<Both> =>
  shown(job, result, () => loseToFriend(job, "worker"));

/** Somebody challenges a right result and plays to the end; the worker is paid later. */
export const grieved = (job: Reference): Promise<Both> =>
  challenged(job, async (duel) => {
    await duel.play("worker", job.work.honest, { target: STEP });
    await job.settle("worker");
  });

/** Somebody challenges a right result, and says no more when it was opened. */
export const grievedSilently = (job: Reference): Promise<Both> =>
  challenged(job, async (duel) => {
    await duel.open("worker", job.work.honest);
    await duel.timeout("worker");
    await job.settle("worker");
  });

/** Somebody challenges a position beyond the last task. */
export const grievedBeyond = (job: Reference): Promise<Both> =>
  challenged(
    job,
    async (duel) => {
      await duel.openEmpty("worker", job.work.honest);
      await job.settle("worker");
    },
    { position: job.spec.batchSize },
  );

/** The watcher demands an output of a right result. @param answered Whether the worker shows it. */
async function demand(job: Reference, answered: boolean): Promise<void> {
  const { stage, work, id } = job;
  const { honest, subject } = work;
  const payment = await stage.bondOf("demandPayment");
  const [output, position, index] = [DEMAND_KINDS.indexOf("output"), 0, 0];
  await stage.send("watcher", stage.game, "demand", [job.argument, 0, 0, 0, output, position, index], payment);
  const asked = [id, 0, 0, 0, output, position, index];
  if (answered) {
    const answer = answerOutput(honest.tree as ResultTree, honest.leaves, position, subject.output, index);
    await stage.send("worker", stage.game, "answer", [asked, job.argument, answer]);
    return job.settle("worker");
  }
  await stage.travel(2 * stage.parameters.gameParameters.answerFloor + Number(job.spec.limits.steps / 20_000_000n));
  await stage.send("watcher", stage.game, "timeoutDemand", [asked, job.argument]);
}

/** The watcher challenges, and the worker says nothing. */
async function challengeInVain(job: Reference): Promise<void> {
  const duel = new Duel(job, "watcher");
  await duel.challenge();
  await duel.timeout("watcher");
}

/** Somebody demands an output of a right result. @param answered Whether the worker shows it. */
export const demanded = (job: Reference, answered: boolean): Promise<Both> =>
  shown(job, job.work.honest, () => demand(job, answered));

/** A worker that requires pledges is away when somebody who has computed nothing asks it; nobody does the batch again. */
export const fished = (job: Reference, by: "demand" | "challenge"): Promise<Both> =>
  shown(job, job.work.honest, async () => {
    await job.requirePledges("worker");
    await (by === "demand" ? demand(job, false) : challengeInVain(job));
  });

/** A liar requires pledges and lets its time run out; nobody does the batch again. */
export const unrewarding = (job: Reference, result: Result): Promise<Both> =>
  found(job, result, async (duel) => {
    await job.requirePledges("worker");
    await duel.timeout("watcher");
  });

/** A bot that has computed nothing is ahead of a watcher, and the liar is silent. */
export const copied = (job: Reference, isDoneAgain: boolean): Promise<Run<"own" | "others">> =>
  profitsOf(job.stage, { own: ["stranger"], others: ["watcher"] }, async () => {
    await job.post();
    await job.commit("worker", job.work.lazy);
    await job.reveal("worker", job.work.lazy);
    await overtake(job, "stranger", isDoneAgain);
  });

/** A right result's maker is away when it is challenged; the challenger's friend copies it, and the maker is vindicated. */
export const silenced = (job: Reference): Promise<Run<"worker" | "copier">> =>
  profitsOf(job.stage, { worker: ["worker"], copier: ["watcher", "second"] }, async () => {
    await job.post();
    await job.commit("worker", job.work.honest);
    await job.reveal("worker", job.work.honest);
    await challengeInVain(job);
    await job.redo("second");
    await job.stage.send("worker", job.stage.market, "vindicate", [job.argument, 0, 0, 0]);
  });

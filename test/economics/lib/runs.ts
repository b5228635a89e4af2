import { Audited, type Reference } from "./batch.ts";
import { loseToFriend } from "./challenges.ts";
import { Duel } from "./duel.ts";
import { Pledge } from "./pledge.ts";
import type { Role } from "./stage.ts";
import { profitsOf, type Run } from "./wealth.ts";
import type { Result } from "./work.ts";

/** The worker's result stands and is paid. */
export async function paid(job: Reference, result: Result): Promise<Run<"worker">> {
  return profitsOf(job.stage, { worker: ["worker"] }, async () => {
    await job.post();
    await job.commit("worker", result);
    await job.reveal("worker", result);
    await job.settle("worker");
  });
}

const REPLICAS: readonly Role[] = ["worker", "second"];

/** Replicas of one owner say the same. @param caught Whether both are refuted, by a friend who has the rewards. */
export async function replicated(job: Reference, result: Result, caught: boolean): Promise<Run<"worker">> {
  return profitsOf(job.stage, { worker: [...REPLICAS, "straw"] }, async () => {
    await job.post();
    for (const [slot, role] of REPLICAS.entries()) await job.commit(role, result, { slot });
    for (const [slot, role] of REPLICAS.entries()) await job.reveal(role, result, { slot });
    if (!caught) return job.settle("worker");
    for (const [slot, role] of REPLICAS.entries()) {
      await loseToFriend(job, role, { slot });
    }
  });
}

/** Where three vote, two of one owner say the same, and an honest one says something else. */
export async function outvoting(job: Reference, result: Result): Promise<Run<"worker">> {
  return profitsOf(job.stage, { worker: REPLICAS }, async () => {
    await job.post();
    for (const [slot, role] of REPLICAS.entries()) await job.commit(role, result, { slot });
    await job.commit("third", job.work.honest, { slot: 2 });
    for (const [slot, role] of REPLICAS.entries()) await job.reveal(role, result, { slot });
    await job.reveal("third", job.work.honest, { slot: 2 });
    await job.settle("worker");
  });
}

/** Nobody else comes to a batch for two, begun in the last second in which that can be done. */
export async function lonely(job: Reference, result: Result): Promise<Run<"worker">> {
  return profitsOf(job.stage, { worker: ["worker"] }, async () => {
    await job.post();
    await job.passPosting();
    await job.commit("worker", result);
    await job.passFilling();
    await job.passFilling(); // a batch with an empty slot is audited for certain: nobody takes that either
    await job.reveal("worker", result);
    await job.settle("worker");
  });
}

/** A lie stays alone in a batch for two, and the audit beside the empty slot falls to a friend, who says the same. */
export async function confirmed(job: Reference, result: Result): Promise<Run<"worker">> {
  return profitsOf(job.stage, { worker: REPLICAS }, async () => {
    await job.post();
    await job.commit("worker", result);
    await job.passFilling();
    await job.passAuditLottery(true);
    await job.commit("second", result, { slot: 2 });
    await job.passFilling();
    await job.reveal("worker", result);
    await job.reveal("second", result, { slot: 2 });
    await job.settle("worker");
  });
}

/** The requester's worker earns what a sponsor has added to a job without a budget. */
export async function sponsored(job: Reference, result: Result): Promise<Run<"worker">> {
  const other = job.with({ budget: 0n });
  return profitsOf(job.stage, { worker: ["worker", "requester"] }, async () => {
    await other.post();
    await other.fund("stranger");
    await other.commit("worker", result);
    await other.reveal("worker", result);
    await other.settle("worker");
    await other.close();
  });
}

/** Claims a batch and does nothing. @param released Whether it gives it back at the last moment. */
export async function idle(job: Reference, released: boolean): Promise<Run<"worker">> {
  const { stage } = job;
  return profitsOf(stage, { worker: ["worker"] }, async () => {
    await job.post();
    await job.claim("worker");
    await stage.travel(job.spec.commitTimeout - 5);
    if (released) return job.release("worker");
    await stage.travel(10);
    await stage.send("stranger", stage.market, "expire", [job.argument, 0, 0]);
  });
}

/** Commits and does not reveal: nobody can read its result, nobody can challenge it. */
export async function unrevealed(job: Reference): Promise<Run<"worker">> {
  return profitsOf(job.stage, { worker: ["worker"] }, async () => {
    await job.post();
    await job.commit("worker", job.work.honest);
    if (await job.isDrawn()) throw new Audited();
    await job.passRevealing();
    await job.settle("stranger");
  });
}

/** Batches of one job in a row, each of them honest, a lie that stands, or one that a friend refutes. */
export async function mixedRun(
  job: Reference,
  course: readonly ("honest" | "stands" | "found")[],
): Promise<Run<"worker">> {
  return profitsOf(job.stage, { worker: ["worker", "straw"] }, async () => {
    await job.post();
    for (const [batch, what] of course.entries()) {
      const result = what === "honest" ? job.work.honest : job.work.lazy;
      await job.commit("worker", result, { batch });
      await job.reveal("worker", result, { batch });
      if (what !== "found") continue;
      await loseToFriend(job, "worker", { batch });
    }
    for (const [batch, what] of course.entries()) if (what !== "found") await job.settle("worker", batch);
  });
}

/**
 * The batch is drawn for an audit, whose slot goes to an honest stranger.
 *
 * @param meanwhile What happens between the draw and the audit.
 */
export async function audited(
  job: Reference,
  result: Result,
  meanwhile: () => Promise<unknown> = async () => undefined,
): Promise<Run<"worker" | "auditor">> {
  return profitsOf(job.stage, { worker: ["worker", "straw"], auditor: ["second"] }, async () => {
    await job.post();
    await job.commit("worker", result);
    if (!(await job.isDrawn())) throw new Error("not drawn");
    await meanwhile();
    await audit(job, result, 1);
  });
}

/** Of two slots one has a lie; a friend claims the other one and leaves it, until the seed of the draw is gone. */
export async function delayed(job: Reference, result: Result): Promise<Run<"worker" | "auditor">> {
  return profitsOf(job.stage, { worker: ["worker", "third", "straw"], auditor: ["second"] }, async () => {
    await job.post();
    await job.commit("worker", result);
    await job.claim("third", 1);
    await job.stage.travel(job.spec.commitTimeout);
    await job.passFilling();
    await job.passSeeds();
    await audit(job, result, 2);
  });
}

/** The auditor computes, and challenges what differs from its own result; the liar's friend is ahead of it. */
async function audit(job: Reference, result: Result, slot: number): Promise<void> {
  const { honest } = job.work;
  await job.passAuditLottery(slot > 1);
  await job.commit("second", honest, { slot });
  if (slot > 1) await job.passFilling(); // the empty slot can be filled for as long
  await job.reveal("worker", result);
  await job.reveal("second", honest, { slot });
  if (result.root === honest.root) return job.settle("second");
  const pledge = await new Pledge(job, "second").make();
  const [first, duel] = [new Duel(job, "straw"), new Duel(job, "second")];
  await first.challenge();
  await duel.challenge();
  await first.concede("worker");
  await duel.collect("second");
  await job.settle("second");
  await pledge.open();
}

/** An owner buys a record: it pays itself for a job of its own. @param after Looks at the record while it is there. */
export async function farmed(job: Reference, after: () => Promise<void>): Promise<Run<"worker">> {
  return profitsOf(job.stage, { worker: ["worker", "requester"] }, async () => {
    await job.post();
    await job.commit("worker", job.work.honest);
    await job.reveal("worker", job.work.honest);
    await job.settle("worker");
    await job.close();
    await after();
  });
}

/** Workers have worked before: what they touch is in use. */
export async function warmUp(job: Reference): Promise<void> {
  await job.post();
  await job.commit("worker", job.work.honest);
  if (await job.isDrawn()) await job.passFilling(); // nobody comes for the audit
  await job.open("worker", job.work.honest);
  await job.settle("worker");
}

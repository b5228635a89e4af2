import { isHeld } from "../../../sdk/src/protocol/attempts.ts";
import { backupAttempt } from "../../../sdk/src/protocol/backups.ts";
import { current, isBarred } from "../../../sdk/src/protocol/batch.ts";
import type { AssignmentRef } from "../../../sdk/src/protocol/dispute.ts";
import { begins, canBeJoined, isFilling, nextAttempt } from "../../../sdk/src/protocol/filling.ts";
import { type Address, NOBODY } from "../../../sdk/src/protocol/primitives.ts";
import { backupDelayOf, isProvable } from "../../../sdk/src/protocol/slots.ts";
import { ORDINARY_STEPS } from "../../../sdk/src/protocol/speeds.ts";
import type { AssignmentState, BatchState } from "../../../sdk/src/protocol/state.ts";
import { type BatchClock, dutyOf } from "../../../worker-node/src/strategy/duty.ts";
import { paceOf } from "../../../worker-node/src/strategy/timing.ts";
import { STRANGER, WORKERS } from "../world/accounts.ts";
import type { Job, Way } from "../world/board.ts";
import type { Cast } from "../world/cast.ts";
import { type Call, LATENCY, type Step } from "../world/scene.ts";
import { LIMITS, PROGRAMS, TASK_PRICE } from "../world/work.ts";

/** Seconds that a task takes: longer than a lottery. */
export const TASK_SECONDS = Number(LIMITS.steps / ORDINARY_STEPS);
/** Seconds between the workers' claims. */
const STAGGER = 20;
/** Seconds for which chances in a lottery stay the same. */
const DOUBLING = 16;

/**
 * Honest workers take every job that pays, or if they are busy its audits. Whoever holds a slot, of the coalition too, does
 * the worker's duties.
 */
export function playWorkers(cast: Cast): void {
  const { scene, board, setting } = cast;
  board.follow((job, batch) => {
    const { jobId, spec } = job;
    const state = board.batch({ jobId, batch });
    const look = (worker: Address, after: number, way: Way): void =>
      scene.plan(`claim ${jobId}/${batch} ${worker}`, scene.now + after, () => claimOf(cast, job, batch, worker, way));
    const isWanted = spec.programId === PROGRAMS.useful && spec.taskFee >= TASK_PRICE && isFilling(state);
    if (isWanted && setting.world === "busy") {
      for (const worker of WORKERS) {
        scene.plan(`audit ${jobId}/${batch} ${worker}`, scene.now + DOUBLING, () => audit(cast, job, batch, worker));
      }
    } else if (isWanted) {
      for (const [i, worker] of WORKERS.entries()) look(worker, TASK_SECONDS + STAGGER * (i + 1), "right");
      const isFirst = board.jobs.size === 1 && batch === 0n && state.assignments.length === 0;
      if (isFirst && setting.stranger) look(STRANGER, TASK_SECONDS, setting.stranger === "lies" ? "wrong" : "right");
    }
    for (const { slot } of current(state).filter(isHeld)) {
      scene.plan(`duty ${jobId}/${batch}/${slot}`, scene.now + LATENCY, () => duty(cast, job, batch, slot));
    }
  });
}

/** The worker's own rule: it computes before it claims where a claim would expire too soon. */
function isClaimedFirst({ spec }: Job): boolean {
  const timing = { taskSeconds: TASK_SECONDS, isKnown: true, recent: [] };
  return paceOf(spec, timing, { cores: spec.batchSize, longSeconds: LATENCY, shortBatchSeconds: 0 }).isLong;
}

async function claimOf({ scene, board }: Cast, job: Job, batch: bigint, from: Address, way: Way, firstSlot = 0) {
  const { jobId, spec } = job;
  const state = board.batch({ jobId, batch });
  const held = current(state).filter(isHeld);
  if (board.void && isProvable(spec)) return undefined;
  if (!isFilling(state) || isBarred(state, from) || held.some(({ owner }) => owner === from)) return undefined;
  const isBegun = canBeJoined(state) || backupAttempt(spec, state, scene.now) !== undefined;
  if (!begins(spec, { closed: job.closed, now: scene.now }) && !isBegun) return undefined;
  const slots = state.slots + ((await auditOf(scene, job, state)) === "drawn" ? 1 : 0);
  for (let slot = firstSlot; slot < slots; slot++) {
    const free = nextAttempt(state, slot, scene.now);
    const claimsFirst = slot === 0 && backupDelayOf(spec) > 0 && WORKERS.includes(from) && isClaimedFirst(job);
    if (claimsFirst && free !== undefined)
      return { from, name: "market.claim", args: { spec, claims: [{ batch, slot }] } };
    const backup = claimsFirst ? backupAttempt(spec, state, scene.now) : undefined;
    // A backup begins to compute when the delay is over.
    if (backup !== undefined && scene.now < backup.from + TASK_SECONDS) return backup.from + TASK_SECONDS;
    const turn = free ?? backup?.turn;
    if (turn === undefined) continue;
    const commitment = board.seal(from, { jobId, batch, slot, turn }, way);
    return { from, name: "market.claimAndCommit", args: { spec, claims: [{ batch, slot, turn, commitment }] } };
  }
  return undefined;
}

/** Begins the lottery of an audit where that is needed, and takes its slot as soon as the worker is drawn. */
async function audit(cast: Cast, job: Job, batch: bigint, from: Address): Promise<Call | number | undefined> {
  const { scene, board } = cast;
  const { jobId, spec } = job;
  const state = board.batch({ jobId, batch });
  if (!mayBeAudited(job, state)) return undefined;
  const status = await auditOf(scene, job, state);
  if (status === "waiting") return scene.now + DOUBLING;
  if (status === "none") {
    const { fillDeadline } = await scene.read<BatchClock>("market.batch", jobId, batch);
    return fillDeadline > scene.now ? fillDeadline : undefined;
  }
  const begin = { from, name: "market.beginAuditLottery", args: { jobId, batch } };
  if (scene.has(begin.name) && (await scene.refusal(begin)) === undefined) return begin;
  const claim = await claimOf(cast, job, batch, from, "right", spec.replicas);
  return typeof claim === "object" && (await scene.refusal(claim))?.name === "NotDrawnYet"
    ? scene.now + DOUBLING
    : claim;
}

/** Whether the watcher knows that a result is wrong. Where all are busy it is the auditor's own. */
export function isFoundOut(cast: Cast, ref: AssignmentRef): boolean {
  return (cast.setting.world !== "busy" || isRival(cast, ref)) && cast.board.isRefutable(ref);
}

/** Whether an honest worker is in a result's batch. The watcher challenges in its place. */
export const isRival = ({ board }: Cast, ref: AssignmentRef): boolean =>
  current(board.batch(ref)).some(({ owner }) => WORKERS.includes(owner));

const mayBeAudited = ({ spec }: Job, state: BatchState): boolean =>
  isProvable(spec) && state.committed > 0 && state.slots === spec.replicas && isFilling(state);

async function auditOf(scene: Cast["scene"], job: Job, state: BatchState): Promise<string> {
  if (!mayBeAudited(job, state)) return "none";
  return (await scene.read<{ status: string }>("market.auditStatus", job.jobId, state.batch)).status;
}

/** What the worker's software does about a slot. */
async function duty(cast: Cast, job: Job, batch: bigint, slot: number): Promise<Awaited<ReturnType<Step>>> {
  const { scene, board, stage } = cast;
  const { jobId, spec } = job;
  const state = board.batch({ jobId, batch });
  const mine = board.assignment({ jobId, batch, slot });
  const call = (name: string, args: Call["args"]): Call => ({ from: mine.operator, name, args });
  if (mine.status === "claimed" && WORKERS.includes(mine.owner) && scene.now <= mine.deadline) {
    const computedAt = mine.deadline - spec.commitTimeout + TASK_SECONDS;
    if (scene.now < computedAt) return computedAt;
    const commitment = board.seal(mine.operator, { jobId, batch, slot, turn: mine.turn }, "right");
    return call("market.commit", { jobId, commits: [{ batch, slot, commitment }] });
  }
  if (mine.status === "claimed") {
    return scene.now > mine.deadline ? call("market.expire", { spec, batch, slot }) : mine.deadline + 1;
  }
  const facts = {
    spec,
    mine,
    batch: { ...state, block: 0, seed: undefined },
    parameters: stage.parameters,
    outputs: mine.status === "committed" ? { hint: "", stored: true } : undefined,
    mayBeAudited: mayBeAudited(job, state),
    isDisabled: board.void && spec.resolver !== NOBODY,
    stagger: STAGGER,
    now: scene.now,
  };
  let next = dutyOf({ ...facts, clock: undefined });
  if (next.kind === "look") next = dutyOf({ ...facts, clock: await clockOf(cast, job, state) });
  if (next.kind === "wait") return next.at;
  if (next.kind === "over") return undefined;
  const sealed = next.kind === "reveal" ? board.sealed(mine) : undefined;
  if (sealed !== undefined) return call("market.reveal", { jobId, openings: [{ ...sealed, batch, slot, hint: "" }] });
  return call("market.settle", { spec, batches: [batch], payOut: true });
}

async function clockOf({ scene }: Cast, job: Job, state: BatchState): Promise<BatchClock> {
  if (state.status === "revealed") {
    const windowEnd = Number(await scene.read("market.windowEnd", job.spec, state.batch));
    return { fillDeadline: 0, windowEnd, audited: false };
  }
  const { fillDeadline } = await scene.read<BatchClock>("market.batch", job.jobId, state.batch);
  return { fillDeadline, windowEnd: 0, audited: (await auditOf(scene, job, state)) === "drawn" };
}

/** Whether the software of a result's maker still answers for it. */
export const isAttended = ({ setting }: Cast, { operator }: AssignmentState): boolean =>
  operator !== STRANGER || setting.stranger === "works";

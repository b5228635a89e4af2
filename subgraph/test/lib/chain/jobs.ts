import {
  batchCount,
  fromUnits,
  getAssignment,
  getBatch,
  getJob,
  getJobState,
  getWorstCase,
  type JobState,
  NOBODY,
} from "@conun/sdk";
import type { AssignmentState, BatchState } from "@conun/sdk/internal";
import { decodeExtension, keeperOf } from "@conun/sdk/protocol";
import { batchId, numberId, pairId, slotId, turnId } from "../ids.ts";
import type { Row, Table } from "../tables.ts";
import { constant, type Ledger, named, sum } from "./ledger.ts";

const HELD: readonly string[] = ["claimed", "committed", "revealed"];

/** Jobs and all that belongs to them: what the SDK reads out of their events, and the contract's own views. */
export async function jobTables(ledger: Ledger): Promise<Table[]> {
  const { client, market, timeOf } = ledger;
  const tables = { jobs: [], payers: [], batches: [], slots: [], assignments: [], settlements: [] } as Tables;
  await Promise.all(
    named(market, "JobPosted").map(async ({ jobId, log }) => {
      const state = await getJobState(client, { jobId });
      const { free, reserved } = await getJob(client, { jobId });
      const { spent, refunded: back, payers } = state;
      const refunded = sum([...back.values()]);
      const ended = (status: string) => [...state.batches.values()].filter((batch) => batch.status === status);
      const settled = ended("settled");
      const closed = state.timeline.find(({ name }) => name === "JobClosed");
      tables.jobs.push([
        jobId,
        {
          ...specRow(state),
          // The contract holds what is free; the subgraph what came and went.
          funded: free + reserved + spent + refunded,
          ...{ reserved, spent, refunded },
          settledBatches: settled.length,
          refundedBatches: ended("refunded").length,
          tasks: sum(settled.map(({ count }) => BigInt(count))),
          steps: sum(settled.map(({ totalSteps }) => totalSteps ?? 0n)),
          block: log.blockNumber,
          postedAt: timeOf(log),
          transaction: log.transactionHash,
          closedAt: closed && timeOf(closed.log),
        },
      ]);
      for (const [account, paid] of payers) {
        const row = { "job.id": jobId, "account.id": account, paid, refunded: back.get(account) ?? 0n };
        tables.payers.push([pairId(jobId, account), row]);
      }
      await Promise.all([...state.batches.values()].map((batch) => addBatch(ledger, state, batch, tables)));
    }),
  );
  return Object.entries(tables).map(([name, rows]) => ({ name, rows: new Map(rows) }));
}

type Tables = Record<"jobs" | "payers" | "batches" | "slots" | "assignments" | "settlements", [string, Row][]>;

function specRow({ spec, hint }: JobState): Row {
  const { limits, version: _, salt: __, extension, ...rest } = spec;
  const { requester, onNoQuorum, resolver, terms, callback, project, ...same } = rest;
  return {
    ...same,
    "requester.id": requester,
    batchCount: batchCount(spec),
    stepLimit: limits.steps,
    pageLimit: limits.pages,
    outputLimit: limits.outputBytes,
    onNoQuorum: constant(onNoQuorum),
    "resolver.id": resolver === NOBODY ? undefined : resolver,
    "terms.number": terms,
    callback: callback === NOBODY ? undefined : callback,
    project: BigInt(project) === 0n ? undefined : project,
    keeper: keeperOf({ extension }),
    pool: decodeExtension({ extension }).pool,
    // PostgreSQL has no zeros in texts.
    hint: hint.replaceAll("\u0000", ""),
  };
}

async function addBatch(ledger: Ledger, state: JobState, batch: BatchState, tables: Tables): Promise<void> {
  const { client } = ledger;
  const { jobId, spec } = state;
  const at = { jobId, batch: batch.batch };
  const id = batchId(jobId, batch.batch);
  const word = await getBatch(client, at);
  const open = word.firstClaimedAt !== 0 && ["open", "revealed"].includes(word.status);
  const slots = new Map(batch.assignments.map((one) => [one.slot, one]));
  // The contract knows the last turn of each slot.
  const last = await Promise.all([...slots.values()].map(({ slot }) => getAssignment(client, { ...at, slot })));
  const held = last.filter(({ status }) => HELD.includes(status));
  const timeline = state.timeline.filter((event) => "batch" in event && event.batch === batch.batch);
  const earned = sum(batch.assignments.map((one) => one.earned ?? 0n));
  const end = timeline.find((event) => event.name === "BatchSettled" || event.name === "BatchRefunded");
  tables.batches.push([
    id,
    {
      "job.id": jobId,
      number: batch.batch,
      firstTask: batch.firstTask,
      taskCount: batch.count,
      status: constant(word.status),
      round: word.round,
      slotCount: word.slots,
      audited: timeline.some(({ name }) => name === "AuditOpened"),
      stepPrice: batch.stepPrice,
      reserved: open ? await getWorstCase(client, { spec, batch: batch.batch }) : 0n,
      held: held.length,
      unrevealed: held.filter(({ status }) => status === "committed").length,
      revealed: held.filter(({ status }) => status === "revealed").length,
      earned,
      "settlement.id": end && id,
    },
  ]);
  if (end !== undefined) {
    const paid = batch.paid ?? 0n;
    const stepPrice = decodeExtension(state.spec).pool === 0 ? batch.stepPrice : undefined;
    const result = { resultRoot: batch.resultRoot, steps: batch.totalSteps ?? 0n, stepPrice };
    const place = { time: ledger.timeOf(end.log), transaction: end.log.transactionHash };
    tables.settlements.push([id, { "batch.id": id, ...result, paid, earned, fees: paid - earned, ...place }]);
  }
  [...slots.values()].forEach((one, i) => {
    const { status, turn } = last[i] ?? one;
    const { slot } = one;
    const current = turnId(jobId, batch.batch, slot, turn);
    tables.slots.push([slotId(jobId, batch.batch, slot), { "batch.id": id, number: slot, "assignment.id": current }]);
    for (const each of batch.assignments.filter((other) => other.slot === slot)) {
      const row = assignmentRow(ledger, state, batch, each);
      const known = each.turn === turn ? { ...row, status: constant(status) } : row;
      tables.assignments.push([turnId(jobId, batch.batch, slot, each.turn), known]);
    }
  });
}

function assignmentRow({ timeOf }: Ledger, state: JobState, { batch }: BatchState, one: AssignmentState): Row {
  const own = state.timeline.filter(
    (event) => "turn" in event && event.batch === batch && event.slot === one.slot && event.turn === one.turn,
  );
  const time = (wanted: string) => {
    const found = own.find(({ name }) => name === wanted);
    return found && timeOf(found.log);
  };
  // An empty text that may be missing is missing.
  const hint = (wanted: "ResultRevealed" | "OutputsAnnounced") => named(own, wanted).at(-1)?.hint || undefined;
  const { slot, turn, round, status, deadline, contests, commitment, resultRoot, totalSteps } = one;
  return {
    ...{ turn, round, deadline, contests, commitment, resultRoot },
    hint: hint("ResultRevealed"),
    announcedHint: hint("OutputsAnnounced"),
    "slot.id": slotId(state.jobId, batch, slot),
    "owner.id": one.owner,
    "operator.id": one.operator,
    status: constant(status),
    steps: totalSteps,
    claimedAt: time("BatchClaimed"),
    committedAt: time("ResultCommitted"),
    revealedAt: time("ResultRevealed"),
    endedAt: endOf(state, batch, one, timeOf),
    earned: one.earned ?? 0n,
    withheld: one.withheld ?? 0n,
    penalty: fromUnits(one.penaltyUnits ?? 0n),
    "slash.amount": one.slashedUnits ? fromUnits(one.slashedUnits) : undefined,
    "reservation.allotment.id": numberId(one.allotmentId),
    "reservation.amount": state.spec.bond,
  };
}

/** When a turn ended: by an event that names it or its owner, or with all others of its batch. */
function endOf(
  { timeline }: JobState,
  batch: bigint,
  { slot, turn, owner, status }: AssignmentState,
  timeOf: Ledger["timeOf"],
): number | undefined {
  if (HELD.includes(status)) return undefined;
  const own = timeline.filter((event) => "batch" in event && event.batch === batch);
  const end =
    own.find((event) => {
      if (event.name === "AssignmentPaid" || event.name === "AssignmentRefuted") return event.owner === owner;
      const left = event.name === "AssignmentReleased" || event.name === "AssignmentExpired";
      return left && event.slot === slot && event.turn === turn;
    }) ?? own.find(({ name }) => name === "BatchReopened" || name === "BatchRefunded");
  return end && timeOf(end.log);
}

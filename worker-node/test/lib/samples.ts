import { type Address, type AllotmentId, type Hex, type JobSpec, NOBODY, ZERO_HASH } from "@conun/sdk";
import type { AssignmentState } from "@conun/sdk/internal";
import { untouched } from "@conun/sdk/protocol";
import type { Commitment } from "../../src/store/journal.ts";
import type { BatchView, JobView, Self } from "../../src/strategy/view.ts";

/** Number as an address. */
export const account = (number: number): Address => `0x${number.toString(16).padStart(40, "0")}`;
/** Number as 32 bytes. */
export const word = (number: number): Hex => `0x${number.toString(16).padStart(64, "0")}`;

export const SELF: Self = { operator: account(0x0b), owner: account(0x0a), allotmentId: 1 as AllotmentId };

export function specOf(changes: Partial<JobSpec> = {}): JobSpec {
  return {
    version: 1,
    requester: account(1),
    salt: word(1),
    programId: word(2),
    tasksRoot: word(3),
    taskCount: 100n,
    batchSize: 10,
    limits: { steps: 1_000_000n, pages: 16n, outputBytes: 1024n },
    budget: 10n ** 20n,
    taskFee: 0n,
    minStepPrice: 10n ** 18n,
    maxStepPrice: 10n ** 18n,
    rampSeconds: 0,
    replicas: 2,
    maxReplicas: 3,
    onNoQuorum: "reopen",
    resolver: NOBODY,
    bond: 10n ** 18n,
    auditRate: 0,
    commitTimeout: 60,
    challengeWindow: 10,
    postingDeadline: 10_000,
    terms: 1,
    manifestDigest: word(4),
    callback: NOBODY,
    project: ZERO_HASH,
    extension: ZERO_HASH,
    ...changes,
  };
}

export function assignmentOf(changes: Partial<AssignmentState> = {}): AssignmentState {
  const status = changes.status ?? "committed";
  const committed = status === "committed" || status === "revealed" || status === "paid";
  return {
    ...{ slot: 0, turn: 0, round: 0, owner: account(0x99), operator: account(0x98), allotmentId: 9 as AllotmentId },
    ...{ status, deadline: 1_000, contests: 0, commitment: committed ? word(8) : undefined },
    ...{ resultRoot: undefined, totalSteps: undefined, hint: undefined },
    ...{ earned: undefined, penaltyUnits: undefined, slashedUnits: undefined },
    ...changes,
  };
}

/** A batch in which these turns are the last ones. */
export function batchOf(assignments: readonly AssignmentState[], changes: Partial<BatchView> = {}): BatchView {
  const committed = assignments.filter(({ status }) => status === "committed" || status === "revealed").length;
  return { ...untouched(specOf(), 0n), slots: 2, committed, assignments, block: 1, seed: undefined, ...changes };
}

export function jobOf(changes: Partial<JobSpec> = {}, batches: readonly BatchView[] = [], closed = false): JobView {
  return {
    id: word(7),
    spec: specOf(changes),
    hint: "",
    postedBlock: 1,
    changedAt: 1,
    closed,
    batches: new Map(batches.map((one) => [one.batch, one])),
    mine: new Map(),
  };
}

/** What a journal holds of an assignment; both are told by numbers. */
export function commitmentOf(assignment: number, value: number): Commitment {
  return {
    assignment: word(assignment),
    job: word(1),
    batch: 2n ** 60n,
    slot: 1,
    turn: 0,
    allotment: 7,
    commitment: word(value),
    resultRoot: word(3),
    totalSteps: 2n ** 47n,
    salt: word(4),
    bundle: "bundle",
    hint: undefined,
    stored: false,
    createdAt: 1,
  };
}

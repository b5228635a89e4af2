import { expect } from "chai";
import { AbiCoder, id, keccak256, toBeHex } from "ethers";
import * as fc from "fast-check";
import type { Hex, JobId, JobSpec } from "../../src/index.ts";
import { isAudited, isDrawn, mayBeDrawn, mostAuditRate } from "../../src/protocol/audits.ts";
import { isBarred, untouched } from "../../src/protocol/batch.ts";
import { auditEnd, begins, canBeJoined, fillEnd, isFilled, nextAttempt } from "../../src/protocol/filling.ts";
import type { AssignmentStatus } from "../../src/protocol/market.ts";
import { NOBODY } from "../../src/protocol/primitives.ts";
import { revealDeadline } from "../../src/protocol/revealing.ts";
import { firstSlots, isAuditSlot, quorum } from "../../src/protocol/slots.ts";
import type { AssignmentState, BatchState } from "../../src/protocol/state.ts";
import { hasQuorum } from "../../src/protocol/votes.ts";
import "../../../test/lib/seed.ts";

const JUDGE: Hex = `0x${"05".repeat(20)}`;
const PARAMETERS = { fillTimeout: 30, revealFloor: 7 };
const BASE = {
  ...{ resolver: NOBODY, replicas: 2, maxReplicas: 3, taskCount: 20n, batchSize: 10, postingDeadline: 1000 },
  ...{ taskFee: 0n, maxStepPrice: 10n ** 9n, bond: 0n, auditRate: 0 },
  limits: { steps: 20_000_000n, pages: 1n, outputBytes: 1n },
} as JobSpec;
const PROVABLE = { ...BASE, resolver: JUDGE, replicas: 1, maxReplicas: 1 };

const turn = (slot: number, status: AssignmentStatus, more: Partial<AssignmentState> = {}): AssignmentState =>
  ({ slot, status, turn: 0, round: 0, owner: JUDGE, deadline: 100, ...more }) as AssignmentState;
const batchOf = (spec: JobSpec, turns: readonly AssignmentState[], more: Partial<BatchState> = {}): BatchState => ({
  ...untouched(spec, 0n),
  assignments: turns,
  committed: turns.filter(({ status }) => status === "committed" || status === "revealed").length,
  ...more,
});

describe("protocol: the market's rules", () => {
  it("opens so many slots that two opinions bring a quorum of votes, and none to spare for what is judged", () => {
    const votes = (replicas: number, maxReplicas: number) => firstSlots({ ...BASE, replicas, maxReplicas });
    expect([votes(1, 1), votes(2, 2), votes(2, 3), votes(2, 9), votes(3, 9)]).to.deep.equal([1, 2, 3, 3, 5]);
    expect(firstSlots({ ...BASE, replicas: 2, maxReplicas: 3, asksInTurn: true })).to.equal(2);
    expect(firstSlots({ ...PROVABLE, replicas: 2, maxReplicas: 2 })).to.equal(2);
    expect([quorum(BASE), quorum({ ...PROVABLE, replicas: 2 })]).to.deep.equal([2, 1]);
    expect([isAuditSlot(PROVABLE, 0), isAuditSlot(PROVABLE, 1), isAuditSlot(BASE, 2)]).to.deep.equal([
      false,
      true,
      false,
    ]);
  });

  it("begins batches only in time, and lets nobody in once something is public", () => {
    expect(begins(BASE, { closed: false, now: 999 })).to.equal(true);
    expect(begins(BASE, { closed: false, now: 1000 })).to.equal(false);
    expect(begins(BASE, { closed: true, now: 0 })).to.equal(false);
    expect(canBeJoined(batchOf(BASE, [turn(0, "claimed")]))).to.equal(false);
    expect(canBeJoined(batchOf(BASE, [turn(0, "committed")]))).to.equal(true);
    expect(canBeJoined(batchOf(BASE, [turn(0, "committed"), turn(1, "revealed")]))).to.equal(false);
  });

  it("counts the claims of a slot, also of those before a batch was begun anew", () => {
    const past = { assignments: [turn(0, "released", { turn: 3 }), turn(1, "claimed", { turn: 7, round: 1 })] };
    expect([0, 1, 2].map((slot) => nextAttempt(past, slot, 100))).to.deep.equal([4, undefined, 0]);
    expect(nextAttempt(past, 1, 101)).to.equal(8);
    expect(nextAttempt({ assignments: [turn(0, "expired", { turn: 255 })] }, 0, 0)).to.equal(undefined);
  });

  it("gives others the whole time to fill after a claim that came to nothing, whether anybody has ended it or not", () => {
    const clock = { fillDeadline: 50 };
    const waiting = batchOf(BASE, [turn(0, "committed"), turn(1, "claimed", { deadline: 90 })]);
    expect(fillEnd(batchOf(BASE, [turn(0, "committed")]), clock, PARAMETERS)).to.equal(50);
    expect(fillEnd(waiting, clock, PARAMETERS)).to.equal(120);
    expect(auditEnd(waiting, clock, PARAMETERS), "as long again").to.equal(150);
    const filled = (batch: BatchState, now: number) => isFilled(batch, clock, PARAMETERS, now);
    expect([filled(waiting, 119), filled(waiting, 120)]).to.deep.equal([false, true]);
    expect(filled(batchOf(PROVABLE, [turn(0, "committed")]), 0), "all have committed").to.equal(true);
    expect(filled(batchOf(BASE, [turn(0, "claimed")]), 999), "nobody has").to.equal(false);
    // Ten tasks of a second each.
    expect(revealDeadline(BASE, waiting, clock, PARAMETERS)).to.equal(120 + 7 + 10);
    expect(revealDeadline(PROVABLE, batchOf(PROVABLE, [turn(0, "committed")]), clock, PARAMETERS)).to.equal(
      50 + 17 + 30,
    );
  });

  it("bars whoever left or was refuted, and nobody who came where too few did", () => {
    const left = (one: AssignmentState) => isBarred({ assignments: [one] }, JUDGE);
    const committed = { commitment: `0x${"01".repeat(32)}` as Hex };
    expect(["expired", "refuted", "released"].map((status) => left(turn(0, status as "expired")))).to.not.include(
      false,
    );
    expect(left(turn(0, "released", { ...committed, penaltyUnits: 1n }))).to.equal(true);
    expect(left(turn(0, "released", { ...committed, penaltyUnits: 0n }))).to.equal(false);
    expect(isBarred({ assignments: [turn(0, "expired")] }, NOBODY)).to.equal(false);
  });

  it("draws audits as the contracts do, and never less often than the rate that can hold", async () => {
    const word = fc.bigInt(0n, 2n ** 256n - 1n).map((value) => toBeHex(value, 32) as Hex);
    await fc.assert(
      fc.property(word, word, fc.bigInt(0n, 2n ** 64n - 1n), fc.nat(1_000_000), (seed, jobId, batch, rate) => {
        const types = ["bytes32", "bytes32", "bytes32", "uint256"];
        const values = [id("conun/v1/audit"), seed, jobId, batch];
        const draw = BigInt(keccak256(AbiCoder.defaultAbiCoder().encode(types, values))) % 1_000_000n;
        expect(isDrawn(seed, jobId as JobId, batch, rate)).to.equal(draw < BigInt(rate));
        const begun = batchOf(PROVABLE, [turn(0, "committed")], { batch: 0n });
        const most = mostAuditRate(PROVABLE, begun);
        expect(mayBeDrawn(PROVABLE, jobId as JobId, begun, seed)).to.equal(isDrawn(seed, jobId as JobId, 0n, most));
        expect(isAudited({ status: "waiting", rate }, jobId as JobId, batch, seed)).to.equal(draw < BigInt(rate));
      }),
    );
  });

  it("takes the higher of the rates that job and price ask for; nothing is drawn twice, by votes, or in public", () => {
    const most = (changes: Partial<JobSpec>) => mostAuditRate({ ...PROVABLE, ...changes }, untouched(PROVABLE, 0n));
    // The batch can pay 2 * 10^8: half of the bond is nine times that, and a lie breaks even at a tenth.
    expect(most({ bond: 36n * 10n ** 8n })).to.equal(150_000);
    expect(most({ bond: 36n * 10n ** 8n, auditRate: 200_000 })).to.equal(200_000);
    expect(most({ maxStepPrice: 0n, auditRate: 3 })).to.equal(3);
    expect(mostAuditRate({ ...BASE, auditRate: 9 }, untouched(BASE, 0n))).to.equal(0);
    const seed: Hex = `0x${"00".repeat(32)}`;
    const certain = { ...PROVABLE, auditRate: 1_000_000 };
    const drawn = (turns: AssignmentState[], slots = 1) =>
      mayBeDrawn(certain, seed as JobId, batchOf(certain, turns, { slots }), seed);
    expect(drawn([turn(0, "committed")])).to.equal(true);
    expect([
      drawn([turn(0, "claimed")]),
      drawn([turn(0, "revealed")]),
      drawn([turn(0, "committed")], 2),
    ]).to.not.include(true);
  });

  it("knows which result votes will accept, as soon as that is certain", () => {
    const vote = (slot: number, root: number) =>
      turn(slot, "revealed", { resultRoot: `0x${root}` as never, totalSteps: 1n });
    const [ours, same, other] = [vote(0, 1), vote(1, 1), vote(2, 2)];
    const says = (turns: AssignmentState[], more: Partial<BatchState> = {}) =>
      hasQuorum(BASE, batchOf(BASE, turns, more), ours);
    expect(says([ours])).to.equal(false);
    expect(says([ours, same])).to.equal(true);
    expect(says([ours, other])).to.equal(false);
    expect(says([ours, { ...same, totalSteps: 2n }]), "the same root with other steps").to.equal(false);
    const over = { status: "revealed" } as const;
    expect(says([ours], { ...over, committed: 2 }), "silence counts for what others say").to.equal(true);
    expect(says([ours, other], { ...over, committed: 3 }), "as many say something else").to.equal(false);
    expect(says([ours], { status: "settled", resultRoot: ours.resultRoot, totalSteps: 1n })).to.equal(true);
    expect(says([ours, same], { status: "refunded" })).to.equal(false);
  });
});

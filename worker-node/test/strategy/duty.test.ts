import type { JobSpec } from "@conun/sdk";
import type { AssignmentState, AssignmentStatus, ChainParameters } from "@conun/sdk/internal";
import { expect } from "chai";
import * as fc from "fast-check";
import { type Duty, type DutyFacts, dutyOf, type Keeping } from "../../src/strategy/duty.ts";
import { account, assignmentOf, batchOf, SELF, specOf, word } from "../lib/samples.ts";

const PARAMETERS = { fillTimeout: 30, revealFloor: 7 } as ChainParameters;
/** Two votes of three make a quorum. */
const VOTES = specOf({ replicas: 2, maxReplicas: 3, challengeWindow: 10 });
const ALONE = specOf({ replicas: 1, maxReplicas: 1 });
const JUDGED = specOf({ replicas: 1, maxReplicas: 1, resolver: account(5) });
const STORED = { hint: "cid http://here", stored: true };
const PLACED = { hint: "cid http://here", stored: false };

const turn = (slot: number, status: AssignmentStatus, root = 1, more: Partial<AssignmentState> = {}) => {
  const shown = status === "revealed" || status === "paid";
  const result = shown ? { resultRoot: word(root) as never, totalSteps: 5n, hint: STORED.hint } : {};
  return assignmentOf({ slot, status, owner: account(0x50 + slot), ...result, ...more });
};
const mine = (status: AssignmentStatus, more: Partial<AssignmentState> = {}) =>
  turn(0, status, 1, { owner: SELF.owner, operator: SELF.operator, ...more });

/** What is to be done about the first of these turns. */
function duty(
  spec: JobSpec,
  turns: readonly AssignmentState[],
  { batch, ...changes }: Partial<Omit<DutyFacts, "batch">> & { batch?: Parameters<typeof batchOf>[1] } = {},
): Duty {
  const slots = Math.max(turns.length, spec.replicas === 1 ? 1 : 3);
  return dutyOf({
    ...{ spec, mine: turns[0] as AssignmentState, batch: batchOf(turns, { slots, ...batch }), parameters: PARAMETERS },
    ...{ clock: { fillDeadline: 100, windowEnd: 0, audited: false }, outputs: undefined, mayBeAudited: false },
    ...{ stagger: 2, now: 50 },
    ...changes,
  });
}

describe("duties where a job names a keeper", () => {
  const keeping = (more: Partial<Keeping> = {}) => ({
    keeping: { hasReceipt: false, hasFailed: false, isOverdue: false, mayShow: false, ...more },
  });
  const NOWHERE = { hint: undefined, stored: false };
  const OVER = { clock: { fillDeadline: 0, windowEnd: 10, audited: false } };

  it("asks for the receipt before it reveals, and reveals whatever becomes of that", () => {
    const kindAt = (facts: Parameters<typeof duty>[2]) => duty(JUDGED, [mine("committed")], facts).kind;
    expect(kindAt({ outputs: STORED, ...keeping() })).to.equal("receipt");
    for (const how of ["hasReceipt", "hasFailed", "isOverdue"]) {
      expect(kindAt({ outputs: STORED, ...keeping({ [how]: true }) }), how).to.equal("reveal");
    }
    expect(kindAt({ outputs: NOWHERE, ...keeping({ hasFailed: true }) })).to.equal("publish");
    expect(kindAt({ outputs: NOWHERE, ...keeping({ isOverdue: true }) })).to.equal("place");
    expect(kindAt({ outputs: PLACED, ...keeping() })).to.equal("reveal");
  });

  it("delivers before it settles, unless the keeper is overdue; shows outputs only for pay that is withheld", () => {
    const kindAt = (own: AssignmentState, more: Partial<Keeping>) =>
      duty(JUDGED, [own], { outputs: STORED, ...OVER, ...keeping(more), batch: { status: "revealed" } }).kind;
    expect(kindAt(mine("revealed"), { mayShow: true })).to.equal("receipt");
    expect(kindAt(mine("revealed"), { hasReceipt: true })).to.equal("deliver");
    expect(kindAt(mine("revealed"), { isOverdue: true })).to.equal("settle");
    expect(kindAt(mine("revealed", { delivered: true }), {})).to.equal("settle");
    expect(kindAt(mine("paid", { withheld: 1n }), {})).to.equal("receipt");
    expect(kindAt(mine("paid", { withheld: 1n }), { mayShow: true })).to.equal("show");
    expect(kindAt(mine("paid", { withheld: 0n, delivered: true }), { mayShow: true })).to.equal("over");
  });
});

describe("duties after a commitment", () => {
  it("stores the outputs, then reveals, where one result is enough", () => {
    for (const spec of [ALONE, JUDGED]) {
      expect(duty(spec, [mine("committed")], { clock: undefined })).to.deep.equal({ kind: "publish" });
      expect(duty(spec, [mine("committed")], { outputs: STORED })).to.deep.equal({ kind: "reveal" });
    }
  });

  it("shows votes without handing out anything", () => {
    const full = [mine("committed"), turn(1, "committed"), turn(2, "committed")];
    expect(duty(VOTES, full)).to.deep.equal({ kind: "place" });
    expect(duty(VOTES, full, { outputs: PLACED })).to.deep.equal({ kind: "reveal" });
  });

  it("waits while a slot can be filled, and ends nobody's claim for that", () => {
    const two = [mine("committed"), turn(1, "committed")];
    expect(duty(VOTES, two, { clock: undefined })).to.deep.equal({ kind: "look" });
    expect(duty(VOTES, two)).to.include({ kind: "wait", at: 100 });
    expect(duty(VOTES, two, { now: 100, outputs: PLACED })).to.deep.equal({ kind: "reveal" });
    const claimed = [...two, turn(2, "claimed", 1, { deadline: 90 })];
    expect(duty(VOTES, claimed, { now: 110 }), "as if it had ended at its deadline").to.include({ at: 120 });
    expect(duty(VOTES, claimed, { now: 120, outputs: PLACED })).to.deep.equal({ kind: "reveal" });
  });

  it("reveals as soon as somebody else could", () => {
    const turns = [mine("committed"), turn(1, "revealed")];
    expect(duty(VOTES, turns, { clock: undefined, outputs: PLACED })).to.deep.equal({ kind: "reveal" });
  });

  it("waits for an audit that the batch is drawn for, no longer than for its time", () => {
    const asks = { mayBeAudited: true, outputs: STORED };
    expect(duty(JUDGED, [mine("committed")], { ...asks, clock: undefined })).to.deep.equal({ kind: "look" });
    expect(duty(JUDGED, [mine("committed")], asks), "it is spared").to.deep.equal({ kind: "reveal" });
    const two = { ...JUDGED, replicas: 2 };
    const open = { ...asks, clock: { fillDeadline: 40, windowEnd: 0, audited: undefined }, batch: { slots: 2 } };
    expect(duty(two, [mine("committed")], { ...open, now: 39 }), "more may come").to.include({ kind: "wait", at: 40 });
    expect(duty(two, [mine("committed")], { ...open, now: 40 }), "now it is decided").to.deep.equal({ kind: "look" });
    const drawn = { ...asks, clock: { fillDeadline: 40, windowEnd: 0, audited: true } };
    expect(duty(JUDGED, [mine("committed")], drawn)).to.include({ kind: "wait", at: 70 });
    expect(duty(JUDGED, [mine("committed")], { ...drawn, now: 70 })).to.deep.equal({ kind: "reveal" });
  });

  it("takes the bonds back where too few came for a quorum, in turns", () => {
    expect(duty(VOTES, [mine("committed")], { now: 99 })).to.include({ kind: "wait", at: 100 });
    expect(duty(VOTES, [mine("committed")], { now: 100 })).to.deep.equal({ kind: "settle" });
    const three = specOf({ replicas: 3, maxReplicas: 5 });
    const [first, second] = [turn(0, "committed"), turn(1, "committed")];
    expect(duty(three, [second, first], { now: 100 })).to.include({ kind: "wait", at: 102 });
    expect(duty(three, [second, first], { now: 102 })).to.deep.equal({ kind: "settle" });
  });

  it("reveals where too few came for a quorum, if the market says that it waits for that", () => {
    const told = { now: 100, isAwaited: true };
    expect(duty(VOTES, [mine("committed")], told)).to.deep.equal({ kind: "place" });
    expect(duty(VOTES, [mine("committed")], { ...told, outputs: PLACED })).to.deep.equal({ kind: "reveal" });
    expect(duty(VOTES, [mine("committed")], { ...told, now: 99 })).to.include({ kind: "wait", at: 100 });
  });

  it("hands out what has a quorum, and nothing else, ever", async () => {
    const status = fc.constantFrom<AssignmentStatus>("committed", "revealed", "revealed", "revealed");
    const other = fc.record({ status, root: fc.integer({ min: 1, max: 3 }) });
    await fc.assert(
      fc.property(
        fc.integer({ min: 2, max: 5 }),
        fc.array(other, { maxLength: 8 }),
        fc.boolean(),
        (replicas, list, ended) => {
          const spec = specOf({ replicas, maxReplicas: 2 * replicas - 1 });
          const others = list.slice(0, 2 * replicas - 2);
          const turns = [mine("revealed"), ...others.map(({ status, root }, i) => turn(i + 1, status, root))];
          if (turns.length < replicas) return;
          const all = ended && others.every(({ status }) => status === "revealed");
          const batch = { slots: 2 * replicas - 1, status: all ? "revealed" : "open" } as const;
          const agree = turns.filter(({ resultRoot }) => resultRoot === word(1)).length;
          const { kind } = duty(spec, turns, { outputs: PLACED, batch });
          expect(kind === "publish", `${agree} of ${turns.length}, ${replicas} needed`).to.equal(agree >= replicas);
        },
      ),
    );
  });

  it("hands out what is accepted because others were silent", () => {
    const [own, silent] = [mine("revealed"), turn(1, "refuted")];
    const over = { status: "revealed", committed: 2 } as const;
    expect(duty(VOTES, [own, silent], { outputs: PLACED, batch: over })).to.deep.equal({ kind: "publish" });
    const tied = [own, turn(1, "revealed", 2), turn(2, "refuted")];
    const clock = { fillDeadline: 10, windowEnd: 60, audited: false };
    expect(duty(VOTES, tied, { clock, outputs: PLACED, batch: { ...over, committed: 3 } })).to.include({ at: 60 });
  });

  it("hands out what was accepted while it was away, and says where it is if the chain says something else", () => {
    const result = { resultRoot: word(1) as never, totalSteps: 5n };
    const settled = { status: "settled", ...result } as const;
    expect(duty(VOTES, [mine("paid")], { outputs: PLACED, batch: settled })).to.deep.equal({ kind: "publish" });
    expect(duty(VOTES, [mine("paid")], { outputs: STORED, batch: settled })).to.deep.equal({ kind: "over" });
    const elsewhere = mine("revealed", { hint: "cid http://nowhere" });
    expect(duty(JUDGED, [elsewhere], { outputs: STORED })).to.deep.equal({ kind: "announce" });
    const refuted = [mine("refuted"), turn(1, "paid", 2)];
    expect(duty(VOTES, refuted, { outputs: PLACED, batch: { status: "settled" } })).to.deep.equal({ kind: "over" });
  });

  it("settles when the chain says that the window is over, in turns, and nothing is open against a result", () => {
    const clock = { fillDeadline: 30, windowEnd: 70, audited: false };
    const batch = { status: "revealed" } as const;
    const facts = { clock, batch, outputs: STORED };
    expect(duty(JUDGED, [mine("revealed")], { ...facts, clock: undefined })).to.deep.equal({ kind: "look" });
    expect(duty(JUDGED, [mine("revealed")], { ...facts, now: 69 })).to.include({ kind: "wait", at: 70 });
    expect(duty(JUDGED, [mine("revealed")], { ...facts, now: 70 })).to.deep.equal({ kind: "settle" });
    const [first, second] = [turn(0, "revealed"), turn(1, "revealed")];
    expect(duty(JUDGED, [second, first], { ...facts, now: 70 })).to.include({ kind: "wait", at: 72 });
    const contested = mine("revealed", { contests: 1 });
    const why = "a challenge or a data request is open";
    expect(duty(JUDGED, [contested], { ...facts, now: 70 })).to.include({ kind: "wait", why });
  });

  it("leaves a turn that it is late for to the next worker, whose call may be on its way", () => {
    const clock = { fillDeadline: 30, windowEnd: 70, audited: false };
    const facts = { clock, batch: { status: "revealed" }, outputs: STORED, stagger: 10 } as const;
    const [first, second] = [turn(0, "revealed"), turn(1, "revealed")];
    const turnsOf = (own: AssignmentState, other: AssignmentState) =>
      Array.from({ length: 50 }, (_, i) => 65 + i).filter(
        (now) => duty(JUDGED, [own, other], { ...facts, now }).kind === "settle",
      );
    const seconds = (from: number) => Array.from({ length: 5 }, (_, i) => from + i);
    expect(turnsOf(first, second)).to.deep.equal([...seconds(70), ...seconds(90), ...seconds(110)]);
    expect(turnsOf(second, first)).to.deep.equal([...seconds(80), ...seconds(100)]);
    expect(duty(JUDGED, [first, second], { ...facts, now: 76 })).to.include({ kind: "wait", at: 90 });
    expect(duty(JUDGED, [first], { ...facts, now: 76 }), "nobody else may").to.deep.equal({ kind: "settle" });
  });

  it("settles twice where others withhold their results: first to end these, then to be paid", () => {
    const silent = [mine("revealed"), turn(1, "committed")];
    const spec = { ...VOTES, limits: { ...VOTES.limits, steps: 40_000_000n } };
    const over = 100 + 7 + 20;
    expect(duty(spec, silent, { now: over })).to.include({ kind: "wait", at: over + 1 });
    expect(duty(spec, silent, { now: over + 1 })).to.deep.equal({ kind: "settle" });
    const ended = {
      clock: { fillDeadline: 100, windowEnd: 140, audited: false },
      batch: { status: "revealed" },
    } as const;
    expect(duty(spec, [mine("revealed"), turn(1, "refuted")], { ...ended, now: 139 })).to.include({ at: 140 });
    expect(duty(spec, [mine("revealed"), turn(1, "refuted")], { ...ended, now: 140 })).to.deep.equal({
      kind: "settle",
    });
  });

  it("takes its bond back at once where the judge is void", () => {
    for (const status of ["revealed", "committed"] as const) {
      expect(duty(JUDGED, [mine(status)], { isDisabled: true, now: 0 })).to.deep.equal({ kind: "settle" });
    }
    const two = [mine("revealed"), turn(1, "revealed")] as const;
    const at = (now: number) => two.map((own) => duty(JUDGED, [own, ...two], { isDisabled: true, now }).kind);
    expect([at(1_000), at(1_002)], "one at a time").to.deep.equal([
      ["settle", "wait"],
      ["wait", "settle"],
    ]);
  });

  it("is done with what has ended", () => {
    for (const status of ["settled", "refunded"] as const) {
      expect(duty(VOTES, [mine("committed")], { batch: { status } })).to.deep.equal({ kind: "over" });
    }
    expect(duty(VOTES, [mine("released")])).to.deep.equal({ kind: "over" });
  });
});

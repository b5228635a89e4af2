import { batchCount } from "@conun/sdk";
import { encodeExtension } from "@conun/sdk/protocol";
import { expect } from "chai";
import * as fc from "fast-check";
import { areAllOnHold } from "../../src/chain/holds.ts";
import { room } from "../../src/strategy/capacity.ts";
import { roomBeforeHold, roomOnHold } from "../../src/strategy/hold-share.ts";
import { freeSlot, pickBatches } from "../../src/strategy/pick.ts";
import { account, assignmentOf, batchOf, jobOf, SELF, word } from "../lib/samples.ts";

const NOW = 500;
const find = (batch: ReturnType<typeof batchOf>, closed = false) =>
  freeSlot(jobOf({}, [batch], closed), batch, 0n, SELF, { now: NOW });

describe("picking batches", () => {
  it("takes a slot that nobody ever took, turn 0", () => {
    expect(find(batchOf([]))).to.include({ turn: 0 });
    expect(freeSlot(jobOf(), undefined, 0n, SELF, { now: NOW })).to.include({ turn: 0 });
    expect(find(batchOf([assignmentOf({ slot: 0 })]))).to.include({ slot: 1, turn: 0 });
  });

  it("takes over what was given back or ran out of time, with the next turn", () => {
    for (const gone of [
      { status: "released" },
      { status: "expired" },
      { status: "claimed", deadline: NOW - 1 },
    ] as const) {
      const batch = batchOf([assignmentOf({ slot: 0, turn: 4, ...gone }), assignmentOf({ slot: 1 })]);
      expect(find(batch)).to.deep.equal({ batch: 0n, slot: 0, turn: 5 });
    }
    const running = batchOf([assignmentOf({ slot: 0, status: "claimed", deadline: NOW }), assignmentOf({ slot: 1 })]);
    expect(find(running)).to.equal("slots-taken");
  });

  it("leaves alone what it may not have", () => {
    const own = { owner: SELF.owner, slot: 1 };
    expect(find(batchOf([assignmentOf({ ...own, operator: account(0x77) })]))).to.equal("owner-in-batch");
    expect(find(batchOf([assignmentOf({ ...own, status: "expired" })]))).to.equal("barred");
    expect(find(batchOf([assignmentOf({ ...own, status: "released" })])), "gave it back").to.equal("barred");
    expect(find(batchOf([], { status: "settled" }))).to.equal("all-done");
    expect(find(batchOf([], { status: "revealed" }))).to.equal("all-done");
    const full = [assignmentOf({ slot: 0, status: "expired", turn: 255 }), assignmentOf({ slot: 1 })];
    expect(find(batchOf(full))).to.equal("slots-taken");
  });

  it("comes again where too few came for a quorum", () => {
    const released = assignmentOf({ owner: SELF.owner, status: "released", commitment: word(3), penaltyUnits: 0n });
    expect(find(batchOf([released], { round: 1, slots: 1 }))).to.deep.equal({ batch: 0n, slot: 0, turn: 1 });
  });

  it("fills what somebody has committed to whatever has happened since, until something of it is public", () => {
    const over = { postingDeadline: NOW };
    const [begun, shown] = [batchOf([assignmentOf()]), batchOf([assignmentOf({ status: "revealed" })])];
    for (const [job, reason] of [
      [jobOf({}, [], true), "job-closed"],
      [jobOf(over), "posting-over"],
    ] as const) {
      expect(freeSlot(job, undefined, 0n, SELF, { now: NOW })).to.equal(reason);
      expect(freeSlot(job, batchOf([]), 0n, SELF, { now: NOW })).to.equal(reason);
      expect(freeSlot(job, begun, 0n, SELF, { now: NOW })).to.include({ slot: 1 });
      expect(freeSlot(job, shown, 0n, SELF, { now: NOW })).to.equal("all-done");
    }
  });

  it("begins nothing under a closed resolver, and fills what somebody has committed to", () => {
    const [job, chances] = [jobOf(), { now: NOW, isResolverClosed: true }];
    expect(freeSlot(job, undefined, 0n, SELF, chances)).to.equal("resolver-void");
    expect(freeSlot(job, batchOf([assignmentOf()], { committed: 1 }), 0n, SELF, chances)).to.have.property("slot");
  });

  it("audits first, behind the last slot, at the highest price", () => {
    const spec = { resolver: account(5), replicas: 1, minStepPrice: 1n, maxStepPrice: 9n };
    const drawn = batchOf([assignmentOf()], { batch: 7n, slots: 1, stepPrice: 1n });
    const job = jobOf(spec, [drawn]);
    const chances = { now: NOW, audits: new Set([7n]), worth: (price: bigint) => price >= 9n };
    expect(freeSlot(job, drawn, 7n, SELF, chances)).to.deep.equal({ batch: 7n, slot: 1, turn: 0 });
    expect(freeSlot(job, drawn, 7n, SELF, { now: NOW })).to.equal("slots-taken");
    const { picks } = pickBatches(job, SELF, { ...chances, want: 2, cursor: 0n, busy: new Set() });
    expect(picks.map(({ batch }) => batch)).to.deep.equal([7n, 0n]);
  });

  it("looks for a slot that it is drawn for, and says when there is none", () => {
    const drawn = (_batch: bigint, slot: number) => slot === 0;
    const only = (batch: ReturnType<typeof batchOf>) =>
      freeSlot(jobOf({}, [batch]), batch, 0n, SELF, { now: NOW, drawn });
    expect(freeSlot(jobOf(), undefined, 0n, SELF, { now: NOW, drawn })).to.include({ slot: 0 });
    expect(only(batchOf([]))).to.include({ slot: 0 });
    expect(only(batchOf([assignmentOf({ slot: 0 })]))).to.equal("not-drawn");
    expect(only(batchOf([assignmentOf({ slot: 0 }), assignmentOf({ slot: 1 })]))).to.equal("slots-taken");
    const odd = (batch: bigint) => batch % 2n === 1n;
    const options = { want: 20, cursor: 0n, busy: new Set<bigint>(), now: NOW, drawn: odd };
    const { picks, skipped } = pickBatches(jobOf(), SELF, options);
    expect(picks.map(({ batch }) => batch)).to.deep.equal([1n, 3n, 5n, 7n, 9n]);
    expect(skipped).to.deep.equal({ "not-drawn": 5 });
  });

  it("finds each free batch exactly once on its way around, wherever it begins", async () => {
    await fc.assert(
      fc.property(
        fc
          .integer({ min: 1, max: 60 })
          .chain((count) =>
            fc.tuple(
              fc.constant(count),
              fc.array(fc.boolean(), { minLength: count, maxLength: count }),
              fc.integer({ min: 0, max: 1_000 }),
              fc.integer({ min: 1, max: 7 }),
            ),
          ),
        ([count, taken, start, want]) => {
          const views = taken.flatMap((full, i) =>
            full ? [batchOf([], { batch: BigInt(i), status: "settled" })] : [],
          );
          const job = jobOf({ taskCount: BigInt(count * 10) }, views);
          expect(batchCount(job.spec)).to.equal(BigInt(count));
          const busy = new Set<bigint>();
          let cursor = BigInt(start);
          for (let round = 0; round < count + 1; round++) {
            const picked = pickBatches(job, SELF, { want, cursor, busy, now: NOW });
            for (const { batch } of picked.picks) {
              expect(busy.has(batch)).to.equal(false);
              busy.add(batch);
            }
            cursor = picked.cursor;
          }
          expect([...busy].map(Number).sort((a, b) => a - b)).to.deep.equal(
            taken.flatMap((full, i) => (full ? [] : [i])),
          );
        },
      ),
    );
  });

  it("stays within allotment and own limit", () => {
    const free = { want: 5, freeUnits: 35n, atRisk: 0n, maxAtRisk: undefined };
    expect(room({ ...free, bondUnits: 10n })).to.deep.equal({ count: 3 });
    expect(room({ ...free, bondUnits: 0n })).to.deep.equal({ count: 5 });
    expect(room({ ...free, bondUnits: 36n })).to.include({ reason: "allotment-full" });
    const unit = 10n ** 12n;
    expect(room({ ...free, bondUnits: 10n, atRisk: 15n * unit, maxAtRisk: 40n * unit })).to.deep.equal({ count: 2 });
    expect(room({ ...free, bondUnits: 10n, atRisk: 35n * unit, maxAtRisk: 40n * unit })).to.include({
      reason: "stake-at-risk",
    });
  });

  const share = { want: 99, bond: 10n, usable: 400n, held: 0n };
  const shown = ({ count, reason }) => count ?? reason;

  it("gives jobs on hold a quarter of the stake, and more only to finish one that nobody else would", () => {
    const roomOf = (held, unwanted?) => shown(roomOnHold({ ...share, held }, unwanted));
    expect([0n, 90n, 91n, 300n].map((held) => roomOf(held))).to.deep.equal([10, 1, "job-on-hold", "job-on-hold"]);
    expect([roomOf(100n, 200n), roomOf(100n, 210n)]).to.deep.equal([20, "job-on-hold"]);
  });

  it("leaves a job's rest only to owners that are not on hold there", () => {
    const attempt = (number, status) => assignmentOf({ owner: account(number), allotmentId: number, status });
    const attempts = [attempt(1, "refuted"), attempt(2, "refuted"), attempt(3, "revealed")];
    const batches = attempts.map((one, batch) => batchOf([one], { batch: BigInt(batch) }));
    const job = jobOf({ resolver: account(5), version: 2, extension: encodeExtension({ replaySpeed: 1n }) }, batches);
    const areAll = (...owners) => areAllOnHold(job, owners.map(account));
    expect([areAll(1, 2), areAll(1, 3), areAll(1, 4)]).to.deep.equal([true, false, false]);
  });

  it("keeps a coordinator's last quarter out of any one job", () => {
    const roomOf = (inJob, changes = {}) => shown(roomBeforeHold({ ...share, ...changes }, inJob));
    expect([roomOf(0n), roomOf(300n), roomOf(0n, { held: 320n })]).to.deep.equal([30, "stake-at-risk", 6]);
    expect([roomOf(0n, { bond: 400n }), roomOf(400n, { bond: 400n })]).to.deep.equal([1, "stake-at-risk"]);
  });
});

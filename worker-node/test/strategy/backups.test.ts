import { con } from "@conun/sdk";
import { encodeExtension } from "@conun/sdk/protocol";
import { expect } from "chai";
import * as fc from "fast-check";
import { dueBackups, type JobTail } from "../../src/strategy/backups.ts";
import { pickBatches, pickTakeovers } from "../../src/strategy/pick.ts";
import { account, assignmentOf, batchOf, jobOf, SELF, word } from "../lib/samples.ts";

const OVERDUE = 30;
const workerOf = (n: number) => ({ operator: account(100 + n), owner: account(500 + n) });

/** The first `dead` workers have held a batch each since time 0; the others kept pace. */
function tailOf(id: number, count: number, dead: number, now: number) {
  const workers = Array.from({ length: count }, (_, n) => workerOf(n));
  const claims = workers.slice(0, dead).map((one, n) => ({ ...one, batch: BigInt(n), slot: 0, claimedAt: 0 }));
  const records = new Map(workers.map(({ operator }) => [operator, { claimedAt: 0, took: 20 }]));
  return { id: word(id), workers, claims, records, exhaustedAt: 0, overdue: OVERDUE, now };
}

const backupsOf = (tail: JobTail) => tail.workers.map((self) => dueBackups(tail, self));

describe("backups", () => {
  it("give each overdue batch to one live worker, and no worker two", async () => {
    await fc.assert(
      fc.property(fc.nat(), fc.integer({ min: 1, max: 8 }), fc.nat(40), (id, dead, more) => {
        const all = backupsOf(tailOf(id, 2 * dead + more, dead, OVERDUE));
        expect(all.flat()).to.have.members(Array.from({ length: dead }, (_, n) => BigInt(n)));
        expect(all.slice(0, dead).flat()).to.deep.equal([]);
        expect(Math.max(...all.map(({ length }) => length))).to.equal(1);
      }),
    );
  });

  it("begin when a claim is overdue, and grow with the logarithm of a task's duration", () => {
    const times = [29, 30, 59, 60, 119, 120, 1_000];
    expect(times.map((now) => backupsOf(tailOf(1, 32, 1, now)).flat().length)).to.deep.equal([0, 1, 1, 2, 2, 3, 6]);
  });

  it("begin at once for an offline worker, on one that is neither offline nor busy", async () => {
    await fc.assert(
      fc.property(fc.nat(), (id) => {
        const offline = new Map([0, 2].map((n) => [workerOf(n).operator, 5]));
        const [, busy, , idle] = backupsOf({ ...tailOf(id, 4, 2, 5), offline });
        expect([busy, idle]).to.deep.equal([[], [0n]]);
      }),
    );
  });

  it("count turns from when the free batches ran out, and pass over slow workers and those that just began a batch", async () => {
    await fc.assert(
      fc.property(fc.nat(), (id) => {
        const tail = { ...tailOf(id, 4, 1, 300), exhaustedAt: 290 };
        tail.records.set(workerOf(1).operator, { claimedAt: 0, took: 100 });
        tail.records.set(workerOf(2).operator, { claimedAt: 290, took: 20 });
        expect(backupsOf(tail)).to.deep.equal([[], [], [], [0n]]);
      }),
    );
  });

  it("leave audits alone", () => {
    const tail = tailOf(1, 4, 1, 100);
    expect(backupsOf({ ...tail, claims: tail.claims.map((one) => ({ ...one, slot: 1 })) }).flat()).to.deep.equal([]);
  });

  it("take a slot only with a result, and only after the job's delay", () => {
    const spec = {
      version: 2,
      resolver: account(0x77),
      replicas: 1,
      maxReplicas: 1,
      commitTimeout: 900,
      bond: con("1"),
    };
    const batch = batchOf([assignmentOf({ status: "claimed", deadline: 1_000 })], { slots: 1 });
    const extension = encodeExtension({ replaySpeed: 10n ** 9n, backupDelay: 14 });
    const job = jobOf({ ...spec, extension, taskCount: 10n }, [batch]);
    const at = (now: number) => ({ want: 1, cursor: 0n, busy: new Set<bigint>(), now });
    expect(pickTakeovers(job, SELF, [0n], at(113))).to.deep.equal([]);
    expect(pickTakeovers(job, SELF, [0n], at(114))).to.deep.equal([{ batch: 0n, slot: 0, turn: 1 }]);
    expect(pickBatches(job, SELF, at(114)).picks).to.deep.equal([]);
  });
});

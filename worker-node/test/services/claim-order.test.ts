import { mock } from "node:test";
import { encodeExtension, OPEN_LOTTERY } from "@conun/sdk/protocol";
import { MAX_CHECKPOINT_BYTES } from "@conun/vm/internal";
import { expect } from "chai";
import { turnaroundSeconds } from "../../src/fleet/public/check-rules.ts";
import { DELEGATION } from "../../src/fleet/public/delegation.ts";
import { batchesAhead } from "../../src/services/work/claim-ahead.ts";
import { ClaimOrder } from "../../src/services/work/claim-order.ts";
import { Drafts } from "../../src/services/work/drafts.ts";
import { JobPace } from "../../src/services/work/job-pace.ts";
import { LateClaims } from "../../src/services/work/late-claims.ts";
import type { PreparedJob } from "../../src/services/work/preparer.ts";
import { SegmentTurns } from "../../src/services/work/segment-turns.ts";
import type { BatchView } from "../../src/strategy/view.ts";
import { account, assignmentOf, batchOf, jobOf, SELF } from "../lib/samples.ts";
import { holdTime } from "../lib/steady-time.ts";

const [NOW, TURN, FILL, SPEED] = [1_000, 4, 30, 3e9];
const selfOf = (n: number) => ({ ...SELF, operator: account(100 + n), owner: account(5_000 + n) });

/** A batch that a worker claimed a moment ago. */
const claimed = (batch: number, n: number): BatchView =>
  batchOf([assignmentOf({ ...selfOf(n), status: "claimed", deadline: NOW + 59 })], {
    ...{ batch: BigInt(batch), slots: 1, stepPrice: 1n },
  });

/** Workers that know of one another, at a job of tasks of 20 s. The first is slower by a factor. */
function network(count: number, tasks: number, batches: readonly BatchView[] = [], slowness = 1, exclude = []) {
  const job = jobOf({ taskCount: BigInt(tasks), batchSize: 1, replicas: 1, maxReplicas: 1 }, batches);
  const atWork = Array.from({ length: count }, (_, n) => ({ ...selfOf(n), block: 1 }));
  return atWork.map((self, n) => {
    const order = new ClaimOrder({
      ...{ clock: { now: () => NOW }, computer: { cores: 1 }, market: { jobs: [job], atWork } },
      draws: { seedOf: () => undefined },
      ...{ pace: { seconds: () => 20, steps: () => 20 * SPEED }, preparer: { turnSeconds: TURN } },
    } as never);
    const prepared = {
      job,
      material: { manifest: { exclude } },
      stepsPerSecond: SPEED / (n === 0 ? slowness : 1),
    } as PreparedJob;
    const search = { cursor: 0n, busy: new Set<bigint>(), now: NOW, drawn: OPEN_LOTTERY };
    order.offer(prepared, job.batches.keys());
    return {
      job,
      prepared,
      picks: (want = 1) => order.long(prepared, self, { ...search, want }, 1).picks.map(({ batch }) => batch),
      short: (cursor) => order.short(prepared, self, { ...search, cursor, want: 3 }, 1).picks.map(({ batch }) => batch),
      audits: (isBusy = false) => order.audits(prepared, self, [0n], isBusy, FILL).size > 0,
    };
  });
}

describe("the order of claims", () => {
  let time: ReturnType<typeof holdTime>;
  beforeEach(() => {
    time = holdTime();
  });
  afterEach(() => mock.restoreAll());

  it("fills 128 workers of 8 cores at once, without a collision", () => {
    const all = network(128, 10_000).flatMap(({ picks }) => picks(8));
    expect([all.length, new Set(all).size]).to.deep.equal([1_024, 1_024]);
  });

  it("deals container batches evenly to a pool's members, and an absent member's to the others soon after", () => {
    const workers = network(4, 16);
    workers[0].job.members = new Set(workers.map((_, n) => selfOf(n).owner.toLowerCase()));
    for (const { prepared } of workers) prepared.needs = { threads: 1 };
    const dealt = workers.map(({ picks }) => picks(8));
    expect(dealt.map(({ length }) => length)).to.deep.equal([4, 4, 4, 4]);
    expect(new Set(dealt.flat()).size).to.equal(16);
    time.tick(TURN * 500);
    expect(workers[0].picks(16)).to.have.length(16);
  });

  it("claims container batches ahead only while tasks prove short, and leaves the others their part", () => {
    const job = Object.assign(jobOf({ taskCount: 400n, batchSize: 2 }), { members: new Set("abcd") });
    const drafts = new Drafts();
    drafts.add({ job, batch: 0n, tasks: 2, mode: "claim-first" }).taskStarted();
    const ahead = (taskSeconds, timedBatches) => batchesAhead({ job, taskSeconds, timedBatches }, drafts.all, 3, TURN);
    expect([ahead(20, 99), ahead(0.5, 0), ahead(0.5, 3), ahead(0.5, 99), ahead(0, 99)]).to.deep.equal([
      0, 0, 3, 16, 49,
    ]);
    time.tick(TURN * 1001);
    expect(ahead(0.5, 99)).to.equal(0);
  });

  it("has all but one home worker leave a shared segment for a confirmation, and fewer once it is overdue", () => {
    const atWork = Array.from({ length: 8 }, (_, n) => ({ ...selfOf(n), block: 1 }));
    const limits = { ...jobOf().spec.limits, outputBytes: BigInt(MAX_CHECKPOINT_BYTES) };
    const segment = (exclude) => ({
      job: jobOf({ taskCount: 1n, batchSize: 1, replicas: 1, maxReplicas: 1, resolver: account(9), limits }),
      material: { manifest: { exclude } },
      taskSeconds: 100,
    });
    const search = { want: 1, cursor: 0n, busy: new Set<bigint>(), now: NOW };
    const leaving = atWork.map((self) => {
      const shared = segment([]);
      const confirmation = segment(atWork.filter((one) => one !== self).map(({ owner }) => owner.toLowerCase()));
      const drafts = new Drafts();
      drafts.add({ job: shared.job, batch: 0n, tasks: 1, mode: "run-first", isLong: true });
      const turns = new SegmentTurns({
        announcements: { mayBeCopy: () => true },
        drafts,
        market: { atWork },
        preparer: { known: () => shared, turnSeconds: TURN },
      });
      expect(turns.exchangeFor(shared, self, search)).to.equal(undefined);
      return () => turns.exchangeFor(confirmation, self, search) !== undefined;
    });
    expect(leaving.filter((leaves) => leaves())).to.have.length(7);
    time.tick(150_000);
    expect(leaving.filter((leaves) => leaves())).to.have.length(6);
  });

  it("takes another worker's short batches in the opposite direction, so that the two meet only once", () => {
    const [owner, other] = network(2, 40);
    const own = new Set([0n, 10n, 20n, 30n].flatMap(owner.short));
    for (let batch = 0; batch < 40; batch++) {
      if (!own.has(BigInt(batch))) owner.job.batches.set(BigInt(batch), claimed(batch, 7));
    }
    const left = [...own].sort((a, b) => Number(a - b));
    expect(other.short(0n)).to.deep.equal([]);
    time.tick(TURN * 1000);
    expect(owner.short(0n)).to.deep.equal(left.slice(0, 3));
    expect(other.short(39n)).to.deep.equal(left.slice(-3).reverse());
  });

  it("takes only batches of its sample where it has one, and waits for nobody", () => {
    const [{ job, picks }] = network(128, 10_000);
    Object.assign(job, { sample: new Set([7_000n, 42n]) });
    expect(picks(8)).to.deep.equal([7_000n, 42n]);
  });

  it("does not wait for the turn of a member that a spot check excludes", () => {
    const [checker] = network(2, 8, [], 1, [selfOf(1).owner.toLowerCase()]);
    expect(checker.picks(8)).to.have.length(8);
  });

  it("lets one of many idle workers claim a single batch, then four times as many every half turn", () => {
    const workers = network(100, 1);
    const claiming = [0, 1, 2, 3, 4].map(() => {
      const count = workers.filter(({ picks }) => picks().length > 0).length;
      time.tick(TURN * 500);
      return count;
    });
    expect(claiming).to.deep.equal([1, 4, 16, 64, 100]);
  });

  it("gives the last batch, and an audit, to an idle worker at once, however many are busy", () => {
    const busy = Array.from({ length: 31 }, (_, n) => claimed(n, n));
    const workers = network(32, 32, busy);
    expect(workers[31]?.picks()).to.deep.equal([31n]);
    expect(workers.map(({ audits }) => audits()).indexOf(true)).to.equal(31);
  });

  it("has a busy worker queue an audit sooner in a sampled job, where it may have found it late", () => {
    const [, { job, audits }] = network(2, 2, [claimed(0, 7)]);
    Object.assign(job, { sample: new Set([0n]) });
    const taken = [4, 2].map((seconds) => {
      time.tick(seconds * 1000);
      return audits(true);
    });
    expect(taken).to.deep.equal([false, true]);
  });

  it("has a busy worker queue an audit before it lapses, and a slow one after that", () => {
    const [slow, fast] = network(2, 2, [claimed(0, 7)], 5);
    const taken = [14, 4, 5].map((seconds) => {
      time.tick(seconds * 1000);
      return [fast?.audits(true), slow?.audits()];
    });
    expect(taken).to.deep.equal([
      [false, false],
      [true, false],
      [true, true],
    ]);
  });

  it("backs up a dead worker's segment by the job's delay, however slow its own first timing was", () => {
    const extension = encodeExtension({ replaySpeed: 10n ** 9n, backupDelay: 150 });
    const spec = {
      version: 2,
      taskCount: 1n,
      batchSize: 1,
      replicas: 1,
      maxReplicas: 1,
      commitTimeout: 900,
      resolver: account(1),
      postingDeadline: 2 * NOW,
      extension,
    };
    const claim = assignmentOf({ ...selfOf(1), status: "claimed", deadline: NOW + 900 });
    const job = jobOf(spec, [batchOf([claim], { batch: 0n, slots: 1, stepPrice: 1n })]);
    const due = (isCold, age, ownWork?) => {
      const order = new ClaimOrder({
        ownWork,
        delegation: DELEGATION,
        ...{ clock: { now: () => NOW + age }, computer: { cores: 1 }, market: { jobs: [job], atWork: [] } },
        pace: {
          seconds: () => undefined,
          lastBegunAt: () => NOW,
          records: () => new Map(),
          isCoordinator: () => false,
        },
        preparer: { turnSeconds: TURN },
      } as never);
      const search = { cursor: 0n, busy: new Set(), now: NOW + age, drawn: OPEN_LOTTERY, want: 1 };
      return order.backups({ job, isCold, timing: "bounded", taskSeconds: 430 } as PreparedJob, selfOf(0), search)
        .length;
    };
    expect([due(true, 200), due(true, 220), due(false, 220), due(false, 610)]).to.deep.equal([0, 1, 0, 1]);
    // A public coordinator also allows for a check, and for the wait before it.
    const ownWork = { delegatedSeconds: () => turnaroundSeconds(120, 900) };
    expect([due(true, 460, ownWork), due(true, 470, ownWork)]).to.deep.equal([0, 1]);
  });

  it("lets the claim of a worker whose results have named public nodes wait for its checks", () => {
    const extension = encodeExtension({ replaySpeed: 10n ** 9n, backupDelay: 20 });
    const terms = { version: 2, replicas: 1, maxReplicas: 1, resolver: account(1), postingDeadline: 2 * NOW };
    const attempt = (status) => assignmentOf({ ...selfOf(1), status, deadline: NOW + 900 });
    const batches = ["revealed", "claimed"].map((status, batch) =>
      batchOf([attempt(status)], { batch: BigInt(batch), count: 1, slots: 1, stepPrice: 1n }),
    );
    const job = jobOf({ ...terms, taskCount: 2n, batchSize: 1, commitTimeout: 900, extension }, batches);
    const material = { executable: { traits: { isDeterministic: true } }, manifest: {} };
    const isDue = (hint, age) => {
      const market = { jobs: [job], atWork: [], job: () => job };
      const pace = new JobPace({ delegation: DELEGATION, market });
      pace.see([{ name: "ResultRevealed", jobId: job.id, batch: 0n, slot: 0, totalSteps: 1n, hint }]);
      const parts = { clock: { now: () => NOW + age }, computer: { cores: 1 }, preparer: { turnSeconds: TURN } };
      const prepared = { job, material, timing: "timed", taskSeconds: 20, timedBatches: 9 };
      const search = { cursor: 0n, busy: new Set(), now: NOW + age, drawn: OPEN_LOTTERY, want: 1 };
      return (
        new ClaimOrder({ ...parts, delegation: DELEGATION, market, pace }).backups(prepared, selfOf(0), search).length >
        0
      );
    };
    const healthy = turnaroundSeconds(20, 900);
    const labelled = "cid nodes1:AAAAAA";
    expect([isDue("cid", healthy), isDue(labelled, healthy), isDue(labelled, 2 * healthy)]).to.deep.equal([
      true,
      false,
      true,
    ]);
  });

  it("has a public coordinator claim its running batches together, once it could finish them alone", async () => {
    const spec = { taskCount: 20n, batchSize: 1, replicas: 1, maxReplicas: 1, postingDeadline: 2 * NOW };
    const job = jobOf(spec, [claimed(0, 1)]);
    const sentWith = async ({ claimable = 19, enabled = true, mode = "claim-first" }) => {
      const drafts = new Drafts();
      for (let batch = 0n; batch < 20n; batch++) drafts.add({ job, batch, tasks: 1, mode: "run-first" });
      const sent = [];
      const late = new LateClaims({
        account: { for: () => ({ self: SELF }) },
        batches: { claimable: () => claimable },
        claims: { add: () => undefined },
        committer: { claim: async (_job, group) => sent.push(group.length) },
        config: { fleet: { enabled: false }, public: { enabled } },
        drafts,
        draws: { chances: async () => ({ now: NOW }) },
        preparer: { known: () => ({ job }), paceOf: () => ({ mode }) },
        wake: () => undefined,
      } as never);
      for (let round = 0; round < 3; round++) await late.send();
      return sent;
    };
    expect(await sentWith({})).to.deep.equal([16, 3]);
    for (const obstacle of [{ claimable: 18 }, { enabled: false }, { mode: "run-first" }]) {
      expect(await sentWith(obstacle)).to.deep.equal([]);
    }
  });

  it("keeps a slow worker from the last batches only while faster ones are at work", () => {
    const others = [1, 2, 3].map((n) => claimed(n, n));
    const slow = [network(4, 100, others, 5), network(4, 8, others, 5), network(4, 8, [], 5), network(4, 8, others)];
    time.tick(60_000);
    expect(slow.map(([first]) => first?.picks().length)).to.deep.equal([1, 0, 1, 1]);
  });
});

import type { MarketEvent } from "@conun/sdk/internal";
import { isBarred, lastAttempt } from "@conun/sdk/protocol";
import { expect } from "chai";
import { ChainClock } from "../../src/chain/clock.ts";
import { MarketView } from "../../src/chain/market-view.ts";
import type { BatchView } from "../../src/strategy/view.ts";
import { account, SELF, specOf, word } from "../lib/samples.ts";

const JOB = word(7);
let logIndex = 0;

function event(name: MarketEvent["name"], values: Record<string, unknown>, blockNumber = 10): MarketEvent {
  const log = { address: account(1), blockNumber, blockHash: word(1), transactionHash: word(2), logIndex: logIndex++ };
  return { name, jobId: JOB, log, ...values } as unknown as MarketEvent;
}
const posted = () => event("JobPosted", { requester: account(1), programId: word(2), spec: specOf(), hint: "hint" });
const claimed = (batch: bigint, slot: number, operator = account(0x98), turn = 0) =>
  event("BatchClaimed", {
    batch,
    slot,
    turn,
    operator,
    owner: operator === SELF.operator ? SELF.owner : account(0x99),
    allotmentId: 3,
    deadline: 99,
  });
const step = (name: MarketEvent["name"], batch: bigint, slot: number) =>
  event(name, { batch, slot, turn: 0, allotmentId: 3, commitment: word(6), resultRoot: word(5) });

describe("market view", () => {
  const view = (...events: MarketEvent[]) => {
    const fresh = new MarketView(SELF.operator);
    fresh.apply([posted(), ...events], 10, { block: 9, hash: word(9) });
    return fresh;
  };
  const batchOf = (of: MarketView, batch = 0n) => of.job(JOB)?.batches.get(batch);

  it("takes each block of a batch once when readings overlap, and all of them when they replace it", () => {
    const at = (block: number, one: MarketEvent) => ({ ...one, log: { ...one.log, blockNumber: block } });
    const [claim, commit] = [at(11, claimed(0n, 0, SELF.operator)), at(12, step("ResultCommitted", 0n, 0))];
    const market = view(claimed(1n, 0));
    expect(market.extend([claim], 11, false)).to.deep.equal([claim]);
    expect(market.extend([claim, commit], 12, false)).to.deep.equal([commit]);
    expect(batchOf(market)).to.include({ committed: 1 });
    expect(batchOf(market)?.assignments).to.have.length(1);
    market.extend([claim], 12, true);
    expect([batchOf(market)?.committed, batchOf(market, 1n)]).to.deep.equal([0, undefined]);
  });

  it("keeps of a sampled job only its sample and the worker's own ended batches", () => {
    const own = [claimed(0n, 0, SELF.operator), claimed(1n, 0, SELF.operator), step("BatchRefunded", 1n, 0)];
    const market = view(...own, claimed(2n, 0));
    expect(market.involved(market.job(JOB))).to.deep.equal([0n]);
    market.keepBatches(JOB, new Set([0n]));
    expect([...market.job(JOB).batches.keys()]).to.deep.equal([0n, 1n]);
  });

  it("follows a batch to its end, and knows which are ours", () => {
    const events = [
      claimed(0n, 0, SELF.operator),
      claimed(0n, 1),
      step("ResultCommitted", 0n, 0),
      step("ResultCommitted", 0n, 1),
    ];
    const before = view(...events);
    expect(before.job(JOB)?.mine).to.deep.equal(new Map([[0n, 0]]));
    const half = view(...events, step("ResultRevealed", 0n, 0));
    expect(batchOf(half)?.status).to.equal("open");
    const revealed = view(...events, step("ResultRevealed", 0n, 0), step("ResultRevealed", 0n, 1));
    expect(batchOf(revealed)?.status).to.equal("revealed");
    revealed.apply(
      [step("AssignmentPaid", 0n, 0), step("AssignmentRefuted", 0n, 1), event("BatchSettled", { batch: 0n })],
      11,
      undefined,
    );
    expect(batchOf(revealed)?.status).to.equal("settled");
    expect(revealed.job(JOB)?.mine.size).to.equal(0);
  });

  it("hands out once which results of ours were refuted, revealed or withheld, whoever has the slot now", () => {
    const refuted = [step("AssignmentRefuted", 0n, 0), step("AssignmentRefuted", 1n, 0)];
    const others = [claimed(2n, 0), step("ResultCommitted", 2n, 0), step("AssignmentRefuted", 2n, 0)];
    const after = view(
      ...[claimed(0n, 0, SELF.operator), step("ResultCommitted", 0n, 0), step("ResultRevealed", 0n, 0)],
      ...[claimed(1n, 0, SELF.operator), step("ResultCommitted", 1n, 0)],
      ...[...refuted, claimed(0n, 0, undefined, 1), ...others],
    );
    expect(after.takeLost()).to.deep.equal(refuted);
    expect(after.takeLost()).to.deep.equal([]);
  });

  it("takes back blocks that are not deep, as if they had never been, also of a job that it has forgotten", () => {
    const life = [
      ...[posted(), claimed(0n, 0, SELF.operator), claimed(1n, 0), step("ResultCommitted", 0n, 0)],
      ...[step("ResultRevealed", 0n, 0), event("BatchSettled", { batch: 0n }), event("JobClosed", {})],
    ].map((one, i) => ({ ...one, log: { ...one.log, blockNumber: 10 + i } }));
    const upTo = (block: number) => {
      const fresh = new MarketView(SELF.operator);
      fresh.apply(life.slice(0, block - 9), block, undefined, 10);
      return fresh;
    };
    for (let block = 9; block <= 15; block++) {
      const rewound = upTo(16);
      rewound.keep(() => false);
      expect(rewound.rewind(block)).to.equal(true);
      expect([...rewound.jobs], `block ${block}`).to.deep.equal([...upTo(block).jobs]);
    }
    expect(upTo(16).rewind(8)).to.equal(false);
  });

  it("bars who left, and hands the slot on", () => {
    const gone = view(claimed(0n, 0, SELF.operator), step("AssignmentReleased", 0n, 0));
    expect(isBarred(batchOf(gone) as BatchView, SELF.owner)).to.equal(true);
    expect(gone.job(JOB)?.mine.size).to.equal(0);
    gone.apply([claimed(0n, 0, account(0x98), 1)], 11, undefined);
    expect(lastAttempt(batchOf(gone) as BatchView, 0)).to.include({ status: "claimed", turn: 1 });
  });

  it("begins a batch anew where too few came for a quorum, for the same workers too", () => {
    const events = [claimed(0n, 0, SELF.operator), step("ResultCommitted", 0n, 0), step("AssignmentReleased", 0n, 0)];
    const again = view(...events, event("BatchReopened", { batch: 0n, round: 1 }));
    expect(batchOf(again)).to.include({ status: "open", slots: 3, committed: 0, round: 1 });
    expect(isBarred(batchOf(again) as BatchView, SELF.owner)).to.equal(false);
    expect(again.job(JOB)?.mine.size).to.equal(0);
  });

  it("follows markets that ask for one more vote where results differ, and then begin anew", () => {
    const made = [0, 1].flatMap((slot) => [claimed(0n, slot), step("ResultCommitted", 0n, slot)]);
    const shown = [0, 1].map((slot) => step("ResultRevealed", 0n, slot));
    const differing = view(...made, ...shown);
    expect(batchOf(differing)).to.include({ status: "revealed" });
    differing.apply([event("ReplicaAdded", { batch: 0n, slots: 3 })], 11, undefined);
    expect(batchOf(differing)).to.include({ status: "open", slots: 3 });
    differing.apply([event("BatchReopened", { batch: 0n, round: 1 })], 12, undefined);
    expect(batchOf(differing)).to.include({ status: "open", committed: 0, round: 1, stepPrice: undefined });
    expect(batchOf(differing)?.assignments.map(({ status }) => status)).to.deep.equal(["released", "released"]);
  });

  it("knows the seed of a batch by its last commitment", () => {
    const first = view(claimed(0n, 0), claimed(0n, 1), step("ResultCommitted", 0n, 0), step("ResultCommitted", 0n, 1));
    expect(batchOf(first)?.seed).to.deep.equal({ block: 10, hash: word(1) });
    const commit = { batch: 0n, slot: 2, turn: 0, allotmentId: 3 };
    first.apply([claimed(0n, 2), event("ResultCommitted", commit, 12)], 12, undefined);
    expect(batchOf(first)?.seed?.block).to.equal(12);
  });

  it("opens the slot of a refuted result again, for others, at the price of the day", () => {
    const judged = new MarketView(SELF.operator);
    const spec = specOf({ resolver: account(0x77), replicas: 1 });
    const post = event("JobPosted", { requester: account(1), programId: word(2), spec, hint: "hint" });
    const [turn, at] = [
      { slot: 0, turn: 0, allotmentId: 3, batch: 0n },
      { block: 9, hash: word(9) },
    ];
    const claim = { ...claimed(0n, 0, SELF.operator), stepPrice: 5n } as MarketEvent;
    judged.apply([post, claim, step("ResultCommitted", 0n, 0), step("ResultRevealed", 0n, 0)], 10, at);
    expect(batchOf(judged)).to.include({ status: "revealed", stepPrice: 5n });
    judged.apply([event("ResultContested", { ...turn, contests: 2n })], 11, undefined);
    expect(lastAttempt(batchOf(judged) as BatchView, 0)?.contests).to.equal(2);
    judged.apply([event("AssignmentRefuted", { ...turn, owner: SELF.owner, slashedUnits: 1n })], 12, undefined);
    expect(batchOf(judged)).to.include({ status: "open", stepPrice: undefined });
    expect(isBarred(batchOf(judged) as BatchView, SELF.owner)).to.equal(true);
    expect(judged.job(JOB)?.mine.size).to.equal(0);
  });

  it("knows from where to read again, and forgets what is over", () => {
    const one = view();
    expect(one.resumeFrom({ block: 50, hash: word(50) })).to.deep.equal({ block: 9, hash: word(9) });
    one.keep(() => false);
    expect(one.resumeFrom({ block: 50, hash: word(50) })).to.deep.equal({ block: 50, hash: word(50) });
    expect(one.job(JOB)).to.equal(undefined);
  });

  it("closes jobs, and ignores events of jobs that it does not know", () => {
    expect(view(event("JobClosed", { by: account(1) })).job(JOB)?.closed).to.equal(true);
    const empty = new MarketView(SELF.operator);
    empty.apply([claimed(0n, 0)], 3, undefined);
    expect([...empty.jobs]).to.deep.equal([]);
    expect(empty.block).to.equal(3);
  });
});

describe("chain clock", () => {
  it("is this machine's, unless the chain is ahead", () => {
    let wall = 1_000_000;
    const clock = new ChainClock(
      () => wall,
      () => wall,
    );
    clock.see(500);
    expect(clock.now()).to.equal(1_000);
    clock.see(1_600);
    wall += 5_000;
    expect(clock.now()).to.equal(1_605);
    clock.see(1_005);
    expect(clock.now()).to.equal(1_005);
  });

  it("opens nothing before a block says so, as long as blocks come", () => {
    let wall = 1_000_000;
    const clock = new ChainClock(
      () => wall,
      () => wall,
    );
    clock.see(990);
    wall += 12_000;
    expect(clock.mined()).to.equal(990);
    wall += 60_000;
    expect(clock.mined()).to.equal(clock.now());
  });
});

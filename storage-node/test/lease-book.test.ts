import { type HeldLease, LEASE_SECONDS, type LeaseRequest, MAILBOX_LIMITS } from "@conun/sdk/internal/pools";
import { expect } from "chai";
import * as fc from "fast-check";
import { GRACE_SECONDS, LeaseBook } from "../src/mailbox/lease-book.ts";
import { LEAD_SECONDS, PATIENCE_SECONDS } from "../src/mailbox/turns.ts";

const BATCHES = 6;
const { lapse, renewal } = LEASE_SECONDS;

/** A book, and workers that report all that they were granted. */
class Scene {
  book = new LeaseBook(0);
  now = 0;
  block = 0;
  claimers: string[] = [];
  /** By batch. */
  saved: number[] = [];
  readonly #held = new Map<string, Map<number, HeldLease["state"]>>();

  heldBy(worker: string): Map<number, HeldLease["state"]> {
    if (!this.#held.has(worker)) this.#held.set(worker, new Map());
    return this.#held.get(worker);
  }

  report(worker: string, wish?: Partial<LeaseRequest>) {
    const { block, claimers, saved } = this;
    const held = [...this.heldBy(worker)].map(([batch, state]) => ({
      batch,
      state,
      seconds: 0,
      savedSeconds: saved[batch],
    }));
    const request: LeaseRequest = wish && { count: 1, free: [[0, 1]], block, repeats: false, ...wish };
    const answer = this.book.exchange(worker, { block, held, claimers, request }, this.now);
    for (const batch of answer.granted) this.heldBy(worker).set(batch, "running");
    for (const batch of answer.lost) this.heldBy(worker).delete(batch);
    return answer;
  }

  /** Only these workers report meanwhile. */
  pass(seconds: number, ...workers: string[]): void {
    for (let second = 0; second < seconds; second++) {
      this.now++;
      for (const worker of workers) this.report(worker);
    }
  }
}

describe("a lease book", () => {
  describe("with a checkpointed batch whose machine is gone", () => {
    const all = { free: [[0, 3]] };
    let scene: Scene;
    const turns = () => ["a", "b"].map((worker) => scene.report(worker).givesWay);
    beforeEach(() => {
      scene = new Scene();
      scene.saved = [LEAD_SECONDS + 20, LEAD_SECONDS + 10, 10];
      for (const worker of ["a", "b", "gone"]) scene.report(worker, all);
      scene.report("gone");
      scene.pass(PATIENCE_SECONDS - 1, "a", "b");
    });

    it("has the furthest running batch give way to it, once no idle worker has taken it", () => {
      expect(turns()).to.eql([undefined, undefined]);
      scene.now++;
      expect(turns()).to.eql([0, undefined]);
      scene.heldBy("a").set(0, "paused");
      expect(turns()).to.eql([undefined, 1]);
      scene.heldBy("b").clear();
      expect(scene.report("b", all).granted).to.eql([2]);
      scene.heldBy("a").set(0, "running");
      scene.pass(PATIENCE_SECONDS, "a", "b");
      expect(turns()).to.eql([undefined, undefined]);
    });

    it("stops asking for that once the batch cannot be leased", () => {
      scene.now++;
      scene.report("b", { free: [[0, 2]] });
      expect(turns()).to.eql([undefined, undefined]);
    });
  });

  it("grants a preferred batch first, if it is free and funded", () => {
    const scene = new Scene();
    const ask = (worker: string, preferred: number) =>
      scene.report(worker, { count: 2, free: [[0, BATCHES]], preferred }).granted;
    expect(ask("a", 4)).to.deep.equal([4, 0]);
    expect(ask("b", 4)).to.deep.equal([1, 2]);
    expect(ask("c", BATCHES)).to.deep.equal([3, 5]);
  });

  it("grants a batch to one worker, repeats it on one more, takes one result and loses none", async () => {
    const step = fc.record({
      seat: fc.nat(2),
      act: fc.constantFrom("ask", "ask", "repeat", "repeat", "finish", "finish", "drop", "die", "restart"),
      count: fc.nat(3),
      seconds: fc.nat(2),
    });
    const free = [[0, BATCHES]] as const;
    let repeated = 0;
    // No run is so long that a result's time to reach the chain ends.
    const holds = fc.property(fc.array(step, { minLength: 15, maxLength: 29 }), (steps) => {
      const scene = new Scene();
      const workers = ["a", "b", "c"];
      const statesOf = (batch: number) => workers.flatMap((one) => scene.heldBy(one).get(batch) ?? []);
      for (const { seat, act, count, seconds } of steps) {
        scene.pass(seconds, ...workers);
        const held = scene.heldBy(workers[seat]);
        const [running] = [...held].find(([, state]) => state === "running") ?? [];
        if (act === "finish" && running !== undefined) held.set(running, "finished");
        if (act === "drop") held.delete(running);
        if (act === "die") workers[seat] += "+";
        const asks = act === "ask" || act === "repeat";
        const { granted } = scene.report(workers[seat], { count: asks ? count : 0, free, repeats: act === "repeat" });
        expect(granted.length).to.be.at.most(count);
        for (const states of granted.map(statesOf)) {
          expect(states).not.to.include("finished");
          expect(states).to.have.length.within(1, act === "repeat" ? 2 : 1);
          repeated += states.length - 1;
        }
        expect(statesOf(running).filter((state) => state === "finished")).to.have.length.below(2);
        if (act === "restart" && count === 0) {
          scene.book = new LeaseBook(scene.now + GRACE_SECONDS);
          for (const one of workers) expect(scene.report(one, { free }).granted).to.deep.equal([]);
        }
      }
      scene.pass(lapse, ...workers);
      scene.report(workers[0], { count: BATCHES, free });
      for (let batch = 0; batch < BATCHES; batch++) expect(statesOf(batch), `batch ${batch}`).not.to.be.empty;
    });
    await fc.assert(holds, { numRuns: 400 });
    expect(repeated).to.be.above(0);
  });

  describe("with a leased batch", () => {
    let scene: Scene;
    const grantedTo = (worker: string, wish = {}) => scene.report(worker, wish).granted;
    beforeEach(() => {
      scene = new Scene();
      expect(grantedTo("a")).to.deep.equal([0]);
    });

    it("moves it when the lease lapses, and has it claimed after three lapses", () => {
      for (const worker of ["b", "c", "d"]) {
        scene.pass(lapse - 1, worker);
        expect(grantedTo(worker)).to.deep.equal([]);
        scene.pass(1);
        expect(scene.report(worker, {})).to.deep.include({ granted: [0], claim: worker === "d" ? [0] : [] });
      }
    });

    it("moves it any number of times while its checkpoint advances", () => {
      scene.saved = [1];
      for (const worker of ["b", "c", "d", "e"]) {
        scene.pass(lapse, worker);
        expect(scene.report(worker, {})).to.deep.include({ granted: [0], claim: [] });
        scene.report(worker);
      }
    });

    it("gives its worker time to report after nobody got through", () => {
      scene.pass(10 * lapse);
      scene.pass(renewal, "b");
      expect(grantedTo("b")).to.deep.equal([]);
      scene.pass(GRACE_SECONDS, "b");
      expect(grantedTo("b")).to.deep.equal([0]);
    });

    it("keeps it from a worker that may not have seen its claim", () => {
      scene.block = 5;
      scene.heldBy("a").clear();
      scene.report("a");
      expect([grantedTo("b", { block: 4 }), grantedTo("b", { block: 5 })]).to.deep.equal([[], [0]]);
    });

    it("repeats it once if its result does not reach the chain", () => {
      for (const [worker, next, granted] of [
        ["a", "b", [0]],
        ["b", "c", []],
      ] as const) {
        scene.heldBy(worker).set(0, "finished");
        expect(scene.report(worker).won).to.deep.equal([0]);
        scene.pass(60, "a", "b");
        expect(grantedTo(next, { repeats: true })).to.deep.equal(granted);
      }
    });

    it("has it claimed beside a worker that uses no leases", () => {
      scene.claimers = ["a"];
      expect(scene.report("a").claim).to.deep.equal([]);
      scene.claimers = ["old"];
      expect(scene.report("a").claim).to.deep.equal([0]);
    });

    it("limits how many more its worker gets", () => {
      const { batches, held } = MAILBOX_LIMITS;
      expect(grantedTo("a", { count: batches, free: [[0, batches]] })).to.have.length(held - 1);
    });
  });
});

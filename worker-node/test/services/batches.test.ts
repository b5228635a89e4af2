import { failure } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { expect } from "chai";
import { workerError } from "../../src/errors.ts";
import { DELEGATION } from "../../src/fleet/public/delegation.ts";
import { createLog } from "../../src/log.ts";
import { BatchRunner } from "../../src/services/work/batch-runner.ts";
import type { Draft } from "../../src/services/work/draft.ts";
import { Drafts } from "../../src/services/work/drafts.ts";
import { FairShares } from "../../src/services/work/fair-shares.ts";
import type { PreparedJob } from "../../src/services/work/preparer.ts";
import { Producer } from "../../src/services/work/producer.ts";
import type { Refusal } from "../../src/strategy/refusal.ts";
import { jobOf, SELF } from "../lib/samples.ts";

const { signal } = new AbortController();
const job = jobOf();
const executable = { traits: { isDeterministic: true } };
const material = { executable, inputs: async () => [], sealResult: (_, outcome) => outcome };
const prepared = { job, known: new Map(), taskSeconds: 1, material };

/** A runner on a machine that fails at every task. */
function failing(suspended: string[]): BatchRunner {
  return new BatchRunner({
    delegation: DELEGATION,
    withOutputFiles: (task) => task,
    ...{ signal, log: createLog("silent"), wake: () => undefined },
    config: { work: { cores: 1, maxBatchOutputBytes: 1 } },
    clock: { now: () => 0 },
    computer: { run: () => Promise.reject(workerError("HOST_FAILURE", "no memory")) },
    journal: { newest: () => undefined },
    bundles: { has: async () => false, put: async () => undefined },
    preparer: {
      ...{ get: () => prepared, known: () => prepared, succeeded: () => undefined },
      tasks: async () => [{ index: 0n }],
      suspend: (id: string, { reason }: Refusal) => void suspended.push(`${id} ${reason}`),
    },
  } as never);
}

/** A worker's producer that sees one batch to claim. */
function claiming(
  drafts: Drafts,
  ready: object,
  claim: (job: unknown, begun: readonly Draft[]) => Promise<readonly Draft[]>,
  hold?: { readonly reason: string },
): Producer {
  return new Producer({
    ...{ drafts, signal, log: createLog("silent"), clock: { now: () => 0 }, gate: { hold } },
    market: { jobs: [job], job: () => job },
    account: {
      state: { allocations: new Map([["market", {}]]) },
      for: () => ({ self: SELF, units: 1n, reservedUnits: 0n }),
    },
    journal: { all: () => [] },
    results: { commitment: () => undefined },
    refusals: { refused: () => undefined },
    announcements: { concerns: () => false },
    jobs: { candidates: async () => [{ prepared: ready, rate: 1 }] },
    shares: new FairShares({ drafts, gate: {}, capacity: () => ({ threads: 1 }), preparer: { known: () => ready } }),
    batches: {
      choose: async () => [{ mode: "claim-first", slots: [{ batch: 0n, slot: 0, turn: 0 }] }],
      backups: async () => undefined,
    },
    runner: { run: async () => undefined, resume: async () => undefined, failed: () => undefined },
    committer: { claim },
    lateClaims: { send: async () => undefined },
    windDown: { keeps: () => false },
    isStopping: () => false,
    claims: { add: () => undefined },
    stateCheck: { confirms: () => true, takeUp: () => undefined },
  } as never);
}

describe("batches", () => {
  it("a job on which this machine fails is put aside, but not where the batch was given up before", async () => {
    const drafts = new Drafts();
    const suspended: string[] = [];
    const runner = failing(suspended);
    const draft = drafts.add({ job, batch: 0n, tasks: 1, mode: "run-first" });
    await runner.run(draft, prepared as unknown as PreparedJob);
    expect(suspended).to.deep.equal([`${job.id} host-failure`]);
    expect(drafts.size).to.equal(0);
    const given = drafts.add({ job, batch: 1n, tasks: 1, mode: "run-first" });
    given.drop("others took the batch");
    await runner.run(given, prepared as unknown as PreparedJob);
    expect(suspended).to.have.length(1);
  });

  it("a worker that drains waits for claims on their way, and sends none that it had not sent", async () => {
    const drafts = new Drafts();
    const inputs = Promise.withResolvers<readonly Uint8Array[]>();
    let claims = 0;
    const ready = { ...prepared, material: { inputs: () => inputs.promise } };
    const producer = claiming(drafts, ready, async (_, begun) => {
      claims++;
      return begun;
    });
    await producer.round();
    expect(producer.unfinished).to.equal(true);
    producer.drain();
    expect(producer.unfinished).to.equal(true);
    inputs.resolve([]);
    await new Promise(setImmediate);
    expect([claims, drafts.size, producer.unfinished]).to.deep.equal([0, 0, false]);
  });

  it("a worker that stops gives back what stands still; a hub keeps what its seats go on with when it is back", () => {
    const kept = ["user", "no-seat", undefined].map((reason) => {
      const drafts = new Drafts();
      const held = { slot: 0, turn: 0, deadline: 1, block: 1 };
      const draft = drafts.add({ job, batch: 0n, tasks: 1, mode: "claim-first" });
      draft.hold(held);
      draft.run();
      claiming(drafts, prepared, async () => [], reason === undefined ? reason : { reason }).drain();
      return !draft.abort.signal.aborted;
    });
    expect(kept).to.deep.equal([false, true, true]);
  });

  it("a batch that is done waits for room on a full disk: nothing is computed again, or given back", async () => {
    const drafts = new Drafts();
    const full = Object.assign(new Error("no space left on device"), { code: "ENOSPC" });
    const tries = [full, undefined];
    const runner = new BatchRunner({
      delegation: DELEGATION,
      withOutputFiles: (task) => task,
      ...{ signal, log: createLog("silent"), wake: () => undefined, journal: { newest: () => undefined } },
      config: { work: { maxBatchOutputBytes: 1 } },
      doubts: { computed: () => undefined },
      computer: { run: () => expect.fail("its tasks are known") },
      bundles: {
        put: async () => {
          const error = tries.shift();
          if (error !== undefined) throw error;
        },
      },
      preparer: { succeeded: () => undefined, tasks: async () => [{ index: 0n }] },
    } as never);
    const outcome = { kind: "halted", code: 0, output: new Uint8Array(0), steps: 1n };
    const draft = drafts.add({ job, batch: 0n, tasks: 1, mode: "claim-first" });
    await runner.run(draft, { ...prepared, known: new Map([[0n, outcome]]) } as unknown as PreparedJob);
    expect([draft.stage, tries.length]).to.deep.equal(["computed", 0]);
  });

  it("a batch is not given back because a fleet's books find the disk full while it runs", async () => {
    const tries = [Object.assign(new Error("no space left on device"), { code: "ENOSPC" }), undefined];
    const outcome = { kind: "halted", code: 0, output: new Uint8Array(0), steps: 1n };
    const run = async () => {
      const error = tries.shift();
      if (error !== undefined) throw error;
      return { outcomes: [outcome], coreSeconds: 1 };
    };
    const runner = new BatchRunner({
      delegation: DELEGATION,
      withOutputFiles: (task) => task,
      ...{ signal, log: createLog("silent"), wake: () => undefined, journal: { newest: () => undefined } },
      ...{ config: { work: { maxBatchOutputBytes: 1 } }, doubts: { computed: () => undefined } },
      ...{ computer: { run }, bundles: { put: async () => undefined } },
      preparer: { timed: () => undefined, succeeded: () => undefined, tasks: async () => [{ index: 0n }] },
    } as never);
    const draft = new Drafts().add({ job, batch: 0n, tasks: 1, mode: "claim-first" });
    await runner.run(draft, { ...prepared, known: new Map() } as unknown as PreparedJob);
    expect([draft.stage, tries.length]).to.deep.equal(["computed", 0]);
  });

  it("a claim that cannot be sent, as gas is too dear, is not tried again at once", async () => {
    const ready = { ...prepared, notBefore: 0 };
    const producer = claiming(new Drafts(), ready, () => Promise.reject(failure("FEE_CAP_EXCEEDED", "800 gwei")));
    await producer.round();
    await new Promise(setImmediate);
    expect(ready.notBefore).to.be.above(steadyNow());
  });
});

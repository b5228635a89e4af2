import type { JobView } from "@conun/sdk/history";
import type { Attempt, Batch } from "@conun/sdk/internal";
import { expect } from "chai";
import { cellOf, countTasks, freeOf, helpersOf, situationOf, statesOf } from "../src/core/job.ts";
import { readyOf } from "../src/core/ready.ts";

const job = (change: Partial<JobView> = {}): JobView => ({
  id: "0x01",
  requester: "0xaa",
  name: undefined,
  postedAt: 0,
  postedBlock: 1,
  tasks: 7,
  batchSize: 3,
  replicas: 1,
  isProvable: true,
  stepPrice: 1n,
  deadline: 1000,
  isClosed: false,
  budget: { funded: 10n, spent: 3n, reserved: 2n, refunded: 1n },
  batches: new Map(),
  lastShown: undefined,
  disputes: [],
  ...change,
});
const attempt = (owner: string, status: "claimed" | "paid" | "refuted" | "expired", earned = 0n) => ({
  slot: 0,
  owner,
  status,
  earned,
});
const batchOf = (status: Batch["status"], attempts: readonly Attempt[]): Batch => ({ status, attempts });

describe("a job on its page", () => {
  it("has a state for each batch, and a sentence for them all", () => {
    const batches = new Map([
      [0, batchOf("settled", [attempt("0x1", "paid", 5n)])],
      [1, batchOf("open", [attempt("0x2", "refuted"), attempt("0x1", "claimed")])],
    ]);
    const states = statesOf(job({ batches }), 0);
    expect(states).to.deep.equal(["done", "working", "waiting"]);
    expect(countTasks(job(), states)).to.include({ done: 3, working: 3, waiting: 1 });
    expect(situationOf(countTasks(job(), states))).to.equal("working");
    expect(situationOf(countTasks(job(), statesOf(job(), 0)))).to.equal("fresh");
    const over = statesOf(job({ batches: new Map([[0, batchOf("settled", [])]]) }), 1000);
    expect(over).to.deep.equal(["done", "returned", "returned"]);
    expect(situationOf(countTasks(job(), over))).to.equal("partly");
    expect(situationOf(countTasks(job(), statesOf(job({ isClosed: true }), 0)))).to.equal("nothing");
    expect(cellOf(batchOf("open", [attempt("0x2", "refuted")]))).to.equal("wrong");
    expect(cellOf(batchOf("open", [attempt("0x2", "refuted"), attempt("0x1", "expired")]))).to.equal("waiting");
    expect(freeOf(job().budget)).to.equal(4n);
  });

  it("names who computed, not who gave up", () => {
    const batches = new Map([
      [0, batchOf("settled", [attempt("0x1", "paid", 5n), attempt("0x3", "expired")])],
      [1, batchOf("open", [attempt("0x2", "refuted"), attempt("0x1", "claimed")])],
    ]);
    expect(helpersOf({ batches })).to.deep.equal([
      { owner: "0x1", batches: 2, earned: 5n, wrong: 0 },
      { owner: "0x2", batches: 1, earned: 0n, wrong: 1 },
    ]);
  });

  it("finds the results that are there, the shorter last batch too", () => {
    const ready = readyOf(job(), ["done", "waiting", "shown"]);
    expect(ready.count).to.equal(4);
    expect(ready.slice(2, 9)).to.deep.equal([
      { task: 2, batch: 0 },
      { task: 6, batch: 2 },
    ]);
    expect([ready.indexOf(6), ready.indexOf(4)]).to.deep.equal([3, undefined]);
  });
});

import { expect } from "chai";
import { Drafts } from "../../src/services/work/drafts.ts";
import { FairShares } from "../../src/services/work/fair-shares.ts";
import { Reservations } from "../../src/services/work/reservations.ts";

const GIB = 2 ** 30;

/** One machine with the real shares and reservations, whose tasks only take time: half to one and a half times their mean. */
class Machine {
  now = 0;
  #jobs = new Map();
  #ends = new Map();
  #drafts = new Drafts();
  #seed = 1;

  constructor({ threads = 4, gpus = 0 } = {}) {
    // A mock would record each of a million calls.
    performance.now = () => 1000 * this.now;
    this.capacity = { threads, memoryBytes: 16 * GIB, gpuMemoryBytes: Array(gpus).fill(GIB) };
    const preparer = { known: (job) => this.#jobs.get(job) };
    const parts = { drafts: this.#drafts, gate: {}, capacity: () => this.capacity, preparer };
    this.shares = new FairShares(parts);
    this.reservations = new Reservations({ ...parts, shares: this.shares });
  }

  /** Each job has an account of its own. `wasm` is "long" or "short", for a job that reserves nothing. */
  post(user, { threads = 1, gpus = 0, gib = 1, seconds = 20, price = 1, tasks = Infinity, wasm, ...more } = {}) {
    const id = `job ${this.#jobs.size}`;
    const spec = { requester: `account of ${id}`, maxStepPrice: BigInt(price * (threads + 25 * gpus)) };
    const needs = wasm ? undefined : { threads, gpus, memoryBytes: gib * GIB, gpuMemoryBytes: 0 };
    const job = { id, user, spec };
    this.#jobs.set(job, {
      job,
      needs,
      taskSeconds: seconds,
      threads,
      tasks,
      wasm,
      price,
      starts: [],
      used: 0,
      ...more,
    });
    return this.#jobs.get(job);
  }

  admit() {
    const open = [...this.#jobs.values()].filter(({ starts, tasks }) => starts.length < tasks);
    return this.shares.admit(open.map((prepared) => ({ prepared, rate: prepared.price })));
  }

  /** Afterwards, each job's `used` is its part of the machine's threads in that time. */
  async run(seconds) {
    for (const prepared of this.#jobs.values()) prepared.used = 0;
    for (const end = this.now + seconds; this.now < end; this.now++) {
      for (const draft of this.#drafts.all.filter((one) => this.#ends.get(one) <= this.now)) {
        draft.taskEnded();
        draft.end();
      }
      this.shares.round();
      this.admit();
      await this.shares.serve(async (prepared) => this.#take(prepared));
      for (const prepared of this.#drafts.all.map(({ job }) => this.#jobs.get(job))) {
        prepared.used += prepared.threads / this.capacity.threads / seconds;
      }
    }
  }

  #take(prepared) {
    const { job, needs, starts, tasks, taskSeconds, wasm } = prepared;
    if (starts.length >= tasks) return "satisfied";
    const unreserved = this.#drafts.unfinished((draft) => !this.reservations.reserves(draft));
    const room = needs
      ? this.reservations.room(job, needs).allowed
      : this.capacity.threads - this.reservations.threadsBeside(job) - unreserved;
    if (room <= 0) return "waiting";
    const batch = BigInt(starts.push(this.now));
    const draft = this.#drafts.add({ job, batch, tasks: 1, mode: "claim-first", isLong: wasm !== "short" });
    draft.taskStarted();
    prepared.servedAt = this.now + 1;
    this.#seed = (this.#seed * 48_271) % 2_147_483_647;
    this.#ends.set(draft, this.now + taskSeconds * (0.5 + this.#seed / 2 ** 31));
    return "again";
  }
}

describe("fair shares", () => {
  afterEach(() => delete performance.now);

  for (const threads of [1, 3, 16]) {
    it(`give one job as much as another user's three, and each of those a third, on ${threads} threads`, async () => {
      const machine = new Machine({ threads });
      const three = [5, 20, 40].map((seconds) => machine.post("ann", { seconds }));
      const one = machine.post("bob", { seconds: 8 });
      await machine.run(2000);
      expect(one.used).to.be.closeTo(1 / 2, 0.03);
      for (const { used } of three) expect(used).to.be.closeTo(1 / 6, 0.03);
    });
  }

  it("give a newcomer half at once, and no more for what was used before it came", async () => {
    const machine = new Machine({ gpus: 1, threads: 9 });
    machine.post("trains", { gpus: 1, seconds: 5000, tasks: 1 });
    const first = machine.post("ann");
    await machine.run(1);
    machine.post("waits for the GPU", { gpus: 1, threads: 4 });
    await machine.run(1000);
    expect(first.used, "no thread is kept for a task that lacks a GPU").to.be.closeTo(8 / 9, 0.01);
    const second = machine.post("bob");
    await machine.run(100);
    expect(second.used).to.be.closeTo(4 / 9, 0.05);
  });

  it("count a user's jobs that follow one another", async () => {
    const machine = new Machine({ threads: 1 });
    const steady = machine.post("ann", { seconds: 4 });
    const next = () => machine.post("bob", { seconds: 100, tasks: 1 });
    let last = next();
    for (let turn = 0; turn < 200; turn++) {
      await machine.run(10);
      if (last.starts.length > 0 && last.used === 0) last = next();
    }
    expect((steady.starts.length * 4.5) / machine.now).to.be.closeTo(1 / 2, 0.06);
  });

  it("let a price order a user's own jobs, and not outbid another user", async () => {
    const machine = new Machine();
    const jobs = [machine.post("ann"), machine.post("bob"), machine.post("bob", { price: 3 })];
    await machine.run(500);
    expect(jobs.map(({ used }) => used.toFixed(1))).to.deep.equal(["0.5", "0.0", "0.5"]);
  });

  it("alternate between strangers who pay alike, begin with a new job, and leave badly paid ones for last", () => {
    const machine = new Machine();
    const offers = [
      { name: "best", price: 100, servedAt: 9 },
      { name: "similar", price: 60, servedAt: 5 },
      { name: "worse", price: 30, servedAt: 1 },
      { name: "new", price: 20 },
      { name: "new and cheap", price: 5 },
    ];
    for (const offer of offers) machine.post(undefined, { ...offer, wasm: "long" });
    expect(machine.admit().map(({ name }) => name)).to.deep.equal(["new", "similar", "best", "worse", "new and cheap"]);
  });

  const LARGE = { "all threads": { threads: 4 }, "all memory": { gib: 16 }, "a GPU": { threads: 3, gpus: 1 } };
  for (const [what, needs] of Object.entries(LARGE)) {
    for (const user of ["ann", "bob"]) {
      it(`start ${user}'s task that needs ${what} although ann keeps posting small ones`, async () => {
        const machine = new Machine({ gpus: 1 });
        machine.post("ann");
        await machine.run(50);
        const large = machine.post(user, { ...needs, tasks: 1 });
        for (let turn = 0; turn < 12; turn++) {
          await machine.run(3);
          machine.post("ann", { tasks: 1 });
        }
        expect(large.starts).to.have.length(1);
      });
    }
  }

  it("start a task that needs all threads beside two jobs that each fit only once", async () => {
    const machine = new Machine({ threads: 8, gpus: 1 });
    machine.post("ann", { gpus: 1, seconds: 100 });
    machine.post("bob", { gib: 9, seconds: 100 });
    await machine.run(50);
    const wide = machine.post("cat", { threads: 8, tasks: 1 });
    await machine.run(153);
    expect(wide.starts).to.have.length(1);
  });

  it("start a task that needs both GPUs beside tasks that need one", async () => {
    const machine = new Machine({ gpus: 2 });
    machine.post("ann", { gpus: 1 });
    await machine.run(50);
    const both = machine.post("bob", { gpus: 2, tasks: 1 });
    await machine.run(33);
    expect(both.starts).to.have.length(1);
  });

  for (const [kind, narrow] of Object.entries({
    containers: {},
    "long WebAssembly tasks": { wasm: "long" },
    "short WebAssembly tasks": { wasm: "short", seconds: 0.5 },
  })) {
    for (const threads of [1, 3, 8]) {
      it(`split a machine between narrow ${kind} and containers of ${threads} threads, and keep it busy`, async () => {
        const machine = new Machine({ threads: 8 });
        const jobs = [machine.post("ann", narrow), machine.post("bob", { threads })];
        await machine.run(1500);
        const [small, large] = jobs.map(({ used }) => used);
        expect(small).to.be.closeTo(large, 0.05);
        expect(small + large).to.be.above(0.75);
      });
    }
  }

  it("keep a GPU busy that only one job wants, and keep nothing for a job that has gone", async () => {
    const machine = new Machine({ gpus: 1 });
    const training = machine.post("ann", { gpus: 1 });
    const narrow = machine.post("bob");
    await machine.run(500);
    expect(training.used).to.be.closeTo(1 / 4, 0.01);
    const wide = machine.post("cat", { threads: 4 });
    await machine.run(3);
    wide.tasks = 0;
    await machine.run(100);
    expect(narrow.used).to.be.closeTo(3 / 4, 0.01);
  });
});

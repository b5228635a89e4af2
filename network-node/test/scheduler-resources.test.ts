import { expect } from "chai";
import { TaskTable } from "../src/scheduler/table.ts";
import { HOUR_MICROS, SimulatedLab } from "./lib/scheduler-lab.ts";

const HOUR_MS = 3_600_000;
const billed = ({ results }) => results.reduce((sum, { micros }) => sum + micros, 0);
const startsOf = (lab, { name }) => lab.starts.filter(({ job }) => job === name);

describe("what a scheduler's tasks may use", () => {
  let lab: SimulatedLab;
  beforeEach(() => {
    lab = new SimulatedLab();
  });
  afterEach(() => lab.database[Symbol.dispose]());

  it("gives WebAssembly to a machine without containers, and no container", () => {
    lab.addMachine(2, 0);
    const containers = lab.addJob("ada").submit(1, 1_000).finish();
    const sandboxed = lab.addJob("ada").submit(4, 1_000, { memoryMib: 0 }).finish();
    lab.runUntil(() => sandboxed.outcome);
    expect([sandboxed.results.length, containers.obstacle]).to.deep.equal([4, "machine"]);
  });

  it("bills a GPU as 25 threads, and reports its time", () => {
    lab.addMachine(4, 1_024, 1);
    const job = lab.addJob("ada").submit(2, 10_000, { gpus: 1 }).finish();
    lab.runUntil(() => job.outcome);
    const [first, second] = startsOf(lab, job);
    expect(second.at - first.at).to.be.at.least(10_000);
    const usage = new TaskTable(lab.database).usageIn("ada", lab.quota.period);
    expect(usage).to.include({ micros: 26 * 20e6, gpuMicros: 20e6 });
  });

  it("leaves the threads of a machine to others while a job waits for its GPU", () => {
    lab.addMachine(4, 1_024, 1);
    lab.addJob("ada").submit(1, HOUR_MS, { gpus: 1 }).finish();
    lab.run(1_000);
    lab.addJob("bob").submit(1, HOUR_MS, { gpus: 1, threads: 2 }).finish();
    const plain = lab.addJob("eve").submit(30, 1_000).finish();
    lab.run(20_000);
    expect(plain.results).to.have.length(30);
  });

  it("keeps a free GPU for a task that needs two", () => {
    lab.addMachine(4, 1_024, 2);
    lab.addJob("ada").submit(1, 5_000, { gpus: 1 }).submit(100, 10_000, { gpus: 1 }).finish();
    lab.run(1_000);
    const wide = lab.addJob("bob").submit(1, 1_000, { gpus: 2 }).finish();
    lab.run(15_000);
    expect(wide.results).to.have.length(1);
  });

  it("runs the later steps of a workflow while one fits only a machine that is off", () => {
    lab.addMachine(1);
    const large = Object.assign(lab.addMachine(4), { isOffline: true });
    const job = lab.addJob("ada", "flow", { isMixed: true }).submit(1, 1_000, { threads: 4 }).submit(20, 1_000);
    lab.run(5_000);
    large.isOffline = false;
    job.finish();
    lab.runUntil(() => job.outcome);
    expect(job.results.findIndex(({ index }) => index === 0)).to.be.within(3, 15);
  });

  describe("with a budget", () => {
    it("runs all tasks at once, although their time limits exceed it", () => {
      lab.addMachine(8);
      const job = lab.addJob("ada", "small", { budget: HOUR_MICROS }).submit(8, 60_000).finish();
      lab.run(62_000);
      expect(job.outcome).to.deep.equal({ isCancelled: false });
    });

    it("ends the job when its results have used it, also after a restart", () => {
      lab.addMachine(2);
      const job = lab.addJob("ada", "many", { budget: 10.5e6 }).submit(100, 1_000).finish();
      lab.run(3_000);
      lab.restart();
      lab.runUntil(() => job.outcome);
      expect([job.outcome.code, billed(job), job.results.length]).to.deep.equal(["RUN_OUT_OF_BUDGET", 10.5e6, 11]);
      const reader = lab.addReader(job);
      lab.runUntil(() => reader.outcome);
      expect([reader.outcome.code, reader.results.length]).to.deep.equal(["RUN_OUT_OF_BUDGET", 11]);
    });

    it("goes on after a restart once it is funded, and then counts no stored byte twice", () => {
      lab.addMachine(2);
      const job = lab.addJob("ada", "paused", { budget: 3e6 }).submit(10, 1_000).finish();
      lab.runUntil(() => job.outcome);
      lab.restart();
      const read = () => new TaskTable(lab.database).job("ada", "paused");
      lab.scheduler.process([{ jobs: [read()], action: { addedMicros: HOUR_MICROS } }], lab.now);
      const reader = lab.addReader(job);
      lab.runUntil(() => reader.outcome);
      expect([reader.outcome, reader.results.length]).to.deep.equal([{ isCancelled: false }, 10]);
      lab.scheduler.process([{ jobs: [read()], action: "free" }], lab.now);
      expect(read()).to.include({ micros: 10e6, inputBytes: 0, outputBytes: 0, keptBytes: 0 });
    });

    it("holds no more of the quota than the budget", () => {
      lab.quota = { ...lab.quota, micros: 60e6 };
      lab.addMachine(1);
      const job = lab.addJob("ada", "modest", { budget: 30e6 }).submit(2, 1_000, { seconds: 3_600 }).finish();
      lab.run(5_000);
      expect(job.outcome).to.deep.equal({ isCancelled: false });
    });

    it("stops long tasks that use it together", () => {
      const machine = lab.addMachine(4);
      const job = lab.addJob("ada", "long", { budget: 400e6 }).submit(4, HOUR_MS).finish();
      lab.run(95_000, 1_000);
      expect(machine.running.size).to.equal(4);
      lab.run(15_000, 1_000);
      expect([job.outcome?.code, machine.running.size]).to.deep.equal(["RUN_OUT_OF_BUDGET", 0]);
    });
  });

  describe("with a stored checkpoint", () => {
    it("tells the next machine to look for it, and lets that one go on when the first returns", () => {
      const machines = [lab.addMachine(1), lab.addMachine(1)];
      for (const machine of machines) machine.isSaved = true;
      lab.addJob("ada").submit(1, HOUR_MS).finish();
      lab.run(1_000);
      machines[0].isOffline = true;
      lab.run(45_000, 1_000);
      expect(lab.starts.map(({ isRepeated }) => isRepeated)).to.deep.equal([false, true]);
      machines[0].isOffline = false;
      lab.run(3_000);
      expect(machines.map(({ running }) => running.size)).to.deep.equal([0, 1]);
    });

    it("ends the frozen task of a paused machine once another one has it, and not before", () => {
      const [paused, other] = [lab.addMachine(1), Object.assign(lab.addMachine(1), { isOffline: true, isSaved: true })];
      lab.addJob("ada").submit(1, HOUR_MS).finish();
      lab.run(1_000);
      paused.session.setPaused(true);
      lab.run(60_000, 1_000);
      expect(paused.running.size).to.equal(1);
      other.isOffline = false;
      lab.run(20_000, 1_000);
      expect([paused.running.size, other.running.size]).to.deep.equal([0, 1]);
    });

    describe("when a job fills the lab and a machine is lost", () => {
      function loseMachine(taskMs: number) {
        const machines = [1, 2, 3, 4].map(() => Object.assign(lab.addMachine(1), { isSaved: true }));
        const job = lab.addJob("ada").submit(4, taskMs, { seconds: 172_800 }).finish();
        lab.run(HOUR_MS, 60_000);
        machines[0].isOffline = true;
        return { job, machines };
      }

      it("lets the tasks take turns", () => {
        const began = lab.now;
        const { job } = loseMachine(30 * HOUR_MS);
        lab.runUntil(() => job.outcome, 60_000);
        // Three machines need 39.7 hours for the rest of the work, and one task alone would end after 59.
        expect((lab.now - began) / HOUR_MS).to.be.within(39, 44);
        expect(lab.starts.length).to.be.at.most(12);
      });

      it("interrupts no task for one that a paused machine still holds", () => {
        const { machines } = loseMachine(30 * HOUR_MS);
        machines[0].isOffline = false;
        machines[0].session.setPaused(true);
        lab.run(6 * HOUR_MS, 60_000);
        expect(lab.starts).to.have.length(4);
      });

      it("interrupts no task of a job that is closing", () => {
        const { job } = loseMachine(8 * HOUR_MS);
        lab.run(HOUR_MS, 60_000);
        lab.stop(job, false);
        lab.runUntil(() => job.outcome, 60_000);
        expect([job.results.length, lab.starts.length]).to.deep.equal([3, 4]);
      });

      it("does not let the lost machine go on with a task that another one has advanced", () => {
        const { machines } = loseMachine(30 * HOUR_MS);
        lab.runUntil(() => lab.starts.length === 5, 60_000);
        lab.run(HOUR_MS, 60_000);
        const successor = machines.find(({ identity }) => identity.name === lab.starts[4].machine);
        successor.isOffline = true;
        lab.run(60_000, 1_000);
        machines[0].isOffline = false;
        lab.run(10_000);
        expect(lab.starts.at(-1)).to.include({ machine: "pc-0", isRepeated: true });
      });
    });

    it("does not copy a slow task", () => {
      for (const machine of [lab.addMachine(1), lab.addMachine(1)]) machine.isSaved = true;
      lab.addJob("ada").submit(1, 5_000).submit(1, 60_000).finish();
      lab.run(70_000, 500);
      expect(lab.starts).to.have.length(2);
    });
  });
});

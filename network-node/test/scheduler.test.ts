import { hash } from "node:crypto";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { JobSession, WITHDRAWN } from "@conun/sdk/internal/scheduler";
import { expect } from "chai";
import * as fc from "fast-check";
import { volume } from "../../test/lib/volume.ts";
import { Database } from "../src/scheduler/database.ts";
import { rootOf } from "../src/scheduler/result-tree.ts";
import { HOUR_MICROS, outputOf, SimulatedLab } from "./lib/scheduler-lab.ts";

const DAY_MS = 86_400_000;
const sha256 = (...parts) => hash("sha256", Buffer.concat(parts.map((part) => Buffer.from(part))), "buffer");

/** The recursive definition in RFC 9162. */
function treeHash(leaves) {
  if (leaves.length === 1) return sha256([0], leaves[0]);
  const split = 2 ** Math.floor(Math.log2(leaves.length - 1));
  return sha256([1], treeHash(leaves.slice(0, split)), treeHash(leaves.slice(split)));
}

function labOf(...threads) {
  const lab = new SimulatedLab();
  for (const count of threads) lab.addMachine(count);
  return lab;
}

const startsOf = (lab, { name }) => lab.starts.filter(({ job }) => job === name);
const runningOf = (lab, { name }) =>
  lab.machines.flatMap(({ running }) => [...running].filter(({ job }) => job === name));

describe("a lab's scheduler", () => {
  describe("with faults at any step", () => {
    const pick = (items, at) => items[at % items.length];
    const FAULTS = {
      none() {},
      answersAreLost(lab) {
        lab.deliver();
        lab.restart();
      },
      serverDies: (lab) => lab.restart(),
      machineDies: (lab, at) => pick(lab.machines, at).restart(),
      clientDies: (lab, at) => pick(lab.clients, at).restart(),
      linkBreaks: (lab, at) => lab.cut(pick([...lab.machines, ...lab.clients], at), at % 2 === 0),
      machineLeaves: (lab, at) => Object.assign(pick(lab.machines, at), { isOffline: at % 3 > 0 }),
      machineHangs: (lab, at) => Object.assign(pick(lab.machines, at), { isFrozen: at % 3 === 0 }),
      clientLeaves: (lab, at) => Object.assign(pick(lab.clients, at), { isOffline: at % 3 === 0 }),
      diskFills: (lab, at) => lab.setDiskFull(at % 2 === 0),
      machineDeclines(lab, at) {
        pick(lab.machines, at).alter = (outcome) => (at % 4 === 0 ? { refusal: "no" } : outcome);
      },
      offerChanges(lab, at) {
        const { session, offer } = pick(lab.machines, at);
        session.setOffer({ ...offer, threads: at % (offer.threads + 1) });
      },
      machinePauses: (lab, at) => pick(lab.machines, at).session.setPaused(at % 3 > 0),
      tasksSave: (lab, at) => Object.assign(pick(lab.machines, at), { isSaved: at % 2 === 0 }),
      userWatches(lab, at) {
        const client = pick(lab.clients, at);
        if (client.session.accepted > 0) Object.assign(lab.addReader(client), { client });
      },
      userWithdraws: (lab, at) => pick(lab.clients, at).withdraw(at >> 2),
      userCancels: (lab, at) => at % 8 === 0 && pick(lab.clients, at / 8).finish("cancel"),
    };
    const move = fc.record({
      job: fc.nat(2),
      tasks: fc.nat(4),
      taskMs: fc.constantFrom(1, 1, 30, 900, 40_000),
      threads: fc.constantFrom(1, 1, 2),
      memoryMib: fc.constantFrom(0, 1, 400, 1_024),
      gpus: fc.constantFrom(0, 0, 0, 1, 2),
      fault: fc.constantFrom("none", ...Object.keys(FAULTS)),
      at: fc.nat(23),
      steps: fc.array(fc.constantFrom(1, 20, 1_100, 31_000), { maxLength: 4 }),
    });

    function expectEachTaskOnce(lab, client) {
      const { name, tasks, results, outcome, ending } = client;
      const indexes = results.map(({ index }) => index).toSorted((a, b) => a - b);
      expect(indexes).to.deep.equal(ending === "end" ? [...tasks.keys()] : [...new Set(indexes)]);
      if (ending === "end") expect(outcome).to.deep.equal({ isCancelled: false });
      else expect(outcome).to.deep.equal({ isCancelled: true });
      for (const { index, code, output, micros } of results) {
        if (code === WITHDRAWN) expect([client.withdrawn.has(index), micros]).to.deep.equal([true, 0]);
        else expect(output).to.equal(outputOf(name, tasks[index].input));
      }
      const row = lab.database.get("SELECT * FROM jobs WHERE name = ?", name);
      const micros = results.reduce((sum, result) => sum + result.micros, 0);
      expect(row).to.include({ micros, results: results.length, input_bytes: 0, output_bytes: 0, kept_bytes: 0 });
      const leaves = results.map(({ index, code, micros, machine, output }) => {
        const facts = Buffer.from(JSON.stringify([index, code, micros, machine]));
        return Buffer.concat([sha256(tasks[index].input), sha256(output), facts]);
      });
      if (leaves.length > 0) expect(Buffer.from(rootOf(row.peaks))).to.deep.equal(treeHash(leaves));
      return micros;
    }

    it("delivers and bills each task once, and keeps no data two weeks later", function () {
      this.timeout(300_000);
      let failedCommits = 0;
      const property = fc.property(fc.array(move, { maxLength: 40, size: "max" }), (moves) => {
        const lab = labOf(1, 3);
        lab.addMachine(2, 1_024, 2);
        using _ = lab.database;
        for (const user of ["ada", "ada", "bob"]) lab.addJob(user);
        for (const { job, tasks, taskMs, threads, memoryMib, gpus, fault, at, steps } of moves) {
          if (lab.clients[job].ending === undefined)
            lab.clients[job].submit(tasks, taskMs, { threads, memoryMib, gpus, padding: 1_500 });
          FAULTS[fault](lab, at);
          for (const ms of steps) lab.step(ms);
        }
        lab.setDiskFull(false);
        for (const side of [...lab.machines, ...lab.clients])
          Object.assign(side, { isOffline: false, isFrozen: false });
        for (const machine of lab.machines) {
          machine.alter = (outcome) => outcome;
          machine.session.setOffer(machine.offer);
          machine.session.setPaused(false);
        }
        for (const client of lab.clients) if (client.ending === undefined) client.finish();
        const mendedAt = lab.now;
        lab.runUntil(() => lab.clients.every(({ outcome }) => outcome !== undefined), 3_000);
        expect(lab.now - mendedAt, "no task waits for its time limit").to.be.below(2 * 3_600_000);
        lab.runUntil(() => lab.readers.every(({ outcome }) => outcome !== undefined));
        const seen = ({ results }) => results.map(({ index, output }) => [index, output]);
        for (const reader of lab.readers) expect(seen(reader)).to.deep.equal(seen(reader.client));
        lab.run(31 * DAY_MS, DAY_MS);

        const billed = lab.clients.reduce((sum, client) => sum + expectEachTaskOnce(lab, client), 0);
        expect(lab.database.get("SELECT total(micros) AS micros FROM usage").micros).to.equal(billed);
        expect(lab.database.all("SELECT bytes FROM inputs UNION SELECT bytes FROM outputs")).to.deep.equal([]);
        expect(lab.machines.flatMap(({ running }) => [...running])).to.deep.equal([]);
        failedCommits += lab.failedCommits;
      });
      fc.assert(property, { numRuns: volume(25, 1_000) });
      expect(failedCommits).to.be.greaterThan(0);
    });
  });

  describe("when a machine or the server is away", () => {
    it("lets a task run on through a restart of the server", () => {
      const lab = labOf(1, 1);
      const job = lab.addJob("ada").submit(1, 60_000).finish();
      lab.run(1_000);
      lab.restart();
      lab.runUntil(() => job.outcome, 1_000);
      expect(lab.starts).to.have.length(1);
    });

    it("moves a task after 30 seconds, and takes the result of the first machine if that returns", () => {
      const lab = labOf(1, 1);
      const job = lab.addJob("ada").submit(1, 100_000).finish();
      lab.run(1_000);
      lab.machines[0].isOffline = true;
      lab.run(29_000, 500);
      expect(lab.starts).to.have.length(1);
      lab.run(4_000, 500);
      expect(lab.starts.map(({ machine }) => machine)).to.deep.equal(["pc-0", "pc-1"]);
      lab.machines[0].isOffline = false;
      lab.runUntil(() => job.outcome, 1_000);
      expect(job.results.map(({ machine }) => machine)).to.deep.equal(["pc-0"]);
      expect(runningOf(lab, job)).to.deep.equal([]);
    });

    it("copies a slow task, and gives the copy's thread to the next job that waits", () => {
      const lab = labOf(1, 1);
      const slow = lab.addJob("ada").submit(2, 1_000).submit(1, 600_000).finish();
      lab.run(10_000);
      expect(runningOf(lab, slow).map(({ index }) => index)).to.deep.equal([2, 2]);
      const other = lab.addJob("bob").submit(1, 1_000).finish();
      lab.run(3_000);
      expect(other.results).to.have.length(1);
    });

    it("withdraws a task that its machine lets run far beyond its limit, and bills at most the limit", () => {
      const lab = labOf(1);
      const job = lab.addJob("ada").submit(1, 30_000, { seconds: 10 }).finish();
      lab.run(1_000);
      lab.machines[0].isFrozen = true;
      lab.run(75_000, 1_000);
      lab.machines[0].isFrozen = false;
      lab.runUntil(() => job.outcome, 1_000);
      expect(lab.starts).to.have.length(2);
      expect(job.results[0].micros).to.equal(10e6);
    });

    it("moves a task away from a machine that cannot run it", () => {
      const lab = labOf(8, 1);
      lab.machines[0].alter = () => ({ refusal: "It lacks the disk." });
      const job = lab.addJob("ada").submit(1, 100).finish();
      lab.runUntil(() => job.outcome);
      expect(lab.starts.map(({ machine }) => machine)).to.deep.equal(["pc-0", "pc-1"]);
    });

    it("says why all machines decline a job, gives them other jobs meanwhile, and asks them again", () => {
      const lab = labOf(1);
      const [machine] = lab.machines;
      machine.alter = () => ({ refusal: "It lacks the disk." });
      const declined = lab.addJob("ada").submit(1, 100).finish();
      lab.run(2_000);
      expect(declined).to.include({ obstacle: "machine", detail: "pc-0: It lacks the disk." });
      machine.alter = (outcome) => outcome;
      const other = lab.addJob("bob").submit(1, 100).finish();
      lab.run(1_000);
      expect([declined.results.length, other.results.length]).to.deep.equal([0, 1]);
      lab.run(30_000, 500);
      expect(declined.results).to.have.length(1);
    });

    it("stops a withdrawn task, also if the connection was down then, and runs the others", () => {
      const lab = labOf(1);
      const job = lab.addJob("ada").submit(2, 600_000).submit(1, 100).finish();
      lab.run(1_000);
      lab.cut(job);
      for (const index of [1, 0]) job.withdraw(index);
      lab.run(1_000);
      expect(job.results.map(({ code }) => code)).to.deep.equal([WITHDRAWN, WITHDRAWN, 0]);
      expect(lab.starts.map(({ index }) => index)).to.deep.equal([0, 2]);
    });

    it("runs no task twice for a client that died before it heard that the server had it", () => {
      const lab = labOf(1);
      const job = lab.addJob("ada").submit(3, 1_000);
      lab.step(1);
      job.tasks = [];
      job.restart();
      lab.run(300);
      job.submit(4, 1_000).finish();
      lab.runUntil(() => job.outcome);
      expect(job.results.map(({ index }) => index)).to.deep.equal([0, 1, 2, 3]);
    });

    it("ends an open job a day after its client has left, also across restarts", () => {
      const lab = labOf(1);
      const job = lab.addJob("ada");
      lab.run(300);
      job.isOffline = true;
      const statuses = [1, 2].map(() => {
        lab.restart();
        lab.run(20 * 3_600_000, 3_600_000);
        return lab.database.get("SELECT status FROM jobs").status;
      });
      expect(statuses).to.deep.equal(["open", "cancelled"]);
    });

    it("tells a client that a restored server has lost its job", () => {
      const [lab, restored] = [labOf(1), labOf(1)];
      const job = lab.addJob("ada").submit(3, 1_000);
      lab.runUntil(() => job.results.length === 1);
      restored.clients.push(job);
      restored.run(300);
      expect(job.outcome.refusal).to.include("restored from a backup");
    });

    it("takes no confirmation that a client meant for its last connection", async () => {
      const lab = labOf(1);
      const job = lab.addJob("ada").submit(1, 1).finish();
      const written = Promise.withResolvers();
      let outcome: unknown;
      const session = new JobSession({
        ...{ user: "ada", name: job.name, onBlocked() {}, onResult: () => written.promise },
        onEnd: (given) => (outcome = given),
      });
      lab.run(200);
      job.isOffline = true;
      const reader = Object.assign(lab.addReader(job), { session });
      lab.run(2_000);
      lab.cut(reader);
      // The result is written between the new connection's first message and the server's answer.
      const process = lab.process;
      lab.process = (arrivals) => Object.assign(lab, { held: arrivals });
      lab.step(100);
      written.resolve();
      await written.promise;
      lab.process = (arrivals) => process.call(lab, [...lab.held.splice(0), ...arrivals]);
      lab.run(300);
      await written.promise;
      lab.run(300);
      expect(outcome).to.deep.equal({ isCancelled: false });
    });

    for (const awayMs of [0, 60_000]) {
      it(`gives each result once to a client that returns ${awayMs} ms after a backup was restored`, () => {
        using folder = mkdtempDisposableSync(join(tmpdir(), "conun-"));
        const backup = join(folder.path, "backup.db");
        const lab = labOf(2);
        const job = lab.addJob("ada").submit(1, 1).submit(1, 5_000).submit(1, 9_000).finish();
        lab.run(2_000);
        lab.database.copyTo(backup);
        lab.runUntil(() => job.results.length === 2);
        lab.run(3_000);
        // The restored server gets the last task's result first, and gives it the position of the one that it has lost.
        using restored = new Database(backup);
        Object.assign(lab, { database: restored }).restart();
        job.isOffline = true;
        lab.run(awayMs);
        job.isOffline = false;
        lab.runUntil(() => job.outcome);
        expect([job.results.map(({ index }) => index), job.outcome]).to.deep.equal([[0, 1, 2], { isCancelled: false }]);
        expect(restored.get("SELECT fetched FROM jobs").fetched).to.equal(3);
      });
    }
  });

  describe("with spot checks of long tasks in a full lab", () => {
    /** @returns The rounds of 20 s that 40 tasks take on eight threads, and how many of three checks have ended by then. */
    function run(memoryMib) {
      const lab = new SimulatedLab();
      for (const _ of [1, 2]) lab.addMachine(4, memoryMib, 0, 1);
      const job = lab.addJob("ada").submit(40, 20_000).finish();
      const began = lab.now;
      lab.run(1_000);
      const checks = lab.addJob("ada", "checks", { checks: job.name });
      for (const results of [8, 16, 24]) {
        lab.runUntil(() => job.results.length >= results);
        const { index, position, machine } = job.results.at(-1);
        checks.session.repeat({ task: index, position, avoid: [machine], replaces: false });
      }
      lab.runUntil(() => job.outcome);
      return [Math.floor((lab.now - began) / 20_000), checks.results.length];
    }

    it("runs them in the background, so that the job takes no further round", () => {
      expect(run(5)).to.deep.equal([5, 3]);
    });

    it("gives them ordinary threads if no memory is left for a further task", () => {
      expect(run(4)).to.deep.equal([6, 3]);
    });
  });

  describe("with a job that others read or stop", () => {
    it("gives its results again to its user and the administrator alone, for two weeks after they were fetched", () => {
      const lab = labOf(1);
      const job = lab.addJob("ada").submit(3, 1).finish();
      lab.runUntil(() => job.outcome);
      lab.run(29 * DAY_MS, DAY_MS);
      const identities = [{ name: "ada" }, { name: "admin", isAdministrator: true }, { name: "bob" }];
      const readers = identities.map((identity) => lab.addReader(job, identity));
      lab.run(1_000);
      expect(readers.map(({ results }) => results.length)).to.deep.equal([3, 3, 0]);
      expect(readers[2].outcome.code).to.equal("JOB_PRIVATE");
      lab.run(2 * DAY_MS, DAY_MS);
      const late = lab.addReader(job);
      lab.run(1_000);
      expect(late.outcome.refusal).to.include("no longer keeps");
    });

    it("keeps results that only the administrator has read, and lets no reader change the job", () => {
      const lab = labOf(1);
      const job = lab.addJob("ada").submit(2, 1_000).finish();
      lab.run(300);
      job.isOffline = true;
      const [reading, cancelling] = [1, 2].map(() => lab.addReader(job, { name: "admin", isAdministrator: true }));
      cancelling.session.cancel();
      lab.runUntil(() => reading.outcome);
      lab.run(30 * DAY_MS, DAY_MS);
      job.isOffline = false;
      lab.runUntil(() => job.outcome);
      expect([job.results.length, cancelling.outcome.code]).to.deep.equal([2, "JOB_PRIVATE"]);
    });

    it("deletes the oldest fetched results when their user needs the room", () => {
      const lab = labOf(1);
      // Each job keeps about 2,000 bytes of inputs, and as many of outputs.
      lab.quota = { ...lab.quota, bytes: 10_000 };
      const jobs = [1, 2, 3].map(() => {
        const job = lab.addJob("ada").submit(2, 1, { padding: 1_000 }).finish();
        lab.run(3_000);
        return job;
      });
      const readers = jobs.map((job) => lab.addReader(job));
      lab.run(1_000);
      expect(readers.map(({ results }) => results.length)).to.deep.equal([0, 2, 2]);
    });

    it("gives the later results of a job whose first ones it has deleted, and says how many are missing", () => {
      const lab = labOf(1);
      const job = lab.addJob("ada").submit(2, 1).submit(1, 10_000).finish();
      lab.runUntil(() => job.results.length === 2);
      lab.run(300);
      job.isOffline = true;
      lab.run(20_000, 1_000);
      lab.run(31 * DAY_MS, DAY_MS);
      const reader = lab.addReader(job);
      lab.runUntil(() => reader.outcome);
      expect(reader.results.map(({ index }) => index)).to.deep.equal([2]);
      expect(reader.outcome.refusal).to.include("no longer keeps 2 of");
    });

    it("lets the running tasks of a stopped job finish, also through a restart, unless it is stopped now", () => {
      const lab = labOf(2);
      const [gently, now] = ["ada", "bob"].map((user) => lab.addJob(user).submit(5, 60_000).finish());
      lab.run(1_000);
      lab.stop(gently, false);
      lab.stop(now, true);
      lab.run(300);
      lab.restart();
      lab.runUntil(() => gently.outcome && now.outcome, 1_000);
      expect([gently.results.length, now.results.length, lab.starts.length]).to.deep.equal([1, 0, 2]);
      expect([gently.outcome, now.outcome]).to.deep.equal([{ isCancelled: true }, { isCancelled: true }]);
    });
  });

  describe("between users", () => {
    it("gives the next free threads to small jobs behind a large one", () => {
      const lab = labOf(2, 2);
      const large = lab.addJob("ada").submit(1_000, 300_000).finish();
      lab.run(60_000, 5_000);
      const small = [lab.addJob("bob").submit(3, 1_000).finish(), lab.addJob("eve").submit(12, 1_000).finish()];
      lab.run(280_000, 500);
      expect(small.map(({ results }) => results.length)).to.deep.equal([3, 12]);
      expect(large.results).to.have.length(4);
    });

    it("divides the threads by user, whatever their numbers of jobs", () => {
      const lab = labOf(4, 4);
      const jobs = ["ada", "ada", "bob"].map((user) => lab.addJob(user).submit(50, 60_000));
      lab.run(1_000);
      expect(jobs.map((job) => runningOf(lab, job).length)).to.deep.equal([2, 2, 4]);
    });

    it("gives a single thread to the user who has had less of it", () => {
      const lab = labOf(1);
      const [long, short] = [lab.addJob("ada").submit(3, 60_000), lab.addJob("bob").submit(10, 1_000)];
      lab.runUntil(() => short.results.length === 10, 500);
      expect(long.results).to.have.length(1);
    });

    it("makes room for a task with many threads", () => {
      const lab = labOf(4);
      const small = lab.addJob("ada");
      for (let task = 0; task < 200; task++) small.submit(1, 1_000 + 170 * (task % 7));
      lab.run(3_000);
      const wide = lab.addJob("bob").submit(1, 1_000, { threads: 4 }).finish();
      lab.run(4_000);
      expect(wide.results).to.have.length(1);
    });

    it("keeps that room, although the other user then has the smaller share", () => {
      const lab = labOf(1);
      lab.addJob("ada").submit(1, 3_600_000);
      lab.run(300);
      lab.addMachine(8);
      const small = lab.addJob("bob");
      for (let task = 0; task < 100; task++) small.submit(1, 1_000 + 300 * (task % 7));
      lab.run(1_000);
      const wide = lab.addJob("ada").submit(1, 1_000, { threads: 8 }).finish();
      lab.run(6_000);
      expect(wide.results).to.have.length(1);
    });

    it("fills the threads beside a task that takes most of the memory, and makes room for such a task", () => {
      const lab = labOf(4);
      const small = lab.addJob("ada");
      for (let task = 0; task < 200; task++) small.submit(1, 1_000 + 170 * (task % 7), { memoryMib: 250 });
      lab.run(3_000);
      const large = lab.addJob("bob").submit(1, 60_000, { memoryMib: 1_000 });
      lab.run(4_000);
      small.finish("cancel");
      const tiny = lab.addJob("eve").submit(9, 60_000);
      lab.run(1_000);
      expect([small, large, tiny].map((job) => runningOf(lab, job).length)).to.deep.equal([0, 1, 3]);
    });

    it("cancels the jobs of a revoked user", () => {
      const lab = labOf(1);
      const job = lab.addJob("ada").submit(2, 600_000);
      lab.run(1_000);
      lab.quota = { ...lab.quota, isRevoked: true };
      lab.run(2_000);
      expect([job.outcome, runningOf(lab, job)]).to.deep.equal([{ isCancelled: true, isRevoked: true }, []]);
    });

    it("sends short tasks ahead, and takes them back from behind a long one", () => {
      const lab = labOf(1);
      const job = lab.addJob("ada").submit(5, 1).submit(1, 600_000).submit(30, 1);
      lab.run(30, 1);
      const assigned = () => lab.database.get("SELECT count(*) AS n FROM tasks WHERE status = 'assigned'").n;
      expect(assigned()).to.be.greaterThan(10);
      lab.run(3_000);
      expect(assigned()).to.equal(1);
      lab.addMachine(1);
      lab.run(200, 1);
      expect(job.results).to.have.length(35);
    });

    it("keeps jobs of the same name apart", () => {
      const lab = labOf(1);
      const own = lab.addJob("ada", "sweep").submit(2, 1).finish();
      const other = lab.addJob("bob", "sweep").finish("cancel");
      lab.runUntil(() => own.outcome && other.outcome);
      expect([own.results.length, other.results.length]).to.deep.equal([2, 0]);
    });
  });

  describe("within its limits", () => {
    it("fails a task whose output is too large, passes on any exit code, and refuses an invalid task", () => {
      const lab = labOf(1);
      const outcomes = [{ output: new Uint8Array(65_537) }, { code: 0xc0000005 }, { code: -1 }];
      lab.machines[0].alter = (outcome) => ({ ...outcome, ...outcomes.shift() });
      const job = lab.addJob("ada").submit(3, 1);
      lab.runUntil(() => job.results.length === 3);
      expect(job.results.map(({ code }) => code)).to.deep.equal([-1, 0xc0000005, 0xffffffff]);
      expect(job.results[0].output).to.equal("The task's output has 65537 bytes, but the limit is 65536.");
      expect(() => job.submit(1, 1, { seconds: 1.5 })).to.throw("seconds");
      expect(() => job.submit(1, 1, { padding: 65_536 })).to.throw("the limit is 65536");
    });

    it("reserves the time limits of running tasks only, and says when the quota is used up", () => {
      const lab = labOf(4);
      lab.quota = { ...lab.quota, micros: 9 * HOUR_MICROS };
      const job = lab.addJob("ada").submit(100, 3_600_000).finish();
      lab.run(1_000);
      expect(runningOf(lab, job)).to.have.length(2);
      lab.runUntil(() => job.obstacle === "quota", 60_000);
      expect(job.results).to.have.length(5);
      lab.restart();
      lab.run(3_000);
      expect(startsOf(lab, job)).to.have.length(5);

      lab.now += 86_400_000;
      lab.quota = { ...lab.quota, period: { from: Math.floor(lab.now / 86_400_000), until: 2 ** 20 } };
      lab.run(3_000);
      expect([runningOf(lab, job).length, job.obstacle]).to.deep.equal([2, null]);
    });

    it("keeps the results of an absent client, and starts no more tasks when they fill its storage", () => {
      const lab = labOf(1);
      const job = lab.addJob("ada").submit(20, 1_000, { padding: 1_000 }).finish();
      lab.run(300);
      job.isOffline = true;
      lab.quota = { ...lab.quota, bytes: 5_000 };
      lab.run(30_000);
      lab.run(30 * 86_400_000, 86_400_000);
      expect(lab.starts).to.have.length(5);
      job.isOffline = false;
      lab.runUntil(() => job.outcome);
      expect(job.results).to.have.length(20);
    });

    it("refuses inputs beyond the storage quota, and says when no machine is large enough", () => {
      const lab = labOf(2);
      lab.quota = { ...lab.quota, bytes: 5_000 };
      const [large, wide] = [lab.addJob("ada").submit(9, 1, { padding: 1_000 }), lab.addJob("bob")];
      wide.submit(1, 1, { threads: 3 });
      lab.run(2_000);
      expect(large.outcome.refusal).to.include("storage quota of 5000 bytes");
      expect(wide.obstacle).to.equal("machine");
    });
  });
});

import { readFileSync } from "node:fs";
import { setImmediate, setTimeout as sleep } from "node:timers/promises";
import { inputRegion, type TaskLimits } from "@conun/vm";
import { useSuspender } from "@conun/vm/internal";
import { createPool } from "@conun/vm/pool";
import { expect } from "chai";
import * as programs from "../lib/programs.ts";

const limits: TaskLimits = { steps: 3n * 10n ** 9n, pages: 64, outputBytes: 1 << 20 };
const nothing = inputRegion({ stdin: new Uint8Array(0) });

const statOf = (pid: number) => readFileSync(`/proc/${pid}/stat`, "utf8").split(" ");
const cpuTicks = (pid: number) => Number(statOf(pid)[13]);

describe("pool: pause", function () {
  this.timeout(60_000);

  it("tasks stand still in the middle, urgent ones run, and all go on where they were", async function () {
    if (process.platform !== "linux") this.skip();
    await using pool = createPool({ size: 1, memoryMiB: 64 });
    const endless = (await pool.load(programs.endless)).programId;
    const exits = (await pool.load(programs.exits)).programId;
    const [pid = 0] = pool.pids;
    const idle = cpuTicks(pid);
    const running = pool.run(endless, nothing, limits, { timeoutMs: 20_000 });
    while (cpuTicks(pid) < idle + 20) await sleep(10);

    pool.pause();
    while (statOf(pid)[2] !== "T") await sleep(10);
    const before = cpuTicks(pid);
    const waiting = pool.run(exits, nothing, limits).then(() => "ran");
    expect((await pool.run(exits, nothing, limits, { urgent: true })).code).to.equal(7);
    expect((await pool.run(exits, nothing, limits, { urgent: true })).code).to.equal(7);
    expect(await Promise.race([waiting, sleep(300, "waits")])).to.equal("waits");
    expect(cpuTicks(pid)).to.equal(before);

    pool.resume();
    expect((await running).steps).to.equal(limits.steps);
    // The pool now ends this process, as it has one too many. Its counters stay until the event loop reaps it.
    expect(cpuTicks(pid)).to.be.above(before);
    expect(await waiting).to.equal("ran");
  });

  it("a system without signals keeps a task by its suspender, and repeats the task if that fails", async () => {
    for (const works of [true, false]) {
      const calls = [];
      useSuspender({
        suspend: (pid) => calls.push(["suspend", pid]) > 0 && works,
        resume: (pid) => calls.push(["resume", pid]),
      });
      using _restored = { [Symbol.dispose]: () => useSuspender(undefined) };
      await using pool = createPool({ size: 1, memoryMiB: 64 });
      const { programId } = await pool.load(programs.endless);
      const [pid] = pool.pids;
      const running = pool.run(programId, nothing, { ...limits, steps: 10n ** 8n });
      await setImmediate();
      pool.pause();
      pool.resume();
      expect((await running).steps).to.equal(10n ** 8n);
      expect(calls).to.deep.equal([["suspend", pid], ...(works ? [["resume", pid]] : [])]);
      expect(pool.pids.includes(pid)).to.equal(works);
    }
  });

  it("loading and spare tasks do not wait for a running task, and other tasks do", async () => {
    await using pool = createPool({ size: 1, memoryMiB: 64 });
    const endless = (await pool.load(programs.endless)).programId;
    const stop = new AbortController();
    const running = pool.run(endless, nothing, { ...limits, steps: 2n ** 60n }, stop).catch(() => "stopped");
    const exits = (await pool.load(programs.exits)).programId;
    const order: string[] = [];
    const waiting = pool.run(exits, nothing, limits).then(() => order.push("ordinary"));
    for (const name of ["spare", "spare again"]) {
      await pool.run(exits, nothing, limits, { spare: true });
      order.push(name);
    }
    expect(pool.pids).to.have.length(2);
    stop.abort();
    await Promise.all([running, waiting]);
    expect(order).to.deep.equal(["spare", "spare again", "ordinary"]);
  });

  it("a pause does not count as the task's time, and its task can be aborted", async () => {
    await using pool = createPool({ size: 1, memoryMiB: 64 });
    const endless = (await pool.load(programs.endless)).programId;
    const running = pool.run(endless, nothing, { ...limits, steps: 2n ** 40n }, { timeoutMs: 700 });
    const outcome = running.then(
      () => "ended",
      ({ code }) => code,
    );
    await sleep(100);
    pool.pause();
    expect(await Promise.race([outcome, sleep(900, "waits")])).to.equal("waits");
    pool.resume();
    expect(await outcome).to.equal("host-timeout");

    const stop = new AbortController();
    const aborted = pool.run(endless, nothing, limits, { signal: stop.signal }).catch((error: Error) => error.message);
    await sleep(50);
    pool.pause();
    stop.abort(new Error("no more"));
    expect(await aborted).to.equal("no more");
  });
});

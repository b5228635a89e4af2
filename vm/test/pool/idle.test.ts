import { existsSync, readlinkSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { inputRegion, pin, type TaskLimits } from "@conun/vm";
import { TracePool } from "@conun/vm/internal/pool";
import { createPool } from "@conun/vm/pool";
import { expect } from "chai";
import { echo, endless, exits } from "../lib/programs.ts";

const limits: TaskLimits = { steps: 2n * 10n ** 8n, pages: 16, outputBytes: 1024 };
const region = inputRegion({ stdin: new Uint8Array(0) });

async function until(holds: () => boolean): Promise<void> {
  const end = Date.now() + 50_000;
  while (!holds() && Date.now() < end) await sleep(10);
  expect(holds(), String(holds)).to.equal(true);
}

describe("processes without work", function () {
  this.timeout(120_000);

  it("end, but none that works, and others run what is still loaded", async () => {
    await using pool = createPool({ size: 2, memoryMiB: 64, idleMs: 10 });
    const [short, long] = [await pool.load(exits), await pool.load(endless)];
    expect((await pool.run(long.programId, region, limits)).steps).to.equal(limits.steps);
    await until(() => pool.pids.length === 0);
    expect((await pool.run(short.programId, region, limits)).code).to.equal(7);
    await until(() => pool.pids.length === 0);
  });

  it("leave no folder behind", async function () {
    if (process.platform !== "linux") this.skip();
    await using pool = createPool({ size: 1, memoryMiB: 64, idleMs: 10 });
    await pool.start();
    const folder = readlinkSync(`/proc/${pool.pids[0]}/cwd`);
    await until(() => !existsSync(folder));
  });

  it("stay while they hold a trace", async () => {
    await using pool = new TracePool({ size: 1, idleMs: 10 });
    const task = { program: echo, programId: pin(echo).id, region, limits };
    const trace = pool.trace(task);
    const end = await trace.end();
    await sleep(100);
    expect(pool.pids).to.have.length(1);
    trace.close();
    await until(() => pool.pids.length === 0);
    expect(await pool.trace(task).end()).to.deep.equal(end);
  });
});

import { readFileSync } from "node:fs";
import { inputRegion } from "@conun/vm";
import type { Pool } from "@conun/vm/internal/pool";
import { createPool } from "@conun/vm/pool";
import { expect } from "chai";
import { WorkerError } from "../../src/errors.ts";
import { Computer } from "../../src/runtime/computer.ts";
import { poolExecute, type Task } from "../../src/runtime/execute.ts";
import { specOf } from "../lib/samples.ts";

/** Takes as many rounds as the first eight bytes of its input say. */
const PROGRAM = readFileSync(new URL("../../../bench/kernels/fold.wasm", import.meta.url));

function inputOf(rounds: bigint): Uint8Array {
  const stdin = new Uint8Array(64);
  new DataView(stdin.buffer).setBigUint64(0, rounds, true);
  return inputRegion({ stdin });
}

describe("tasks on a pool", function () {
  this.timeout(60_000);
  const never = new AbortController().signal;
  let pool: Pool;
  let tasks: Task[];
  /** Requests to the pool's processes. */
  const asked = { run: 0, runMany: 0 };

  before(async () => {
    pool = createPool({ size: 1, lowPriority: false });
    const { programId } = await pool.load(PROGRAM);
    const limits = { ...specOf().limits, steps: 10n ** 13n, pages: 256n, outputBytes: 100n };
    tasks = Array.from({ length: 40 }, (_, index) => {
      const input = inputOf(BigInt(index));
      return { jobId: "0x", programId, index: BigInt(index), input, limits, timeoutSeconds: 30 };
    });
    for (const name of ["run", "runMany"] as const) {
      const method = pool[name].bind(pool) as (...args: unknown[]) => never;
      const counted = (...args: unknown[]) => {
        asked[name]++;
        return method(...args);
      };
      Object.assign(pool, { [name]: counted });
    }
  });
  beforeEach(() => Object.assign(asked, { run: 0, runMany: 0 }));
  after(() => pool.stop());

  it("short ones are handed over several at a time, with the results that they have alone", async () => {
    const computer = new Computer(poolExecute(pool), 2);
    const alone = await computer.run({ tasks, signal: never });
    expect(asked).to.deep.equal({ run: 40, runMany: 0 });
    asked.run = 0;
    const done: number[] = [];
    const together = await computer.run({ tasks, taskSeconds: 0.02, signal: never, onDone: () => done.push(1) });
    expect(together.outcomes).to.deep.equal(alone.outcomes);
    expect(done.length).to.equal(40);
    expect(asked.runMany).to.be.within(4, 12);
    expect(asked.run).to.be.below(5);
  });

  it("where one fails, that one is named and the others have their results", async () => {
    const execute = poolExecute(pool);
    const group = Symbol();
    const inputs = [1n, 10n ** 11n, 3n].map(inputOf);
    const ended = await Promise.allSettled(
      inputs.map((input) => execute({ ...(tasks[0] as Task), input, group, timeoutSeconds: 2 }, never)),
    );
    expect(ended.map(({ status }) => status)).to.deep.equal(["fulfilled", "rejected", "fulfilled"]);
    expect(asked).to.deep.equal({ run: 3, runMany: 1 });
    expect((ended[1] as PromiseRejectedResult).reason).to.be.instanceOf(WorkerError);
  });

  it("go on in the same process after a terminal's Ctrl-C: a stopping worker may want to finish them", async () => {
    const [task] = tasks as [Task];
    const outcome = await poolExecute(pool)(task, never);
    const { pids } = pool;
    for (const pid of pids) process.kill(pid, "SIGINT");
    expect(await poolExecute(pool)(task, never)).to.deep.equal(outcome);
    expect(pool.pids).to.deep.equal(pids);
  });
});

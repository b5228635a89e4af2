import { compileProgram, inputRegion, pin, Runner } from "@conun/vm";
import type { Pool } from "@conun/vm/internal/pool";
import { createPool } from "@conun/vm/pool";
import { expect } from "chai";
import { WorkerError } from "../../src/errors.ts";
import { type Execute, poolReplay, type Task } from "../../src/runtime/execute.ts";
import { PRIMES, primesUpTo } from "../lib/stage.ts";

const { module } = pin(PRIMES);
const program = compileProgram(module);
const runner = new Runner();
const honest: Execute = async ({ input, limits }) => {
  const { kind, code, output, steps } = runner.run(program, input, {
    ...limits,
    pages: Number(limits.pages),
    outputBytes: Number(limits.outputBytes),
  });
  return { kind, code, output, steps };
};

function task(limit: number, steps = 10n ** 9n): Task {
  const [input] = primesUpTo(limit);
  return {
    jobId: `0x${"ab".repeat(32)}`,
    programId: program.id,
    index: 5n,
    input: inputRegion(input as NonNullable<typeof input>),
    limits: { steps, pages: 1000n, outputBytes: 100n },
    timeoutSeconds: 60,
  };
}

describe("runtime: replay on the interpreter", function () {
  this.timeout(30_000);
  const { signal } = new AbortController();
  let pool: Pool;
  before(async () => {
    pool = createPool({ size: 1, memoryMiB: 512, lowPriority: false });
    expect((await pool.load(PRIMES)).programId).to.equal(program.id);
  });
  after(() => pool.stop());

  it("gives the engine's result, also of tasks that trap", async () => {
    for (const one of [task(1000), task(1000, 1000n)]) {
      const { kind, code, steps } = await honest(one, signal);
      expect(await poolReplay(pool)(one, signal)).to.include({ kind, code, steps });
    }
  });

  it("leaves this process free meanwhile", async () => {
    let turns = 0;
    const timer = setInterval(() => turns++, 1);
    await poolReplay(pool)(task(10_000_000), signal);
    clearInterval(timer);
    expect(turns).to.be.above(10);
  });

  it("stops when it is aborted, and its process with it", async () => {
    const replay = poolReplay(pool);
    const stopping = new AbortController();
    await replay(task(10), signal);
    const [pid = 0] = pool.pids;
    const began = Date.now();
    setTimeout(() => stopping.abort(new Error("over")), 50);
    const ended = await replay(task(60_000_000), stopping.signal).catch(({ message }) => message);
    expect([ended, Date.now() - began < 5000]).to.deep.equal(["over", true]);
    expect((await replay(task(10), signal)).kind).to.equal("halted");
    expect(pool.pids).to.not.include(pid);
  });

  it("blames this machine where it cannot replay a task", async () => {
    const empty = createPool({ size: 1 });
    const error = await poolReplay(empty)(task(10), signal).catch((thrown: unknown) => thrown);
    await empty.stop();
    expect(error).to.be.instanceOf(WorkerError).with.property("code", "HOST_FAILURE");
  });
});

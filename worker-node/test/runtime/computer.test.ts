import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "chai";
import { Computer } from "../../src/runtime/computer.ts";
import type { Execute, Outcome, Task } from "../../src/runtime/execute.ts";
import { needsInTrustedLab } from "../../src/strategy/background-checks.ts";
import { specOf } from "../lib/samples.ts";

const OUTCOME: Outcome = { kind: "halted", code: 0, output: new Uint8Array(), steps: 1n };

function tasks(count: number, name: string): Task[] {
  const rest = { programId: "0x" as never, input: new Uint8Array(), limits: specOf().limits, timeoutSeconds: 1 };
  return Array.from({ length: count }, (_, i) => ({ ...rest, jobId: name, index: BigInt(i) }));
}

describe("computer", () => {
  const never = new AbortController().signal;

  it("keeps all cores busy across the end of a batch, in order", async () => {
    const began: string[] = [];
    let running = 0;
    let most = 0;
    const execute: Execute = async ({ jobId, index }) => {
      began.push(`${jobId}${index}`);
      most = Math.max(most, ++running);
      await sleep(index === 0n ? 20 : 2);
      running--;
      return { ...OUTCOME, steps: index };
    };
    const computer = new Computer(execute, 3);
    const [a, b] = await Promise.all([
      computer.run({ tasks: tasks(4, "a"), signal: never }),
      computer.run({ tasks: tasks(3, "b"), signal: never }),
    ]);
    expect(began).to.deep.equal(["a0", "a1", "a2", "a3", "b0", "b1", "b2"]);
    expect(most).to.equal(3);
    expect(a.outcomes.map(({ steps }) => steps)).to.deep.equal([0n, 1n, 2n, 3n]);
    expect(b.outcomes.length).to.equal(3);
    expect(computer.running).to.equal(0);
  });

  it("drops the rest of a batch as soon as its outputs exceed the limit", async () => {
    let runs = 0;
    const computer = new Computer(async () => ({ ...OUTCOME, steps: BigInt(++runs), output: new Uint8Array(10) }), 1);
    const error = await computer.run({ tasks: tasks(50, "a"), signal: never, maxOutputBytes: 25 }).catch((one) => one);
    expect(error.message).to.include("30 bytes, more than work.max_batch_output_mib");
    expect(runs).to.equal(3);
  });

  it("runs idle batches on some cores, and only while nobody else waits for one", async () => {
    const began: string[] = [];
    let idle = 0;
    let most = 0;
    const execute: Execute = async ({ jobId, index }) => {
      began.push(`${jobId}${index}`);
      if (jobId === "i") most = Math.max(most, ++idle);
      await sleep(3);
      if (jobId === "i") idle--;
      return OUTCOME;
    };
    const computer = new Computer(execute, 3, undefined, 1);
    const looks = computer.run({ tasks: tasks(3, "i"), signal: never, idle: true });
    const own = computer.run({ tasks: tasks(4, "w"), signal: never });
    await Promise.all([looks, own]);
    expect(most).to.equal(1);
    expect(began.slice(0, 5)).to.deep.equal(["i0", "w0", "w1", "w2", "w3"]);
    expect(began.slice(5)).to.deep.equal(["i1", "i2"]);
  });

  it("times execution only: a long task is not handed out to wait, and a spare one starts at once", async () => {
    let now = 0;
    const ends: (() => void)[] = [];
    const execute: Execute = () => new Promise((resolve) => ends.push(() => resolve(OUTCOME)));
    const computer = new Computer(execute, 2, () => now, 1, 1);
    const [a, b] = ["a", "b"].map((name) => computer.run({ tasks: tasks(1, name), signal: never, taskSeconds: 20 }));
    const slice = computer.run({ tasks: tasks(1, "s").map((task) => ({ ...task, spare: true })), signal: never });
    expect(ends).to.have.length(2);
    const seconds: (number | undefined)[] = [];
    for (const [run, end, at] of [
      [slice, 1, 300],
      [a, 0, 20_000],
      [b, 2, 40_000],
    ] as const) {
      now = at;
      ends[end]?.();
      seconds.push((await run)?.coreSeconds);
    }
    expect(seconds).to.deep.equal([0.3, 20, 20]);
  });

  describe("with tasks that reserve resources", () => {
    const GIB = 2 ** 30;
    const needs = (changes) => ({ threads: 1, memoryBytes: GIB, gpus: 0, gpuMemoryBytes: 0, ...changes });

    /** Four threads, 4 GiB, and GPUs of 8 and 24 GiB. Tasks end when the test says so. */
    function machine() {
      const ends = new Map<string, () => void>();
      const execute: Execute = ({ jobId, index }) =>
        new Promise((resolve) => ends.set(`${jobId}${index}`, () => resolve(OUTCOME)));
      const capacity = { threads: 4, backgroundThreads: 1, memoryBytes: 4 * GIB, gpuMemoryBytes: [8 * GIB, 24 * GIB] };
      const computer = new Computer(execute, 5, undefined, 1, 4, () => capacity);
      return {
        run: (name, count, more = {}) => computer.run({ tasks: tasks(count, name), signal: never, ...more }),
        running: () => [...ends.keys()],
        async end(...names: string[]) {
          for (const name of names) {
            ends.get(name)();
            ends.delete(name);
          }
          await new Promise(setImmediate);
        },
      };
    }

    it("lets no narrow task overtake a wide one", async () => {
      const { run, running, end } = machine();
      run("a", 2);
      run("wide", 1, { needs: needs({ threads: 4 }) });
      run("b", 1, { taskSeconds: 0.5 });
      await end("a0");
      expect(running()).to.deep.equal(["a1"]);
      await end("a1");
      expect(running()).to.deep.equal(["wide0"]);
      await end("wide0");
      expect(running()).to.deep.equal(["b0"]);
    });

    it("uses the threads that a task waiting for a GPU or for memory does not need", async () => {
      for (const scarce of [{ gpus: 1, gpuMemoryBytes: 16 * GIB }, { memoryBytes: 3 * GIB }]) {
        const { run, running, end } = machine();
        run("c", 2, { needs: needs(scarce) });
        run("w", 3);
        expect(running()).to.deep.equal(["c0", "w0", "w1"]);
        await end("c0");
        expect(running()).to.deep.equal(["w0", "w1", "c1", "w2"]);
      }
    });

    describe("and background checks", () => {
      const small = needs({ memoryBytes: GIB / 2 });
      const manifest = { rerun: { purpose: "check", background: true } };
      const check = needsInTrustedLab(small, manifest, { backgroundThreads: 1 });

      it("runs one beside a full set of containers, and gives it no task's thread", async () => {
        const { run, running, end } = machine();
        run("check", 2, { needs: check });
        run("a", 6, { needs: small });
        expect(running()).to.deep.equal(["check0", "a0", "a1", "a2", "a3"]);
        await end("a0");
        expect(running()).to.deep.equal(["check0", "a1", "a2", "a3", "a4"]);
        await end("check0");
        expect(running()).to.deep.equal(["a1", "a2", "a3", "a4", "check1"]);
      });

      it("exceeds neither the memory, nor the threads beside WebAssembly, in either order", () => {
        for (const others of [{ needs: needs() }, {}]) {
          const [before, after] = [machine(), machine()];
          before.run("check", 1, { needs: check });
          for (const { run } of [before, after]) run("a", 4, others);
          after.run("check", 1, { needs: check });
          expect(before.running()).to.deep.equal(["check0", "a0", "a1", "a2"]);
          expect(after.running()).to.deep.equal(["a0", "a1", "a2", "a3"]);
        }
      });

      it("takes a wide check, and one that is waited for, as an ordinary task", () => {
        const [wide, capacity] = [needs({ threads: 2 }), { backgroundThreads: 1 }];
        expect(needsInTrustedLab(wide, manifest, capacity)).to.equal(wide);
        for (const other of [{ rerun: { purpose: "check" } }, {}]) {
          expect(needsInTrustedLab(small, other, capacity)).to.equal(small);
        }
      });
    });

    it("frees the place of a wide batch that is given up, and refuses one that can never start", async () => {
      const { run, running } = machine();
      const stop = new AbortController();
      run("a", 1);
      const wide = run("wide", 1, { needs: needs({ threads: 4 }), signal: stop.signal }).catch(() => "stopped");
      run("b", 1);
      stop.abort();
      expect([await wide, running()]).to.deep.equal(["stopped", ["a0", "b0"]]);
      expect(await run("x", 1, { needs: needs({ gpus: 3 }) }).catch(({ code }) => code)).to.equal("HOST_FAILURE");
    });
  });

  it("drops the rest of a batch that fails, and goes on with the next", async () => {
    const began: string[] = [];
    const execute: Execute = async ({ jobId, index }) => {
      began.push(`${jobId}${index}`);
      await sleep(1);
      if (jobId === "a" && index === 1n) throw new Error("no memory");
      return OUTCOME;
    };
    const computer = new Computer(execute, 1);
    const a = computer.run({ tasks: tasks(9, "a"), signal: never });
    const b = computer.run({ tasks: tasks(2, "b"), signal: never });
    expect(await a.catch((error: Error) => error.message)).to.equal("no memory");
    expect((await b).outcomes.length).to.equal(2);
    expect(began).to.deep.equal(["a0", "a1", "b0", "b1"]);
  });

  it("ends a batch by its signal, also one that has not begun", async () => {
    const stop = new AbortController();
    const computer = new Computer(async (_task, signal) => {
      await sleep(1_000, undefined, { signal });
      return OUTCOME;
    }, 1);
    const a = computer.run({ tasks: tasks(2, "a"), signal: stop.signal }).catch((error: Error) => error.message);
    const b = computer.run({ tasks: tasks(2, "b"), signal: stop.signal }).catch((error: Error) => error.message);
    stop.abort(new Error("enough"));
    expect(await Promise.all([a, b])).to.deep.equal(["enough", "enough"]);
    let thrown: unknown;
    await computer.run({ tasks: tasks(1, "c"), signal: stop.signal }).catch((error: unknown) => {
      thrown = error;
    });
    expect(thrown).to.equal(stop.signal.reason);
  });
});

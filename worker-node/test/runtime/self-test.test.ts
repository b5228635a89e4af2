import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { mock } from "node:test";
import { con } from "@conun/sdk";
import { createPool } from "@conun/vm/pool";
import { expect } from "chai";
import { until } from "../../../test/lib/until.ts";
import { wat } from "../../../vm/test/lib/programs.ts";
import { createLog } from "../../src/log.ts";
import { Computer } from "../../src/runtime/computer.ts";
import { type Execute, poolExecute, type Task } from "../../src/runtime/execute.ts";
import { clearFault } from "../../src/runtime/self-test/fault.ts";
import { IdleRepeats } from "../../src/runtime/self-test/idle-repeats.ts";
import { PROGRAM, passesSelfTest } from "../../src/runtime/self-test/known-answer.ts";
import { Soundness } from "../../src/runtime/self-test/soundness.ts";
import { TestedComputer } from "../../src/runtime/self-test/tested-computer.ts";
import { jobOf } from "../lib/samples.ts";
import { spoiled } from "../lib/seats.ts";

const { signal } = new AbortController();

describe("a machine's test of itself", function () {
  this.timeout(60_000);
  const dataDir = mkdtempSync(join(tmpdir(), "conun-self-test-"));
  afterEach(() => void clearFault(dataDir));
  after(() => rmSync(dataDir, { recursive: true, force: true }));

  /** A machine whose tasks take no time. */
  function machine(testEnds?: Promise<void>) {
    const state = { now: 0, tests: 0, runs: 0, isSound: true, isTrusted: false };
    const passes = async () => {
      state.tests++;
      await testEnds;
      return state.isSound;
    };
    const soundness = new Soundness({
      ...{ passes, dataDir, signal, log: createLog("silent"), wake: () => undefined, clock: () => state.now },
    });
    const execute: Execute = async () => {
      state.runs++;
      return { kind: "halted", code: 0, output: Uint8Array.of(1), steps: 1n };
    };
    const inner = new Computer(soundness.repeating(execute), 1);
    const computer = new TestedComputer({ soundness, computer: inner, isTrusted: () => state.isTrusted });
    soundness.start();
    const run = (count: number, pay = 0n, task = {}) => {
      const work = { job: jobOf(), batch: 0n, program: new Uint8Array(), pay: () => pay };
      return computer
        .run({ tasks: Array.from({ length: count }, () => ({ ...task }) as Task), signal, work, taskSeconds: 0 })
        .then(
          () => "done",
          (error: Error) => error.message,
        );
    };
    return { state, soundness, run };
  }

  it("is the program beside it, and tells a sound machine from one that changes a byte", async () => {
    const source = readFileSync(new URL("../../src/runtime/self-test/program.wat", import.meta.url), "utf8");
    expect(PROGRAM.toString("base64")).to.equal(Buffer.from(wat(source)).toString("base64"));
    await using pool = createPool({ size: 1 });
    const execute = poolExecute(pool);
    expect(await passesSelfTest(pool, execute, signal)).to.equal(true);
    expect(await passesSelfTest(pool, async (...asked) => spoiled(await execute(...asked)), signal)).to.equal(false);
  });

  it("starts only one process when it is repeated", async () => {
    await using pool = createPool({ size: 2, idleMs: 100 });
    await passesSelfTest(pool, poolExecute(pool), signal);
    await until("the idle processes have ended", () => pool.pids.length === 0);
    const before = [];
    const execute = (...asked) => {
      before.push(pool.pids.length);
      return poolExecute(pool)(...asked);
    };
    expect(await passesSelfTest(pool, execute, signal)).to.equal(true);
    expect([...before, pool.pids.length]).to.deep.equal([0, 1]);
  });

  it("comes at the start and then after work; a machine that failed is not believed until it is repaired", async () => {
    const first = machine();
    expect([await first.run(1), await first.run(1), first.state.tests]).to.deep.equal(["done", "done", 1]);
    Object.assign(first.state, { now: 10_000, isSound: false });
    expect(await first.run(1)).to.match(/computed a wrong result .* in its self-test/);

    const { state, soundness, run } = machine();
    expect(await run(1)).to.match(/computed a wrong result/);
    for (const isSound of [false, true]) {
      state.isSound = isSound;
      clearFault(dataDir);
      soundness.look();
      expect((await run(1)) === "done").to.equal(isSound);
    }
    expect([state.runs, state.tests]).to.deep.equal([1, 2]);
  });

  it("is neither awaited nor caused by containers, which only a known fault stops", async () => {
    const firstTest = Promise.withResolvers<void>();
    const { state, soundness, run } = machine(firstTest.promise);
    const runContainer = () => run(1, 0n, { executable: { traits: { isDeterministic: false } } });
    expect(await runContainer()).to.equal("done");
    firstTest.resolve();
    await soundness.require();
    state.now = 60_000;
    expect([await runContainer(), state.tests]).to.deep.equal(["done", 1]);
    const running = runContainer();
    soundness.fail("a task");
    expect(await running).to.match(/computed a wrong result/);
  });

  it("repeats a long task on an idle core, gives way to paid work, and repeats at once when far behind", async () => {
    const runs: { task: Task; signal: AbortSignal; end: (byte: number) => void }[] = [];
    const failed: string[] = [];
    const inner: Execute = (task, stop) =>
      new Promise((resolve, reject) => {
        stop.addEventListener("abort", reject, { once: true });
        const end = (byte: number) => resolve({ kind: "halted", code: 0, output: Uint8Array.of(byte), steps: 1n });
        runs.push({ task, signal: stop, end });
      });
    const soundness = { fail: (task: string) => void failed.push(task) };
    const { execute } = new IdleRepeats({ execute: inner, cores: 1, soundness, signal });
    const run = async (index: bigint) => {
      const result = execute(
        { jobId: "0x01", index, twice: true, repeatsWhenIdle: true } as Task,
        new AbortController().signal,
      );
      runs.at(-1)?.end(1);
      await result;
      await new Promise(setImmediate);
    };
    mock.timers.enable({ apis: ["setTimeout"] });
    try {
      await run(0n);
      mock.timers.tick(2_000);
      await run(1n);
      expect(runs[1]?.signal.aborted).to.equal(true);
      await run(2n);
      mock.timers.tick(2_000);
      runs.at(-1)?.end(2);
      await new Promise(setImmediate);
    } finally {
      mock.timers.reset();
    }
    expect(runs.map(({ task }) => `${task.index}${task.twice ? " twice" : ""}`).join()).to.equal("0,0,1,2 twice,0");
    expect(failed).to.deep.equal(["task 0 of job 0x01.."]);
  });

  it("runs a twentieth of the tasks twice, and fewer when much was earned", async () => {
    const { state, run } = machine();
    await run(810, con("1000000"));
    expect(state.runs).to.equal(810 + 40);
    await run(800);
    expect(state.runs).to.equal(850 + 800 + 2);
  });

  it("runs one task in 400 twice in a trusted lab", async () => {
    const { state, run } = machine();
    state.isTrusted = true;
    await run(810);
    expect(state.runs).to.equal(810 + 2);
  });
});

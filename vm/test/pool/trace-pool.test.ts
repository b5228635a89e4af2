import { mkdtemp, rm } from "node:fs/promises";
import { getPriority, tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { HostFailure, initialOpening, inputRegion, lower, pin } from "@conun/vm";
import { codeChunk, resumable, TaskTrace, VmError } from "@conun/vm/internal";
import { CodeCache, loweringSeconds, type TracedTask, TracePool } from "@conun/vm/internal/pool";
import { expect } from "chai";
import { pinCode } from "../../src/pool/pinned-code.ts";
import { withCustomSection } from "../../src/wasm/sections.ts";
import { echo, endless } from "../lib/programs.ts";

const region = inputRegion({ stdin: new TextEncoder().encode("hello") });

function taskOf(program: Uint8Array, steps = 2n ** 39n): TracedTask {
  return { program, programId: pin(program).id, region, limits: { steps, pages: 16, outputBytes: 1024 } };
}

const thrownBy = (promise: Promise<unknown>): Promise<unknown> =>
  promise.then(
    () => expect.fail("must be rejected"),
    (error: unknown) => error,
  );

describe("traces in processes of their own", function () {
  this.timeout(120_000);
  const short = taskOf(echo);
  const here = new TaskTrace(lower(pin(echo).module), { ...short.limits, input: region, outputLimit: 1024 });
  let pool: TracePool;
  afterEach(() => pool.stop());

  it("tell what a trace in this thread tells, also after their process was killed, and refuse another program", async () => {
    pool = new TracePool({ size: 1 });
    const trace = pool.trace(short);
    const end = await trace.end();
    expect(end).to.deep.equal(await here.end());
    expect(trace.replayed).to.equal(end.steps);
    const steps = [7, 0, 2 ** 34, 3];
    expect(await trace.statesAt(steps)).to.deep.equal(await here.statesAt(steps));
    const wrong = await thrownBy(pool.trace({ ...short, programId: pin(endless).id }).end());
    expect(String(wrong)).to.contain(`not ${pin(endless).id}`);
    const asked = thrownBy(pool.trace(taskOf(endless)).end());
    process.kill(pool.pids[0] as number, "SIGKILL");
    expect(await asked).to.be.instanceOf(HostFailure);
    expect(await trace.stepProofAt(5)).to.deep.equal(await here.stepProofAt(5));
  });

  it("show the first state, and any number of chunks of code by one process", async () => {
    pool = new TracePool({ size: 2 });
    const image = lower(pin(echo).module);
    const indices = [0, 1, 2 ** 30];
    const shown = await Promise.all(indices.map((index) => pool.trace(short).code(index)));
    expect(shown).to.deep.equal(indices.map((index) => codeChunk(image, index)));
    expect(await pool.trace(short).start()).to.deep.equal(initialOpening(image, region));
    expect(pool.pids).to.have.length(1);
  });

  it("take pinned code from the cache, and pin what is not there", async () => {
    const cache = await mkdtemp(join(tmpdir(), "conun-traces-"));
    const large = (filling: number) => withCustomSection(echo, "filling", new Uint8Array(300_000).fill(filling));
    try {
      await new CodeCache(cache).pin(large(0));
      await new CodeCache(cache).codeOf(large(2), () => pinCode(endless));
      const endOf = async (filling: number) => {
        pool = new TracePool({ size: 1, cache });
        return await pool
          .trace(taskOf(large(filling)))
          .end()
          .finally(() => pool.stop());
      };
      for (const filling of [0, 1]) expect(await endOf(filling)).to.deep.equal(await here.end());
      expect(String(await thrownBy(endOf(2))), "other code was kept for it").to.contain(`not ${short.programId}`);
    } finally {
      await rm(cache, { recursive: true });
    }
  });

  it("run on all cores at the usual priority; a long one keeps no other waiting, and goes on where it gave way", async () => {
    pool = new TracePool({ size: 2 });
    const stop = new AbortController();
    const long = [pool.trace(taskOf(endless)), pool.trace(taskOf(endless))] as const;
    const asked = long.map((trace) => thrownBy(trace.end({ signal: stop.signal })));
    while (long.some(({ replayed }) => replayed < 2 ** 24)) await sleep(20);
    expect(pool.busy).to.equal(2);
    expect(pool.pids.map((pid) => getPriority(pid))).to.deep.equal([getPriority(), getPriority()]);
    expect(await pool.trace(short).end()).to.deep.equal(await here.end());
    stop.abort(new Error("later"));
    expect(await Promise.all(asked)).to.deep.equal([stop.signal.reason, stop.signal.reason]);
    expect(pool.busy).to.equal(0);

    const [trace] = long;
    const reached = trace.replayed;
    await trace.statesAt([reached + 1]);
    expect(trace.replayed - reached).to.be.below(reached / 2);
    const last = thrownBy(trace.end());
    await pool.stop();
    expect(await last)
      .to.be.instanceOf(VmError)
      .and.include({ code: "pool-stopped" });
    expect(pool.pids).to.deep.equal([]);
  });
});

describe("the estimated time of lowering", () => {
  it("allows for the code that checkpoints add", () => {
    expect(loweringSeconds(resumable(echo)) / loweringSeconds(echo)).to.be.within(2, 2.2);
  });
});

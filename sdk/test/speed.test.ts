import { TrapReason } from "@conun/vm";
import { cpuStopwatch } from "@conun/vm/internal";
import { expect } from "chai";
import { discounted } from "../src/requester/plan/calibration.ts";
import { SpeedMeter } from "../src/requester/plan/speed.ts";
import { timingOfSamples } from "../src/requester/plan/start-up.ts";

const SLICE = 2_000_000_000n;
const WHOLE = 2n ** 39n;
const halted = (steps: bigint, cpuSeconds?: number) => ({ kind: "halted", code: 0, steps, cpuSeconds });
const cutOff = (cpuSeconds: number) => ({ kind: "trapped", code: TrapReason.outOfSteps, steps: SLICE, cpuSeconds });

/** A meter after trial runs with these step limits, on a runtime that gives these results in turn. */
async function meterAfter(limits, results, machine = 1) {
  const runs = [];
  const run = async (task) => results[runs.push(task) - 1];
  const meter = new SpeedMeter({ threads: 1, run }, undefined, () => machine);
  for (const steps of limits) await meter.run({ limits: { steps } });
  return { meter, runs, speed: async () => (await meter.timed({})).speed };
}

describe("the speed of a program", () => {
  it("is that of a repeated slice, where the first runs were slowed by compiling", async () => {
    const { runs, speed } = await meterAfter([SLICE, WHOLE], [cutOff(0.5), halted(10n ** 10n, 3), cutOff(0.25)]);
    expect(await speed()).to.equal(8e9);
    expect(await speed()).to.equal(8e9);
    expect(runs.map(({ isRepeat }) => isRepeat)).to.deep.equal([undefined, undefined, true]);
    expect(runs.map(({ isCutOff }) => isCutOff)).to.deep.equal([undefined, undefined, true]);
  });

  it("does not count the seconds in which a sole short task was compiled", async () => {
    const { speed } = await meterAfter([SLICE], [halted(10n ** 9n, 2.3), halted(10n ** 9n, 0.25)]);
    expect(await speed()).to.equal(4e9);
  });

  it("is that of long runs, even if their start was faster", async () => {
    const results = [cutOff(0.25), halted(10n ** 10n, 10), halted(7n * 10n ** 10n, 30)];
    const { runs, speed } = await meterAfter([SLICE, WHOLE, WHOLE], results);
    expect(await speed()).to.equal(2e9);
    expect(runs).to.have.length(3);
  });

  it("is corrected for this machine, and a slow slice is not repeated", async () => {
    const { runs, speed } = await meterAfter([SLICE], [cutOff(10)], 0.5);
    expect(await speed()).to.equal(4e8);
    expect(runs).to.have.length(1);
  });

  it("is corrected only for a clear difference between machines, and by a factor of two at most", () => {
    expect([0.01, 0.75, 1.3, 100].map(discounted)).to.deep.equal([0.5, 1, 1, 2]);
    expect(discounted(2.1)).to.be.closeTo(1.5, 1e-9);
  });

  it("is unknown after short tasks, faults, and runs without CPU time", async () => {
    const fault = { ...cutOff(0.001), code: TrapReason.outOfSteps + 1 };
    const { speed } = await meterAfter([SLICE, SLICE, SLICE], [halted(10n ** 8n, 0.01), fault, halted(SLICE)]);
    expect(await speed()).to.equal(undefined);
  });

  it("stays the one with which an early posting was found affordable", async () => {
    const { meter } = await meterAfter([SLICE], [cutOff(0.5), cutOff(0.25), halted(10n ** 10n, 10)]);
    const soFar = { trial: { ended: Promise.resolve() } };
    const largest = async (_, mayStop) => {
      await mayStop(soFar);
      await meter.run({ limits: { steps: WHOLE } });
      return soFar;
    };
    const measured = await meter.around({ largest }).largest({}, async ({ speed }) => speed === 8e9);
    expect(measured?.speed).to.equal(8e9);
  });

  it("does not count the time in which the thread waits", () => {
    const seconds = cpuStopwatch();
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300);
    expect(seconds()).to.be.below(0.15);
  });
});

describe("start-up", () => {
  it("is what a sample took beyond the pace of the fastest", () => {
    const samples = [
      { steps: 1024n, seconds: 2.25 },
      { steps: 2048n, seconds: 0.5 },
    ];
    expect(timingOfSamples(samples, 4096)).to.deep.equal({ taskSeconds: 1, startSeconds: 2 });
  });

  it("is taken out of a trial that ends after the posting", async () => {
    const { meter } = await meterAfter([SLICE], [cutOff(9), cutOff(0.5)]);
    const ended = Promise.resolve({ seconds: 12, meanSteps: 4n * SLICE });
    const { trial } = await meter.timed({ seconds: 9, meanSteps: SLICE, trial: { ended } });
    expect((await trial.ended).timing).to.deep.equal({ taskSeconds: 2, startSeconds: 10 });
  });
});

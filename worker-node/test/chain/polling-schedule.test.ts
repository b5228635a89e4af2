import { LOCAL_CHAIN_ID } from "@conun/sdk";
import { expect } from "chai";
import { type PollingOptions, PollingSchedule } from "../../src/chain/polling-schedule.ts";

describe("polling schedule", () => {
  const scheduleOf = (options: Partial<PollingOptions>, pollingMs = 10, chainId = 1) =>
    new PollingSchedule({
      client: { chainId, pollingMs },
      isBusy: () => true,
      isCalm: () => false,
      isNews: async () => false,
      ...options,
    });
  const timed = async (work: () => Promise<unknown>): Promise<number> => {
    const began = performance.now();
    await work();
    return performance.now() - began;
  };
  const isOver = (pause: Promise<void>, withinMs = 50): Promise<boolean> =>
    Promise.race([pause.then(() => true), new Promise<boolean>((resolve) => setTimeout(resolve, withinMs, false))]);

  it("is slower while nobody is waited for, and looks for strangers less often still", async () => {
    let calm = false;
    const polling = scheduleOf({ isCalm: () => calm }, 10, LOCAL_CHAIN_ID);
    expect(polling.strangersMs).to.equal(0);
    const busy = await timed(polling.pause);
    calm = true;
    expect(await timed(polling.pause))
      .to.be.above(990)
      .and.above(busy);
    expect(polling.strangersMs).to.be.above(1_000);
    expect(scheduleOf({}).strangersMs).to.equal(16_000);
    // Where they leave less time, it is looked more often.
    expect(scheduleOf({ answerSeconds: () => 128 }).strangersMs).to.equal(2_000);
  });

  it("looks at the chain of members twice a second when idle, without a poll for logs", async () => {
    const polling = scheduleOf({ isOwn: true, isBusy: () => false });
    expect(await timed(polling.pause)).to.be.above(490);
    expect([polling.strangersMs, polling.every(10_000)]).to.deep.equal([0, 10_000]);
  });

  it("rests on a development chain while its node tells of no transaction, and nothing depends on the next block", async () => {
    const state = { quietMs: 60_000, busy: false };
    const polling = scheduleOf({ isBusy: () => state.busy, quietMs: () => state.quietMs }, 10, LOCAL_CHAIN_ID);
    for (const end of [
      polling.rouse,
      () => Object.assign(state, { quietMs: 0 }),
      () => Object.assign(state, { busy: true }),
    ]) {
      Object.assign(state, { quietMs: 60_000, busy: false });
      const pause = polling.pause();
      expect(await isOver(pause, 100)).to.equal(false);
      expect(polling.every(10_000)).to.be.above(60_000);
      end();
      await pause;
    }
    expect(polling.every(10_000)).to.equal(10_000);
  });

  it("reads a block that a validator announces at once, unless all cores have work", async () => {
    for (const calm of [false, true]) {
      const polling = scheduleOf({ isOwn: true, isCalm: () => calm }, 60_000);
      const pause = polling.pause();
      polling.rouse();
      expect(await isOver(pause)).to.equal(!calm);
    }
  });

  it("ends for all at once, and early when something is known to have happened", async () => {
    const polling = scheduleOf({}, 60_000);
    const all = [polling.pause(), polling.pause()];
    polling.hurry();
    await Promise.all(all);
    polling.hurry(); // while nobody pauses
    await polling.pause();
    const next = polling.pause();
    expect(await isOver(next)).to.equal(false);
    polling.hurry();
    await next;
  });

  it("rests while nothing depends on the next block, but not on a development chain", async () => {
    let busy = false;
    const polling = scheduleOf({ isBusy: () => busy });
    const pause = polling.pause();
    expect(await isOver(pause, 200)).to.equal(false);
    expect(polling.every(10_000)).to.be.above(600_000);
    busy = true;
    await pause;
    expect(polling.every(10_000)).to.equal(60_000);
    busy = false;
    const hurried = polling.pause();
    polling.hurry();
    await hurried;

    const local = scheduleOf({ isBusy: () => false }, 10, LOCAL_CHAIN_ID);
    expect(await isOver(local.pause(), 200)).to.equal(true);
    expect(local.every(10_000)).to.equal(10_000);
  });
});

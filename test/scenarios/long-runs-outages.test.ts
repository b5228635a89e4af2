// The chain's time is never advanced here, so no deadline can be what moves a run on.
import { mock } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { type Conun, con, type Job } from "@conun/sdk";
import { sendHeartbeat } from "@conun/sdk/internal/pools";
import { httpStorage } from "@conun/sdk/storage";
import { createStorageService } from "@conun/storage-node";
import { expect } from "chai";
import { OfflineWatch } from "../../sdk/src/requester/segments/offline.ts";
import { Hand, type Seat } from "../lib/dispute/hand.ts";
import { BUDGET, forged, inputOf, LONG, PROGRAM, when } from "../lib/long-runs.ts";
import { describeScenarios } from "../lib/scenario.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";
import { until } from "../lib/until.ts";

useSimulation();

describeScenarios(
  "long runs that lose a worker or a checkpoint",
  con("1"),
  (stage) => {
    let skippedMs = 0;
    const service = createStorageService({
      dataDir: null,
      httpPort: 0,
      retention: { unpinnedSeconds: 1 },
      now: () => Date.now() + skippedMs,
    });
    const hands: Hand[] = [];
    let conun: Conun;
    let stopDriving: () => Promise<unknown>;

    before(async () => {
      const { market } = stage();
      await service.start();
      market.defer(() => service.stop());
      while (hands.length < 3) hands.push(await Hand.hire(market, con("20")));
      conun = await market.requester(con("100"), service.url);
      // Only the watch sees the skipped time, which it reads before its first wait.
      const { refresh } = OfflineWatch.prototype;
      mock.method(OfflineWatch.prototype, "refresh", function (...given) {
        const later = performance.now() + skippedMs;
        const clock = mock.method(performance, "now", () => later);
        const refreshing = refresh.apply(this, given);
        clock.mock.restore();
        return refreshing;
      });
    });
    beforeEach(() => passMinute());
    afterEach(() => stopDriving());
    after(() => mock.restoreAll());

    async function passMinute(...dead: Hand[]): Promise<void> {
      for (let beat = 0; beat < 5; beat++) {
        skippedMs += 15_000;
        for (const hand of hands) if (!dead.includes(hand)) await sendHeartbeat(service.url, hand.client.signer);
      }
    }

    const truthOf = (job: Job) => forged(job, (result) => result);

    /** @returns The CID of the outputs, which the run can find only at its own service. */
    async function answer(hand: Hand, job: Job, isStored = true, claimed?: Seat): Promise<string> {
      const said = await truthOf(job);
      const seat = claimed ?? (await hand.claim(job));
      const [cid] = (await hand.publish(job.spec, said)).split(" ");
      if (isStored) await service.storage.put(await httpStorage({ url: stage().market.storage.url }).get(cid));
      await hand.reveal(seat, said, await hand.commit(seat, said), `${cid} ${service.url}`);
      return cid;
    }

    async function drawnFor(job: Job): Promise<Hand> {
      const { exclude } = await job.manifest();
      return hands.find(({ address }) => !exclude.includes(address.toLowerCase()));
    }

    async function started(segments: number, options = {}) {
      const timeouts = { verify: 3_600, execute: 3_600 };
      const job = await conun.map(PROGRAM, [inputOf(segments)], { ...LONG, timeouts, ...options });
      const run = await conun.startLongRun(job, { budget: BUDGET });
      const drive = (): void => {
        const stop = new AbortController();
        const driving = run.drive({ signal: stop.signal }).catch(() => undefined);
        stopDriving = () => {
          stop.abort();
          return driving;
        };
      };
      const laterJob = async (at) => (await when(run, `job ${at}`, ({ jobs }) => jobs.length > at)).jobs[at];
      return { job, run, drive, laterJob };
    }

    for (const hasClaimed of [false, true]) {
      it(`draws again when the confirmer dies ${hasClaimed ? "after" : "before"} its claim`, async () => {
        const { job, run, drive, laterJob } = await started(0.1);
        await answer(hands[0], job);
        drive();
        const abandoned = await laterJob(1);
        const dead = await drawnFor(abandoned);
        if (hasClaimed) await dead.claim(abandoned);
        await passMinute(dead);
        const second = await laterJob(2);
        expect(await drawnFor(second)).to.not.be.oneOf([hands[0], dead]);
        await answer(await drawnFor(second), second);
        expect(await when(run, "the end", ({ tasks }) => tasks[0].status === "ended")).to.include({ confirmed: 1 });
        await until("the first confirmation is closed", async () => (await abandoned.state()).closed);
      });

      it(`waits out an outage ${hasClaimed ? "after" : "before"} the claim if nobody else could confirm`, async () => {
        const { job, run, drive, laterJob } = await started(0.1);
        await answer(hands[0], job);
        drive();
        const confirmation = await laterJob(1);
        const drawn = await drawnFor(confirmation);
        const seat = hasClaimed ? await drawn.claim(confirmation) : undefined;
        // The first minute of a run does not count.
        for (let minute = 0; minute < 2; minute++) {
          await passMinute(hands[1], hands[2]);
          await sleep(1_500);
        }
        expect((await confirmation.state()).closed).to.equal(false);
        await passMinute();
        await answer(drawn, confirmation, true, seat);
        const state = await when(run, "the end", ({ tasks }) => tasks[0].status === "ended");
        expect([state.confirmed, state.jobs.length]).to.deep.equal([1, 2]);
      });
    }

    it("posts a segment again whose worker waits for a dead one", async () => {
      const { job, drive, laterJob } = await started(0.1, { replicas: 2 });
      await hands[1].claim(job, 1);
      await hands[0].commit(await hands[0].claim(job), await truthOf(job));
      await passMinute(hands[1]);
      drive();
      expect((await laterJob(1)).spec.tasksRoot).to.equal(job.spec.tasksRoot);
    });

    it("computes a lost checkpoint again", async () => {
      const { job, run, drive, laterJob } = await started(1.5);
      const cid = await answer(hands[0], job);
      await when(run, "the checkpoint", ({ segments }) => segments === 1);
      await service.storage.unpin(cid);
      await passMinute();
      await service.collect();
      drive();
      await answer(await drawnFor(await laterJob(1)), await laterJob(1), false);
      expect((await laterJob(2)).spec.tasksRoot).to.equal(job.spec.tasksRoot);
      await answer(hands[0], await laterJob(2));
      await answer(hands[0], await laterJob(3));
      await answer(await drawnFor(await laterJob(4)), await laterJob(4));
      const state = await when(run, "the end", ({ tasks }) => tasks[0].status === "ended");
      expect([state.segments, state.confirmed, state.jobs.length]).to.deep.equal([2, 2, 5]);
    });
  },
  { chain: { fillTimeout: 5, revealFloor: 60 }, staffed: false },
);

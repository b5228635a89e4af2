// Home workers claim a segment only after computing it, so they learn of each other's runs from announcements.
import { setTimeout as sleep } from "node:timers/promises";
import { type Conun, con, type LongRun } from "@conun/sdk";
import { announceSegments, fetchRunners } from "@conun/sdk/internal/pools";
import { expect } from "chai";
import { type Signer, Wallet } from "ethers";
import { ORDINARY_STEPS } from "../../sdk/src/protocol/speeds.ts";
import { Hand } from "../lib/dispute/hand.ts";
import { forProofs } from "../lib/dispute/stage.ts";
import { BUDGET, FEE, LONG, PROGRAM } from "../lib/long-runs.ts";
import { relayOf } from "../lib/relay.ts";
import { describeScenarios } from "../lib/scenario.ts";
import { counterInput, counterOutput, runCounter } from "../lib/simulation/counter-program.ts";
import { Machine } from "../lib/simulation/machine.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";
import { until } from "../lib/until.ts";
import type { WorkerProcess } from "../lib/worker.ts";

const SEGMENT_SECONDS = 20;
const SEGMENT_STEPS = BigInt(SEGMENT_SECONDS) * ORDINARY_STEPS;
const NEVER = new AbortController().signal;

const machine = new Machine(1, runCounter);
useSimulation({ isCoarse: true, machineFor: () => machine });

describeScenarios(
  "long runs on home workers",
  con("1"),
  (stage) => {
    let conun: Conun;
    let service: string;
    let workers: WorkerProcess[];

    before(async () => {
      const { market } = stage();
      const relay = relayOf(market);
      market.defer(() => relay.stop());
      await relay.start();
      service = relay.url;
      const config = { work: ['claim = "after"'] };
      workers = await market.staff(...["ada", "bob", "cyd"].map((name) => forProofs(name, { config })));
      conun = await market.requester(con("100"), service);
    });

    let tasks = 0;
    /** Runs one task. The `impostor` announces each of its jobs before the workers see it, and computes nothing. */
    async function measured(segments: number, { sample = false, impostor = undefined as Signer | undefined } = {}) {
      const [task, steps] = [tasks++, BigInt(segments) * SEGMENT_STEPS];
      const options = {
        ...LONG,
        limits: { ...LONG.limits, steps: SEGMENT_STEPS },
        // An audit would count as repeated work, and the market's least audit rate falls with the pay.
        price: { ...LONG.price, taskFee: FEE / 1_000n },
        timeouts: { verify: 1, execute: 600 },
      };
      const [workedMs, began] = [machine.workedMs, Date.now()];
      const signal = (name: NodeJS.Signals) => impostor && workers.map((worker) => worker.signal(name));
      signal("SIGSTOP");
      const job = await conun.map(PROGRAM, [counterInput(task, steps)], options);
      const run = await conun.startLongRun(job, { budget: BUDGET, sample });
      const hasEnded = async (): Promise<boolean> => {
        if (impostor !== undefined) await announceAll(run, impostor);
        signal("SIGCONT");
        await sleep(impostor === undefined ? 2_000 : 250);
        return (await run.state()).tasks[0]?.status === "ended";
      };
      await until("the end", hasEnded, { seconds: 200, context: () => stage().market.logs });
      expect((await run.result(0))?.text()).to.equal(counterOutput(task, steps));
      const inSegments = (ms: number): number => ms / 1000 / SEGMENT_SECONDS;
      return { work: inSegments(machine.workedMs - workedMs), time: inSegments(Date.now() - began) };
    }

    async function announceAll(run: LongRun, impostor: Signer): Promise<void> {
      const announcements = (await run.state()).jobs.slice(-1).map(({ id }) => ({ segment: `${id}/0` }));
      const { nonce, runners } = await fetchRunners(service, [announcements[0].segment], NEVER);
      const isListed = runners[announcements[0].segment]?.includes((await impostor.getAddress()).toLowerCase());
      if (!isListed) await announceSegments(service, impostor, { nonce, announcements }, NEVER);
    }

    it("computes each segment once, and once more to confirm it", async () => {
      expect((await measured(2)).work).to.be.within(4, 4.4);
    });

    it("does not wait for a key without stake", async () => {
      const { work, time } = await measured(1, { sample: true, impostor: Wallet.createRandom() });
      expect([work < 1.2, time < 1.8], `${work} and ${time} segments`).to.deep.equal([true, true]);
    });

    it("waits only once for a staked worker that announces segments and delivers none", async () => {
      const { client } = await Hand.hire(stage().market, con("20"));
      const { work, time } = await measured(3, { sample: true, impostor: client.signer });
      expect(work).to.be.within(3, 3.3);
      expect(time).to.be.within(4.4, 6.5);
    });
  },
  { chain: { fillTimeout: 5, revealFloor: 60 }, staffed: false },
);

import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { setTimeout as sleep } from "node:timers/promises";
import { con, createClient, getGameClock, getJobState, type JobId, type JobSpec } from "@conun/sdk";
import { expect } from "chai";
import { pino } from "pino";
import { RpcService, type ServiceFaults } from "../../../test/lib/rpc/service.ts";
import { createWorker } from "../../src/node.ts";
import { obstaclesIn } from "../../src/services/status/obstacles.ts";
import { Notes } from "../../src/store/notes.ts";
import type { Worker } from "../../src/worker.ts";
import { attack } from "./challenger.ts";
import { primesUpTo, Stage } from "./stage.ts";
import { until } from "./wait.ts";

const [OWNER, OPERATOR, ATTACKER] = [1, 2, 6];

/** Moments of a batch's life, in the order of the worker's transactions: logs are left out from the one that it names on. */
export const MOMENTS = ["posting", "claim", "commitment", "reveal", "settlement"] as const;

export interface GapCase {
  readonly from: (typeof MOMENTS)[number];
  readonly omitsLogs: "all" | "half";
  /** Whether the worker has no second endpoint. */
  readonly alone: boolean;
  /** Whether headers say nothing of logs, so that only the contracts and receipts can tell. */
  readonly noBlooms?: boolean;
}

const LEFT = {
  claim: "a claim that it has not committed to",
  result: "a result that is due",
  challenge: "a challenge that came meanwhile",
} as const;

/** A worker with one endpoint goes on from a place behind what it has to know. */
export interface RestartCase {
  readonly left: keyof typeof LEFT;
  /** Of the endpoint, from the restart on. */
  readonly faults: ServiceFaults;
}

/** A worker whose first endpoint leaves out logs for ten minutes of the chain's time and more. */
export function describeGaps(
  title: string,
  cases: readonly GapCase[],
  restarts: readonly RestartCase[],
  others = false,
): void {
  describe(title, function () {
    this.timeout(300_000);
    let stage: Stage;
    let service: RpcService;
    let worker: Worker | undefined;
    let lines: { msg: string; endpoint?: string }[] = [];

    before(async () => {
      stage = await Stage.open({ answerFloor: others ? 30 : 600, gameFloor: 600 }, { revealFloor: 20 });
      await stage.staff(OWNER, OPERATOR, 0n, con("1000"));
    });
    beforeEach(async () => {
      service = await RpcService.open(stage.node.url);
      lines = [];
    });
    afterEach(async function () {
      if (this.currentTest?.state === "failed")
        process.stderr.write(lines.map((l) => `${JSON.stringify(l)}\n`).join(""));
      await worker?.stop();
      await service.stop();
    });
    after(() => stage?.close());

    async function hire(rpc: readonly string[], dataDir = stage.folder(), stalls = false): Promise<Worker> {
      let runs = 0;
      worker = await createWorker(
        {
          ...{ operator: stage.wallet(OPERATOR), rpc, deployment: stage.deployment, dataDir, lockDir: dataDir },
          log: pino({}, { write: (line) => void lines.push(JSON.parse(line)) }),
          config: { work: { cores: 1, short_batch_seconds: 0 } },
        },
        {
          // The first task is a sample, before the claim.
          execute: (honest) => async (task, signal) => {
            if (stalls && ++runs > 1) await sleep(300_000, undefined, { signal });
            return honest(task, signal);
          },
        },
      );
      await worker.start();
      return worker;
    }
    const post = (more: Partial<JobSpec> = {}) =>
      stage.post({ inputs: primesUpTo(100), ...stage.provable({ challengeWindow: 600, ...more }) });
    const namesOf = async (jobId: JobId) =>
      (await getJobState(stage.requester, { jobId })).timeline.map(({ name }) => name);
    const seen = (jobId: JobId, name: string) =>
      until(name, async () => (await namesOf(jobId)).some((one) => one === name) || undefined);
    const named = () =>
      until("the endpoint is named", () => lines.find(({ msg }) => msg === "an endpoint leaves out logs"));
    async function isPaid(jobId: JobId): Promise<void> {
      await seen(jobId, "ResultRevealed");
      await stage.pass(601);
      await seen(jobId, "AssignmentPaid");
      expect(await namesOf(jobId)).to.not.include.members(["AssignmentExpired"]);
      await until("nothing waits", () => worker?.status().commitments.length === 0 || undefined);
    }
    async function challenged(spec: JobSpec, jobId: JobId): ReturnType<typeof attack> {
      const { deployment, node } = stage;
      const attacker = await createClient({ rpc: node.url, deployment, signer: stage.wallet(ATTACKER) });
      return attack(attacker, spec, jobId).finally(() => attacker.close());
    }
    async function isAnswered({ id }: Awaited<ReturnType<typeof attack>>): Promise<void> {
      const { state } = await until("it is answered", async () => {
        const clock = await getGameClock(stage.requester, { id });
        return clock.state === "challenged" ? undefined : clock;
      });
      expect(state).to.not.equal("over");
    }

    for (const { from, omitsLogs, alone, noBlooms = false } of cases) {
      const how = `${alone ? "alone" : "beside a second one"}${noBlooms ? ", on a chain without blooms" : ""}`;
      it(`loses nothing where ${omitsLogs} are left out from the ${from} on, ${how}`, async () => {
        const hired = await hire(alone ? [service.url] : [service.url, stage.node.url]);
        const hasBegun = () => (service.asked.get("eth_sendRawTransaction") ?? 0) >= MOMENTS.indexOf(from);
        service.faults = Object.defineProperty<ServiceFaults>({ noBlooms }, "omitsLogs", {
          get: () => (hasBegun() ? omitsLogs : undefined),
        });
        await isPaid((await post()).jobId);
        expect((await named()).endpoint).to.equal(service.url);
        const found = obstaclesIn(hired.status(), 0n).filter(({ code }) => code === "endpoint-logs");
        expect(found.map(({ what }) => what.split(" ")[0])).to.deep.equal([service.url]);
        expect(lines.map(({ msg }) => msg).join()).to.not.match(/reorganised|not on chain any more/);
        expect(JSON.stringify(lines)).to.not.include("AUDIT_NOT_DRAWN");
      });
    }

    if (others)
      it("answers a challenge of which no log and no header tells", async () => {
        await hire([service.url]);
        const { jobId, spec } = await post();
        await until("the result waits", () => worker?.status().commitments.find(({ status }) => status === "revealed"));
        service.faults = { omitsLogs: "all", noBlooms: true };
        await isAnswered(await challenged(spec, jobId));
        await named();
      });

    /** Lets hundreds of blocks pass, and has the journal say that they were read. */
    async function leaveBehindGap(dataDir: string): Promise<void> {
      await stage.anvil.request("anvil_mine", "0xc8", "0x1");
      const head = await stage.requester.provider.getBlock("latest");
      const database = new DatabaseSync(join(dataDir, "worker.db"));
      const notes = new Notes(database);
      notes.set("cursor", { block: head?.number, hash: head?.hash });
      notes.set(`games-from/${stage.deployment.disputeGame?.toLowerCase()}`, head?.number);
      database.close();
    }

    for (const { left, faults } of restarts) {
      const when = faults.omitsLogs ? `in a gap${faults.noBlooms ? " without blooms" : ""}` : "behind a gap";
      it(`finds ${LEFT[left]}, where it starts anew ${when}`, async () => {
        const dataDir = stage.folder();
        const stalls = left === "claim";
        await hire([service.url], dataDir, stalls);
        const { jobId, spec } = await post({ commitTimeout: 900 });
        await seen(jobId, stalls ? "BatchClaimed" : "ResultRevealed");
        await worker?.stop();
        const challenge = left === "challenge" ? await challenged(spec, jobId) : undefined;
        await leaveBehindGap(dataDir);
        service.faults = faults;
        await hire([service.url], dataDir);
        await (challenge === undefined ? isPaid(jobId) : isAnswered(challenge));
        const said = lines.map(({ msg }) => msg);
        expect(said).to.include("a slot's state in the market is ahead of its events");
        expect(said.join()).to.not.match(/reorganised|a transaction was not sent/);
      });
    }
  });
}

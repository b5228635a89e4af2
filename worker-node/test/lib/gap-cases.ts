import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { con, createClient, getGameClock, getJobState, type JobId } from "@conun/sdk";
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

/** A worker whose first endpoint leaves out logs for ten minutes of the chain's time and more. */
export function describeGaps(title: string, cases: readonly GapCase[], others = false): void {
  describe(title, function () {
    this.timeout(300_000);
    let stage: Stage;
    let service: RpcService;
    let worker: Worker | undefined;
    let lines: { msg: string; endpoint?: string }[] = [];

    before(async () => {
      stage = await Stage.open({ answerFloor: 30, gameFloor: 600 }, { revealFloor: 20 });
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

    async function hire(rpc: readonly string[], dataDir = stage.folder()): Promise<Worker> {
      worker = await createWorker({
        ...{ operator: stage.wallet(OPERATOR), rpc, deployment: stage.deployment, dataDir, lockDir: dataDir },
        log: pino({}, { write: (line) => void lines.push(JSON.parse(line)) }),
        config: { work: { cores: 1, short_batch_seconds: 0 } },
      });
      await worker.start();
      return worker;
    }
    const post = () => stage.post({ inputs: primesUpTo(100), ...stage.provable({ challengeWindow: 600 }) });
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
      });
    }
    if (!others) return;

    it("answers a challenge of which no log and no header tells", async () => {
      await hire([service.url]);
      const { jobId, spec } = await post();
      await until("the result waits", () => worker?.status().commitments.find(({ status }) => status === "revealed"));
      service.faults = { omitsLogs: "all", noBlooms: true };
      const { deployment, node } = stage;
      const attacker = await createClient({ rpc: node.url, deployment, signer: stage.wallet(ATTACKER) });
      const { id } = await attack(attacker, spec, jobId).finally(() => attacker.close());
      const { state } = await until("it is answered", async () => {
        const clock = await getGameClock(stage.requester, { id });
        return clock.state === "challenged" ? undefined : clock;
      });
      expect(state).to.not.equal("over");
      await named();
    });

    it("finds by its journal a result that is due, where it goes on behind a gap after a restart", async () => {
      const dataDir = stage.folder();
      const first = await hire([service.url], dataDir);
      const { jobId } = await post();
      await seen(jobId, "ResultRevealed");
      await first.stop();
      await stage.anvil.request("anvil_mine", "0x50", "0x2");
      const head = await stage.requester.provider.getBlock("latest");
      const database = new DatabaseSync(join(dataDir, "worker.db"));
      new Notes(database).set("cursor", { block: head?.number, hash: head?.hash });
      database.close();
      await hire([service.url], dataDir);
      await isPaid(jobId);
      expect(lines.map(({ msg }) => msg)).to.include("the market says more of a slot than its events did");
    });
  });
}

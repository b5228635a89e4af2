import { setTimeout as sleep } from "node:timers/promises";
import { close, con, getCredit, getJobState, type Hex, type JobId, type JobSpec } from "@conun/sdk";
import { haulGas } from "@conun/sdk/protocol";
import { expect } from "chai";
import { pino } from "pino";
import type { ConfigInput } from "../src/config/schema.ts";
import { createWorker } from "../src/node.ts";
import { readStatus } from "../src/services/status/status-file.ts";
import type { Worker } from "../src/worker.ts";
import { primesUpTo, Stage } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";

const [OWNER, OPERATOR] = [1, 2];
/** With the tip a unit costs 4 gwei, and so a batch by itself 1.4 CON. */
const BASE_FEE = 3_000_000_000;
const TIP = 1_000_000_000;
const CONS_A_COIN = 1000n;
const WORD_GAS = 22_100n;

describe("a worker that knows what gas is worth", function () {
  this.timeout(300_000);
  let stage: Stage;
  let worker: Worker;
  let dataDir: string;
  let factor = 1;
  let timer: NodeJS.Timeout;
  let coinsBefore: bigint;
  /** Called when a task is run. */
  let onTask = async (): Promise<void> => undefined;
  const lines: { readonly msg: string; readonly job?: string; readonly batches?: number; readonly gas?: string }[] = [];

  const coins = () => stage.requester.provider.getBalance(worker.operator);
  // Empty blocks lower the base fee.
  const setFee = () => stage.anvil.request("anvil_setNextBlockBaseFeePerGas", `0x${(BASE_FEE * factor).toString(16)}`);
  async function gasIs(times: number): Promise<void> {
    factor = times;
    await setFee();
    await stage.pass(0);
  }
  const post = (tasks: number, fee: string, changes: Partial<JobSpec> = {}) =>
    stage.post({
      ...{ inputs: primesUpTo(...Array.from({ length: tasks }, (_, i) => 100 + i)), batchSize: 1, maxReplicas: 1 },
      ...{ taskFee: con(fee), bond: con("500"), commitTimeout: 600, ...changes },
    });
  const count = async (jobId: JobId, name: string) =>
    (await getJobState(stage.requester, { jobId })).timeline.filter((event) => event.name === name).length;
  const seen = (jobId: JobId, name: string, times = 1) =>
    until(name, async () => (await count(jobId, name)) >= times || undefined);
  const waitsFor = (jobId: JobId) =>
    until("it waits", () => {
      const { waits } = readStatus(dataDir)?.profit ?? {};
      return waits?.job === jobId ? waits : undefined;
    });
  const said = (jobId: JobId, msg: string) =>
    until(msg, () => lines.find((line) => line.job === jobId && line.msg.startsWith(msg)));

  async function hire(work: ConfigInput["work"] = {}): Promise<void> {
    const config = {
      ...{ work: { cores: 1, ...work }, pay: { withdraw_above: "1000" }, gas: { max_fee_gwei: 100 } },
      ...{ watch: { coins_per_con: "0.001" }, cost: { con_price: "0.03 USD", per_kwh: "0.1 USD" } },
    };
    const log = pino({}, { write: (line: string) => void lines.push(JSON.parse(line)) });
    const place = { rpc: stage.node.url, deployment: stage.deployment, dataDir, lockDir: dataDir };
    worker = await createWorker(
      { operator: stage.wallet(OPERATOR), ...place, log, config },
      {
        execute:
          (honest) =>
          (...given) =>
            onTask().then(() => honest(...given)),
      },
    );
    await worker.start();
  }

  before(async () => {
    stage = await Stage.open({}, {}, { hardfork: "osaka" });
    await stage.staff(OWNER, OPERATOR, con("10000"));
    await gasIs(1);
    timer = setInterval(() => void setFee().catch(() => undefined), 100);
    dataDir = stage.folder();
    await hire();
    coinsBefore = await coins();
  });
  after(async () => {
    clearInterval(timer);
    await worker?.stop();
    await stage?.close();
  });

  it("leaves a job alone that pays less than its gas, and says so by number", async () => {
    const { jobId, spec } = await post(2, "0.001");
    const waits = await waitsFor(jobId);
    expect(waits).to.include({ currency: "USD", batches: 2 });
    expect(waits.needsPerHour / waits.paysPerHour).to.be.above(100);
    const { msg } = await said(jobId, "waits");
    expect(msg).to.match(/^waits for jobs above [\d.]+ USD per core-hour; the best now pays [\d.]+$/);
    expect(worker.status().refusals[0]?.examples[0]?.detail).to.match(/^2 batches would bring .* CON: gas /);
    expect(await coins()).to.equal(coinsBefore);
    await close(stage.requester, { spec });
  });

  it("takes batches together that do not pay alone, for no more gas than it reckoned", async () => {
    const before = await coins();
    // The first three would pay without the last, which alone would not.
    let tasks = 0;
    onTask = () => sleep(++tasks === 4 ? 1_500 : 0);
    const { jobId, spec } = await post(4, "1.1");
    await seen(jobId, "BatchSettled", 4);
    expect((await said(jobId, "claimed")).batches).to.equal(4);
    const reckoned = haulGas(spec, { batches: 4, claimsFirst: false }, WORD_GAS) * BigInt(BASE_FEE + TIP);
    expect(before - (await coins()) <= reckoned).to.equal(true);
  });

  it("keeps its promise when gas rises a hundredfold, above its cap, puts off the rest, and goes on afterwards", async () => {
    await worker.stop();
    onTask = async () => (worker.status().claimed !== undefined && factor === 1 ? gasIs(100) : undefined);
    await hire({ short_batch_seconds: 0 });
    // Of its two tasks one is run before the claim.
    const { jobId: begun } = await post(2, "30", { batchSize: 2 });
    await until("the settlement is put off", () => worker.status().profit?.putOff === 1 || undefined);
    onTask = async () => undefined;
    const { jobId } = await post(1, "60");
    await waitsFor(jobId);
    const counts = [count(begun, "ResultRevealed"), count(begun, "BatchSettled"), count(jobId, "BatchClaimed")];
    expect(await Promise.all(counts)).to.deep.equal([1, 0, 0]);
    await gasIs(1);
    await Promise.all([seen(begun, "BatchSettled"), seen(jobId, "BatchSettled")]);
  });

  it("has earned more than its gas", async () => {
    const earned = await getCredit(stage.requester, { owner: stage.wallet(OWNER).address as Hex });
    const gas = (coinsBefore - (await coins())) * CONS_A_COIN;
    expect(gas > 0n && earned > gas).to.equal(true);
  });
});

// One run of a scenario, which is given as JSON: real command, workers, contracts and storage, all in this process but
// for the chain. The result goes to the parent process, or else to standard output.
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { con, createClient, formatCon } from "@conun/sdk";
import { createPool } from "@conun/vm/pool";
import { createWorker } from "@conun/worker-node/internal";
import type { Wallet } from "ethers";
import { Machine } from "../../test/lib/simulation/machine.ts";
import { report, useScratchFolder } from "../lib/isolated.ts";
import { fundedAccount, stakedOperator } from "./accounts.ts";
import { billOf } from "./bill.ts";
import { ChainLog } from "./chain-log.ts";
import { mapWaitingTasks } from "./command.ts";
import { openBenchNetwork } from "./network.ts";
import { durationsOf, type Measured, type Scenario } from "./scenario.ts";
import { Trace } from "./trace.ts";
import { forWorkers, Traffic } from "./traffic.ts";

const SLOWNESS = 5;
const SMALL_JOB_AFTER_MS = 30_000;
const REQUESTER_CON = con("10000");
/** A run is given up after so many times its ideal duration, and ten minutes. */
const GIVE_UP = 5;

const scenario = JSON.parse(process.argv[2] as string) as Scenario;
const { slow = 0, killed = 0, smallJob } = scenario;
const folder = useScratchFolder();

const network = await openBenchNetwork(scenario);
const { rpc, deployment } = network;
const funder = await createClient({ rpc, deployment, signer: network.funder });
const operators = await Promise.all(Array.from({ length: scenario.workers }, () => stakedOperator(network, funder)));
const [first, second] = await Promise.all([fundedAccount(funder, REQUESTER_CON), fundedAccount(funder, REQUESTER_CON)]);
await funder.close();

const storage = await network.start();
const traffic = new Traffic(storage);
const trace = new Trace(scenario.trace === true);
const workers = await Promise.all(operators.map(startWorker));
await sleep(3_000);

const reader = await createClient({ rpc, deployment });
const chain = new ChainLog(reader, await reader.provider.getBlockNumber());
const durations = durationsOf(scenario, scenario.tasks);
const sumSeconds = (ms: readonly number[]): number => ms.reduce((sum, one) => sum + one, 0) / 1000;
const threadSeconds = sumSeconds(durations);
const began = Date.now();
traffic.rpc.clear();
trace.start();

const map = (requester: Wallet, ms: readonly number[]): Promise<number> =>
  mapWaitingTasks({ rpc, deployment, storage }, requester, join(folder, requester.address), ms);
const large = map(first, durations);
const measured =
  smallJob === undefined
    ? large
    : sleep(SMALL_JOB_AFTER_MS, durationsOf(scenario, smallJob)).then((ms) => map(second, ms));
let seconds: number | undefined;
void measured.then((taken) => {
  seconds = taken;
});
const ideal = Math.max(threadSeconds / (scenario.workers * scenario.threads), Math.max(...durations) / 1000);
for (let dead = 0; seconds === undefined; await sleep(1_000)) {
  const elapsed = (Date.now() - began) / 1000;
  if (elapsed > 600 + GIVE_UP * ideal) throw new Error(`the job has not ended in ${elapsed} s`);
  for (const { worker, machine } of dead < killed ? workers : []) {
    const isMidTask = machine.running.values().some(({ since }) => Date.now() - since > 500 * scenario.seconds);
    if (dead === killed || !isMidTask || machine.workedMs < 800 * scenario.seconds) continue;
    dead++;
    void worker.stop();
  }
  await trace.progress(chain, workers);
}
const rpcBytesPerWorkerSecond = traffic.rpcBytes / scenario.workers / ((Date.now() - began) / 1000);
trace.summary(traffic);
await chain.update();
const result = await figures(seconds);
report(scenario.isBilled === true ? { ...result, bill: await billOf(chain, reader, threadSeconds) } : result);

async function startWorker(operator: Wallet, index: number) {
  const machine = new Machine(index < slow ? SLOWNESS : 1);
  const worker = await createWorker(
    {
      ...{ operator, deployment, log: trace.log },
      rpc: scenario.sharesReads === true ? await network.connect() : forWorkers(rpc),
      ...{ dataDir: join(folder, `worker-${index}`), lockDir: join(folder, "locks") },
      config: { work: { cores: scenario.threads } },
    },
    { pool: (options) => createPool({ ...options, spawn: machine.spawn }) },
  );
  // Real workers do not poll in step.
  await sleep((1_000 * index) / scenario.workers);
  await worker.start();
  return { worker, machine };
}

async function figures(seconds: number): Promise<Measured> {
  const [job, ...later] = chain.named("JobPosted");
  if (job === undefined) throw new Error("no job was posted");
  const { batchSize, bond } = job.spec;
  const audited = chain
    .named("AuditOpened")
    .filter(({ jobId }) => jobId === job.jobId)
    .flatMap(({ batch }) => durations.slice(Number(batch) * batchSize, Number(batch + 1n) * batchSize));
  const bought = later.reduce((sum, { spec }) => sum + Number(spec.taskCount) * scenario.seconds, 0);
  const worked = sumSeconds(workers.map(({ machine }) => machine.workedMs));
  return {
    ...{ seconds, threadSeconds, rpcBytesPerWorkerSecond, batchSize, bond: Number(formatCon(bond)) },
    postedSeconds: (await chain.timeOf(job)) - began / 1000,
    duplicateShare: Math.max(0, worked - threadSeconds - sumSeconds(audited) - bought) / threadSeconds,
    windowOverTask: (await chain.windowSeconds(job)) / scenario.seconds,
    storageBytesPerTask: traffic.storageBytes / scenario.tasks,
    gasPerTask: (await chain.gas()) / scenario.tasks,
  };
}

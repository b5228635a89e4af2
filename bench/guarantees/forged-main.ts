// One run of a `RealJob`, which is given as JSON: real command, workers, contracts and storage on the virtual clock.
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { con, createClient } from "@conun/sdk";
import type { AssignmentState } from "@conun/sdk/internal";
import { createPool } from "@conun/vm/pool";
import { createWorker, type WorkerModules } from "@conun/worker-node/internal";
import type { Wallet } from "ethers";
import { run } from "../../cli/src/run.ts";
import { batchCount } from "../../sdk/src/protocol/spec.ts";
import { setStride } from "../../test/lib/simulation/clock.ts";
import { Machine } from "../../test/lib/simulation/machine.ts";
import { inputOf } from "../../test/lib/simulation/waiting-program.ts";
import { report, useScratchFolder } from "../lib/isolated.ts";
import { fundedAccount, stakedOperator } from "../scale/accounts.ts";
import { ChainLog } from "../scale/chain-log.ts";
import { LOCAL_THREADS, mapArguments, wrongTasks } from "../scale/command.ts";
import { openBenchNetwork } from "../scale/network.ts";
import { durationsOf } from "../scale/scenario.ts";
import { Trace } from "../scale/trace.ts";
import { waitingRuntime } from "../scale/waiting-runtime.ts";
import { FORGERS, type ForgedOutcome, OWNERS, type RealJob } from "./forgers.ts";

const THREADS = 8;
const LOOK_MS = 30_000;
const MOST_LOOKS = 200;

const job = JSON.parse(process.argv[2] as string) as RealJob & { readonly trace?: boolean };
const folder = useScratchFolder();
const network = await openBenchNetwork({});
const { rpc, connect, deployment } = network;
const funder = await createClient({ rpc, deployment, signer: network.funder });
const operators = await Promise.all(Array.from({ length: OWNERS }, () => stakedOperator(network, funder)));
const requester = await fundedAccount(funder, con("10000"));
await funder.close();

const storage = await network.start();
const trace = new Trace(job.trace === true);
const reader = await createClient({ rpc: await connect(), deployment });
const chain = new ChainLog(reader, await reader.provider.getBlockNumber());
/** The tasks that the forger has run, and whether it has forged them. */
const forgeries = new Map<number, boolean>();
const machines = await Promise.all(operators.map(startWorker));
await sleep(3_000);
trace.start();

const names = Array.from({ length: job.tasks }, (_, task) => `task-${task}`);
const inputs = durationsOf(job, job.tasks).map((ms, task) => inputOf(`${names[task]}`, ms));
const map = mapArguments({ rpc, deployment, storage }, requester, join(folder, "job"), inputs);
const out = join(folder, "results");
await conun(...map, "--no-wait");
await chain.update();
const [posted] = chain.named("JobPosted");
if (posted === undefined) throw new Error("no job was posted");
const { jobId, spec } = posted;
await untilFinal();
await conun("job", "get", jobId, "--out", out, ...map.slice(map.indexOf("--rpc")));
report(await outcome());

async function conun(...args: string[]): Promise<void> {
  const code = await run(args, { runtime: waitingRuntime(LOCAL_THREADS) });
  if (code !== 0) throw new Error(`job ${args[1]} has exited with ${code}`);
}

/** It answers no challenge. It cannot know which results will be its last, and expects an equal share of the job. */
function forging(): WorkerModules {
  const batches = new Set<number>();
  const isForged = async (task: number): Promise<boolean> => {
    if (chain.named("JobPosted").length === 0) await chain.update();
    batches.add(Math.floor(task / (chain.named("JobPosted")[0]?.spec.batchSize ?? 1)));
    const place = { result: forgeries.size, batch: batches.size - 1, results: job.tasks / OWNERS };
    forgeries.set(task, forgeries.get(task) ?? FORGERS[job.forger](place));
    return forgeries.get(task) === true;
  };
  return {
    disputes: false,
    execute: (honest) => async (task, signal) => {
      const forges = !task.spare && (await isForged(Number(task.index)));
      const result = await honest(task, signal);
      return forges ? { ...result, output: result.output.map((byte, at) => (at === 1 ? byte ^ 1 : byte)) } : result;
    },
  };
}

async function startWorker(operator: Wallet, index: number): Promise<Machine> {
  const machine = new Machine();
  const worker = await createWorker(
    {
      ...{ operator, rpc: await connect(), deployment, log: trace.log },
      ...{ dataDir: join(folder, `worker-${index}`), lockDir: join(folder, "locks") },
      config: { work: { cores: THREADS } },
    },
    { pool: (options) => createPool({ ...options, spawn: machine.spawn }), ...(index === 0 && forging()) },
  );
  // Real workers do not poll in step.
  await sleep((1_000 * index) / OWNERS);
  await worker.start();
  return machine;
}

/** A silent forger loses its disputes only after hours, which are skipped while nobody works. */
async function untilFinal(): Promise<void> {
  for (let looks = 0; looks < MOST_LOOKS; looks++) {
    const before = chain.events.length;
    await sleep(LOOK_MS);
    const settled = (await chain.batches()).filter(({ status }) => status === "settled");
    if (BigInt(settled.length) === batchCount(spec)) return;
    if (chain.events.length > before || machines.some(({ running }) => running.size > 0)) continue;
    setStride(Math.max(LOOK_MS / 1000, await chain.secondsToLastDeadline()));
    await sleep(1_000);
    setStride(1);
  }
  throw new Error("the results have not become final");
}

async function outcome(): Promise<ForgedOutcome> {
  const batches = await chain.batches();
  const forgedWhere = (counts: (assignment: AssignmentState) => boolean): number =>
    batches
      .filter(({ assignments }) => assignments.some((one) => one.operator === operators[0]?.address && counts(one)))
      .flatMap(({ firstTask, count }) => Array.from({ length: count }, (_, at) => Number(firstTask) + at))
      .filter((task) => forgeries.get(task)).length;
  return {
    forged: forgedWhere(({ resultRoot }) => resultRoot !== undefined),
    forgedPaid: forgedWhere(({ status }) => status === "paid"),
    wrong: wrongTasks(out, names).length,
  };
}

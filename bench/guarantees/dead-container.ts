// A container job whose worker is killed, beside the same job undisturbed. Every part is a process of its own.
import { execFile } from "node:child_process";
import { mkdtemp, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { type Conun, createPool } from "@conun/sdk";
import { developmentAddress } from "@conun/sdk/node";
import { waitForPoolWorkers } from "../../cli/src/local/pool-ready.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { Market } from "../../test/lib/market.ts";
import { testImage } from "../../test/lib/podman.ts";
import type { WorkerProcess } from "../../test/lib/worker.ts";
import type { BenchContext, Row } from "../lib/report.ts";

/** One for each worker. */
const INPUTS = ["first", "second"];
const TASK_SECONDS = 20;
/** The number of the first pool on a new chain. */
const POOL = 1;
const POLL_MS = 500;

interface Lab extends BenchContext {
  readonly market: Market;
  readonly observer: Conun;
  readonly image: string;
}

/** Runs `conun job map` to its end, and checks its results. */
async function map({ market, image, signal, log }: Lab): Promise<void> {
  const folder = await mkdtemp(join(market.folder, "job-"));
  const deployment = join(folder, "deployment.json");
  const out = join(folder, "out");
  await writeFile(deployment, JSON.stringify(market.deployment));
  const network = ["--rpc", market.node.url, "--deployment", deployment, "--storage", market.storage.url];
  const job = ["--image", image, "--pool", `${POOL}`, "--lines", "-", "--out", out, "--final", "--yes"];
  const args = ["job", "map", ...network, ...job, "--", "sh", "-c", `sleep ${TASK_SECONDS}; cat`];
  const env = { ...process.env, CONUN_CONFIG_DIR: join(folder, "config"), CONUN_DATA_DIR: join(folder, "data") };
  const running = promisify(execFile)(at("bin", "conun"), args, { env, signal });
  running.child.stdin?.end(INPUTS.join("\n"));
  const { stdout, stderr } = await running;
  log(stderr + stdout);
  const files = (await readdir(out)).filter((name) => /^\d/.test(name)).sort();
  const outputs = await Promise.all(files.map(async (name) => (await readFile(join(out, name), "utf8")).trim()));
  if (outputs.join() !== INPUTS.join()) throw new Error(`wrong results: ${outputs.join()}`);
}

async function whenAllClaimed({ observer, signal }: Lab, fromBlock: number): Promise<void> {
  for (; ; await sleep(POLL_MS, undefined, { signal })) {
    for await (const { jobId } of observer.jobs({ fromBlock })) {
      const job = await observer.attach(jobId, { fromBlock });
      const { claimed } = await job.wait({ signal, until: ({ waiting }) => waiting === 0 });
      if (claimed === INPUTS.length) return;
      throw new Error("the workers did not run their tasks at the same time");
    }
  }
}

/** Seconds from the last claim to the end of the command. @param victim Is killed halfway through its task. */
async function secondsOfJob(lab: Lab, victim?: WorkerProcess): Promise<number> {
  const fromBlock = await lab.observer.client.provider.getBlockNumber();
  const disturb = async (): Promise<number> => {
    await whenAllClaimed(lab, fromBlock);
    const claimedAt = performance.now();
    await sleep((TASK_SECONDS * 1000) / 2, undefined, { signal: lab.signal });
    await victim?.kill();
    return claimedAt;
  };
  const [claimedAt] = await Promise.all([disturb(), map(lab)]);
  return Math.round((performance.now() - claimedAt) / 1000);
}

export async function deadContainerRows(context: BenchContext): Promise<Row[]> {
  await using stage = new AsyncDisposableStack();
  const market = stage.adopt(await Market.open(), (opened) => opened.stop().then(() => opened.remove()));
  const over = stage.adopt(new AbortController(), (controller) => controller.abort());
  const signal = AbortSignal.any([context.signal, over.signal]);
  const containers = [`pools = [${POOL}]`, `requesters = ["${developmentAddress(0)}"]`];
  const workers = await market.staff(...INPUTS.map((name) => ({ name, config: { containers } })));
  const observer = await market.requester(1n, market.storage.url, POLL_MS);
  await createPool(observer.client, { name: "lab", members: workers.map(({ owner }) => owner) });
  const ready = await waitForPoolWorkers(observer.client, POOL, workers.length, signal);
  if (ready < workers.length) throw new Error(`the workers run no containers:\n${market.logs}`);
  const lab = { ...context, signal, market, observer, image: await testImage(join(market.folder, "image")) };
  const undisturbed = await secondsOfJob(lab);
  const disturbed = await secondsOfJob(lab, workers[0]);
  // A worker removes the container that its last run has left.
  await workers[0]?.start();
  await Promise.all(workers.map((worker) => worker.stop()));
  const note = `${disturbed} s against ${undisturbed} s`;
  return [{ name: "dead_container_delay_s", value: disturbed - undisturbed, unit: "s", goal: 120, note }];
}

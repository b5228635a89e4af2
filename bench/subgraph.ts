// How fast the subgraph takes in what happens, how far it is behind while much happens, and how fast it answers: on the
// real graph-node, beside the chain that it follows. `--jobs N --batches N --rate N` for another load than the usual one.

import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { createStorageService } from "@conun/storage-node";
import { prepareSubgraph } from "../scripts/prepare.ts";
import { ask } from "../subgraph/node/ask.ts";
import type { GraphNode } from "../subgraph/node/graph-node.ts";
import { startSubgraph } from "../subgraph/node/subgraph.ts";
import { type Stage, setStageOn } from "../test/contracts/lib/stage.ts";
import type { Bench, Row } from "./lib/report.ts";
import { startOpenChain } from "./subgraph/chain.ts";
import { runLoad } from "./subgraph/load.ts";

const JOBS = 50;
const BATCHES = 200;
/** Batches that end in a second: with 114,000 gas each, twice what Ethereum carries if it carries nothing else. */
const RATE = 100;
const QUERIES = 300;
/** Milliseconds between looks at how far the subgraph is. */
const LOOK_MS = 100;

/** All that a page about a job shows at first. */
const jobPage = (id: string): string => `{
  job(id: "${id}") {
    id programId taskCount batchCount settledBatches refundedBatches tasks steps funded reserved spent refunded postedAt
    closedAt requester { id } resolver { id } manifest { digest name description } payers(first: 10) { account { id } paid refunded }
    batches(first: 50, orderBy: number) {
      number status stepPrice settlement { resultRoot steps paid time }
      assignments(first: 10) { status owner { id } operator { id } steps earned hint }
    }
    events(first: 20, orderBy: block, orderDirection: desc) { name parameters time transaction }
  }
  _meta { block { number } hasIndexingErrors }
}`;

export const run: Bench = async ({ args, signal, log }) => {
  const text = { type: "string" } as const;
  const { values } = parseArgs({ args: [...args], options: { jobs: text, batches: text, rate: text } });
  const [jobs, batches] = [Number(values.jobs ?? JOBS), Number(values.batches ?? BATCHES)];
  const rate = Number(values.rate ?? RATE);
  await prepareSubgraph();
  await using stack = new AsyncDisposableStack();
  const chain = await startOpenChain();
  stack.defer(() => chain.close());
  const storage = createStorageService({ dataDir: null });
  await storage.start();
  stack.defer(() => storage.stop());
  const stage = await setStageOn(chain);
  const indexed = { rpc: chain.url, storage: storage.url, deployment: stage.deployment, signal };

  log("a subgraph follows while the load runs");
  const follower = await startSubgraph(indexed);
  stack.defer(() => follower.stop());
  const end = new AbortController();
  const watching = lagsOf(stage, follower, end.signal);
  const started = performance.now();
  const loading = runLoad(stage, { jobs, batches, rate, storage: storage.url, signal }).finally(() => end.abort());
  const [ids, lags] = await Promise.all([loading, watching]);
  const seconds = (performance.now() - started) / 1000;
  await follower.reach(await headOf(stage), signal);
  log(`${jobs * batches} batches in ${seconds.toFixed(0)} s; a job's page, ${QUERIES} times`);
  const times = await timesOf(follower, ids);
  await follower.stop();

  log("a subgraph begins anew on the whole chain");
  const events = await eventsOn(stage);
  let began = Number.NaN;
  const notice = (line: string): void => {
    if (Number.isNaN(began) && line.includes("Start processing block")) began = performance.now();
  };
  const late = await startSubgraph({ ...indexed, log: notice });
  const pace = events / ((performance.now() - began) / 1000);
  await late.stop();

  const row = (name: string, value: number, unit: string, goal: number, note: string): Row => ({
    name,
    value: Math.round(value * 100) / 100,
    unit,
    goal,
    note,
  });
  const load = `${events} events of ${jobs} jobs with ${jobs * batches} batches`;
  return {
    rows: [
      row("events_per_s", pace, "events/s", 500, load),
      row("lag_s", percentile(lags, 0.95), "s", 5, `95th percentile, ${(events / seconds).toFixed(0)} events/s coming`),
      row("query_ms_p95", percentile(times, 0.95), "ms", 50, `median ${percentile(times, 0.5).toFixed(1)} ms`),
    ],
  };
};

/** Seconds that the subgraph is behind, looked at again and again: since when the chain has had a block that it has not. */
async function lagsOf(stage: Stage, node: GraphNode, signal: AbortSignal): Promise<number[]> {
  const seen: { block: number; at: number }[] = [];
  const lags: number[] = [];
  while (!signal.aborted) {
    const [head, { block }] = await Promise.all([headOf(stage), node.status()]);
    const now = performance.now();
    if (seen.at(-1)?.block !== head) seen.push({ block: head, at: now });
    const missing = seen.find((one) => one.block > block);
    lags.push(missing === undefined ? 0 : (now - missing.at) / 1000);
    await sleep(LOOK_MS, undefined, { signal }).catch(() => undefined);
  }
  return lags;
}

const headOf = async (stage: Stage): Promise<number> => Number(await stage.chain.request<string>("eth_blockNumber"));

/** Milliseconds of one query after another, over loopback. */
async function timesOf(node: GraphNode, ids: readonly string[]): Promise<number[]> {
  const times: number[] = [];
  for (let i = 0; i < QUERIES; i++) {
    const start = performance.now();
    const { data, errors } = await ask<{ job: object | null }>(node.url, jobPage(ids[i % ids.length] ?? ""));
    if (!data?.job) throw new Error(`A job's page failed: ${errors?.[0]?.message ?? "no such job"}`);
    times.push(performance.now() - start);
  }
  return times;
}

/** Events of the contracts that the subgraph follows. */
async function eventsOn({ chain, deployment }: Stage): Promise<number> {
  const { token, timelock, registry, market } = deployment;
  const filter = { address: [token, timelock, registry, market], fromBlock: "0x0", toBlock: "latest" };
  return (await chain.request<readonly unknown[]>("eth_getLogs", filter)).length;
}

function percentile(values: readonly number[], share: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))] ?? Number.NaN;
}

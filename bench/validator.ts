// One validator on this machine under a memory cap: an honest job alone, then while hostile clients load all three of the
// validator's ports from other loopback addresses. Linux only. With the argument `no-index` it runs without an index.
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseEther, Wallet } from "ethers";
import { ownRpcOf } from "../network-node/src/member/client.ts";
import { sign, startStrangerGeth } from "../network-node/test/lib/load.ts";
import { at } from "../scripts/lib/workspace.ts";
import { request } from "../test/lib/node.ts";
import { startCommand } from "../test/lib/process.ts";
import { median, round } from "./lib/figures.ts";
import { residentBytes } from "./lib/processes.ts";
import type { Bench } from "./lib/report.ts";
import { poll } from "./network/members.ts";
import { sizeOf } from "./network/resting.ts";
import { CAP_BYTES, openStage, type Stage } from "./validator/stage.ts";

const RUNS = 3;
const LOOK_MS = 100;
/** Of the transfers that keep blocks coming: an idle chain makes one only every 15 seconds. */
const TRANSFER_MS = 3_000;

async function fundedWallets({ folder, url }: Stage, count: number, signal: AbortSignal): Promise<Wallet[]> {
  const ask = (method: string, ...params: unknown[]) => request(`${url}/rpc`, method, params);
  const payer = new Wallet(folder.keys.account);
  let nonce = Number(await ask("eth_getTransactionCount", payer.address, "pending"));
  const wallets = Array.from({ length: count }, () => new Wallet(Wallet.createRandom().privateKey));
  let hash: unknown;
  for (const { address: to } of wallets) {
    const raw = await sign(payer, folder.genesis.deployment.chainId, nonce++, { to, value: parseEther("5") });
    hash = await ask("eth_sendRawTransaction", raw);
  }
  await poll(LOOK_MS, () => ask("eth_getTransactionReceipt", hash), signal);
  return wallets;
}

/** Sends honest transfers, and records the longest wait for a block and the most memory, until it is disposed of. */
function watch({ folder, url, validator, cap }: Stage, wallet: Wallet) {
  const seen = { gapMs: 0, peakBytes: 0, refused: 0 };
  let isOver = false;
  const transferring = async (): Promise<void> => {
    for (let nonce = 0; !isOver; await sleep(TRANSFER_MS)) {
      const raw = await sign(wallet, folder.genesis.deployment.chainId, nonce);
      await request(`${url}/rpc`, "eth_sendRawTransaction", [raw]).then(
        () => nonce++,
        () => seen.refused++,
      );
    }
  };
  const looking = async (): Promise<void> => {
    for (let [height, since] = [0, performance.now()]; !isOver; await sleep(LOOK_MS)) {
      const now = await request(ownRpcOf(folder), "eth_blockNumber", []).then(Number, () => 0);
      seen.gapMs = Math.max(seen.gapMs, performance.now() - since);
      if (now > height) [height, since] = [now, performance.now()];
      seen.peakBytes = Math.max(seen.peakBytes, cap?.usedBytes() ?? residentBytes(validator.pid));
    }
  };
  const running = Promise.all([transferring(), looking()]);
  return {
    seen,
    async [Symbol.asyncDispose](): Promise<void> {
      isOver = true;
      await running;
    },
  };
}

export const run: Bench = async (context) => {
  const { signal, log } = context;
  await using stage = await openStage(context);
  const { path, folder, validator, cap } = stage;
  const [honest, ...hostile] = (await fundedWallets(stage, 4, signal)) as [Wallet, ...Wallet[]];
  await using watcher = watch(stage, honest);
  const timeJobs = async (what: string): Promise<number> => {
    const times: number[] = [];
    while (times.length < RUNS) times.push(await stage.job());
    log(`${what}: ${times.map((seconds) => round(seconds)).join(", ")} s`);
    return median(times);
  };
  await stage.job(); // The first also uploads the program and starts the workers' sandboxes.
  const alone = await timeJobs("alone");

  await using loading = new AsyncDisposableStack();
  const before = sizeOf(join(folder.path, "data"));
  const stranger = await startStrangerGeth(folder, join(path, "stranger"));
  loading.defer(() => stranger.stop());
  const words = ["--conditions=conun-source", at("bench", "validator", "load.ts"), folder.path];
  const keys = hostile.map(({ privateKey }) => privateKey);
  const load = startCommand(process.execPath, [...words, ...keys], { name: "load", folder: path, env: process.env });
  loading.defer(async () => void (await load.end()));
  await load.line();
  watcher.seen.gapMs = 0;
  const began = performance.now();
  const loaded = await timeJobs("under load");
  const seconds = Math.round((performance.now() - began) / 1000);
  const peers = Number(await request(ownRpcOf(folder), "net_peerCount", []));
  if ((await load.end()) !== 0) throw new Error(`the load has failed:\n${load.log}`);
  log(`responses to the load: ${load.out.split("\n")[1]}`);

  const { gapMs, peakBytes, refused } = watcher.seen;
  const restarts = validator.log.match(/is started again/g)?.length ?? 0;
  const grown = sizeOf(join(folder.path, "data")) - before;
  const parts = stage.hasIndex ? "with an index" : "without an index";
  const memory = cap === undefined ? "NO CAP could be set; resident memory" : "under a cap of 2 GB, without page cache";
  return {
    rows: [
      { name: "job_ratio", value: round(loaded / alone), unit: "times", goal: 2, note: `medians of ${RUNS}` },
      { name: "job_alone_s", value: round(alone), unit: "s", goal: null },
      {
        name: "job_loaded_s",
        value: round(loaded),
        unit: "s",
        goal: null,
        note: "the load shares the machine's cores",
      },
      { name: "block_gap_s", value: round(gapMs / 1000), unit: "s", goal: 15 },
      {
        name: "peak_mb",
        value: Math.round(peakBytes / 1e6),
        unit: "MB",
        goal: CAP_BYTES / 1e6,
        note: `${memory}; ${parts}`,
      },
      { name: "restarts", value: Math.max(restarts, cap?.kills() ?? 0), unit: "times", goal: 0 },
      { name: "honest_refused", value: refused, unit: "transfers", goal: 0 },
      { name: "stranger_peers", value: peers, unit: "peers", goal: 0 },
      { name: "disk_mb", value: Math.round(grown / 1e6), unit: "MB", goal: null, note: `in ${seconds} s of load` },
    ],
  };
};

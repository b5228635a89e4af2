// The chain, storage service, worker and requester that a release's jobs are recorded on.
import { copyFileSync, existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Deployment } from "@conun/contracts";
import { until } from "../../lib/until.ts";
import { RECORDINGS } from "../recordings.ts";
import { pack, packChain } from "./archive.ts";
import { FREE_PORTS, type Release, type Running } from "./release.ts";

const CHAIN_PORT = 24545;
const RPC = `http://127.0.0.1:${CHAIN_PORT}`;
/** Jobs name their storage service on chain, so its two ports are fixed. Each recording has its own, for parallel tests. */
const STORAGE_PORTS = { work: 24550, pool: 24552, market: 24554 } as const;
const PORTS_PER_RELEASE = 10;
/** Flags of a storage service that continues long runs. */
export const RELAY: readonly string[] = ["--relay", "--network", "released"];
const PASSWORD = "a password for tests";
/**
 * Seconds by which the chain's clock is set forward: a worker takes a chain's time for its own as long as that is ahead, so
 * that nothing is overdue whenever a test runs.
 */
export const AHEAD = 30 * 365 * 86_400;
const PATIENCE_SECONDS = 300;

const WORKER_TOML = `network = "released"
state_dir = "data/worker"
lock_dir = "data/locks"
[key]
file = "config/keystores/operator.json"
password_file = "config/password"
[work]
cores = 2
max_task_seconds = 300
short_batch_seconds = 0
lookahead_seconds = 600
[price]
per_billion_steps = "0"
[accept]
max_window_hours = 100
[pay]
direct = true
[log]
level = "info"
`;
const CONUN_TOML = `network = "released"
wallet = "config/wallet.json"
password_file = "config/password"
`;

interface ContractsModule {
  readonly jobMarketAbi: unknown;
  readonly disputeGameAbi: unknown;
  eventTopics(abi: unknown): Readonly<Record<string, string>>;
}

export async function request<T>(method: string, ...params: unknown[]): Promise<T> {
  const headers = { "content-type": "application/json" };
  const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
  const answer = (await (await fetch(RPC, { method: "POST", headers, body })).json()) as { result: T; error?: unknown };
  if (answer.error !== undefined) throw new Error(`${method}: ${JSON.stringify(answer.error)}`);
  return answer.result;
}

/**
 * Waits until the chain has an event; a process that ends before is an error.
 *
 * @param pause What to do between two looks.
 * @param times How many such events to wait for.
 */
export async function happens(
  what: string,
  topics: readonly (string | undefined)[],
  by: Running,
  pause = (): Promise<unknown> => sleep(200),
  times = 1,
): Promise<void> {
  let ended: number | string | undefined;
  void by.ended.then((how) => {
    ended = how;
  });
  for (const end = Date.now() + PATIENCE_SECONDS * 1000; Date.now() < end; await pause()) {
    const filter = { fromBlock: "0x0", topics: topics.map((topic) => topic ?? null) };
    if ((await request<unknown[]>("eth_getLogs", filter)).length >= times) return;
    if (ended !== undefined) break;
  }
  throw new Error(`${what} did not happen (${ended ?? "in time"})\n${by.out}\n${by.log.slice(-5000)}`);
}

/** The id of the job that a running command posts. */
export const postedBy = (command: Running): Promise<string> =>
  until("the job is posted", () => /job (0x[0-9a-f]{64})/i.exec(command.log)?.[1], { context: () => command.log });

/** Gives the worker a moment to send a transaction, then mines it. */
export const nextBlock = (): Promise<unknown> => sleep(1500).then(() => request("evm_mine"));

export function home(folder: string, name: string, files: Readonly<Record<string, string>>): string {
  const place = join(folder, name);
  mkdirSync(join(place, "config"), { recursive: true, mode: 0o700 });
  for (const [file, text] of Object.entries({ password: PASSWORD, ...files })) {
    writeFileSync(join(place, "config", file), text, { mode: 0o600 });
  }
  return place;
}

/** The folders of a market's machines. Only the `market` recording has a second worker and a public node. */
export const HOMES = ["worker", "requester", "storage", "second", "node"] as const;
/** Flags of a command that signs with the wallet of a worker's owner. */
export const AS_OWNER: readonly string[] = ["--wallet-password-file", "config/password", "--yes"];

/** Starts a release's market. Its workers have stake, but do not run yet. Except for `work`, storage has a relay. */
export async function startMarket(release: Release, folder: string, part: keyof typeof STORAGE_PORTS) {
  const storagePort = STORAGE_PORTS[part] + PORTS_PER_RELEASE * Object.keys(RECORDINGS).indexOf(release.commit);
  const libp2pPort = storagePort + 1;
  const storageUrl = `http://127.0.0.1:${storagePort}`;
  const wallet = ["--wallet", "config/wallet.json", "--password-file", "config/password"];
  const storage = home(folder, "storage", {});
  const requester = home(folder, "requester", { "conun.toml": CONUN_TOML });
  const newWorker = async (name: string) => {
    const place = home(folder, name, { "worker.toml": WORKER_TOML });
    const { address: owner } = await release.run("conun", ["wallet", "new", ...wallet], place);
    const { operator } = await release.run("conun-worker", ["init"], place);
    return { place, owner, operator };
  };
  const { address: account } = await release.run("conun", ["wallet", "new", ...wallet], requester);
  const first = await newWorker("worker");
  const { place: worker, owner, operator } = first;
  const workers = part === "market" ? [first, await newWorker("second")] : [first];
  const addresses = [account, ...workers.flatMap((one) => [one.owner, one.operator])];
  const funded = addresses.flatMap((address) => ["--fund", String(address)]);
  const ports = ["--port", String(CHAIN_PORT), ...FREE_PORTS];
  const chain = release.start("conun", ["dev", "--workers", "0", ...ports, ...funded], home(folder, "network", {}));
  const { deployment } = await chain.first();
  const definition = { released: { rpc: [RPC], storage: [storageUrl], deployment } };
  for (const place of [requester, storage, ...workers.map((one) => one.place)]) {
    writeFileSync(join(place, "config", "networks.json"), JSON.stringify(definition, undefined, 2), { mode: 0o600 });
  }
  const kept = ["--http-port", String(storagePort), "--libp2p-port", String(libp2pPort), "--retention", "87600"];
  const relay = part === "work" ? [] : RELAY;
  const storing = release.start("conun", ["storage", "start", ...kept, ...relay], storage);
  await storing.first();
  for (const { place } of workers) await release.run("conun-worker", ["stake", "setup", "1000", ...AS_OWNER], place);
  await request("evm_increaseTime", AHEAD);
  await request("evm_mine");
  copyFileSync(release.path("examples/primes/primes.wasm"), join(requester, "primes.wasm"));
  const contracts = await release.module<ContractsModule>("contracts/src/index.ts");

  return {
    requester,
    worker,
    owner: String(owner),
    owners: workers.map((one) => String(one.owner)),
    account: String(account),
    /** What the SDK needs to read this market. */
    connection: { rpc: RPC, deployment: deployment as Deployment, storage: storageUrl },
    /** A further port that only this recording uses. */
    sparePort: libp2pPort + 1,
    topics: { ...contracts.eventTopics(contracts.jobMarketAbi), ...contracts.eventTopics(contracts.disputeGameAbi) },

    /** The arguments of a job that counts primes. Its key, its name and its results folder are `name`. */
    map(name: string, inputs: readonly number[], ...more: string[]): string[] {
      writeFileSync(join(requester, `${name}.txt`), inputs.map((input) => `${input}\n`).join(""));
      const named = ["--lines", `${name}.txt`, "--key", name, "--name", name, "--out", name];
      const waiting = more.includes("--no-wait") ? [] : ["--final"];
      return ["job", "map", "primes.wasm", ...named, "--budget", "100", "--yes", ...waiting, ...more];
    },

    /** Stops the chain and the storage service, and writes the recording with these further facts. */
    async save(out: string, more: object): Promise<void> {
      await storing.end("SIGTERM");
      const state = await request<string>("anvil_dumpState");
      const { timestamp } = await request<{ timestamp: string }>("eth_getBlockByNumber", "latest", false);
      await chain.end("SIGTERM");
      const network = { rpc: RPC, storage: storageUrl, libp2pPort, time: Number(timestamp) };
      const facts = { commit: release.commit, ...network, account, owner, operator, ...more };
      mkdirSync(out, { recursive: true });
      writeFileSync(join(out, "facts.json"), `${JSON.stringify(facts, undefined, 2)}\n`);
      packChain(state, join(out, "chain.br"));
      for (const name of HOMES.filter((one) => existsSync(join(folder, one)))) {
        pack(join(folder, name), join(out, `${name}.br`));
      }
    },
  };
}

/** From here on the chain's time passes with transactions alone: what is open stays open, however slow this machine is. */
export async function stopClock(): Promise<void> {
  await request("evm_setAutomine", true);
  await request("anvil_setBlockTimestampInterval", 1);
}

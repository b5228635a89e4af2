import { copyFileSync, globSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { FREE_PORTS, type Release, type Running } from "../../../scripts/released/release.ts";
import { until } from "../../lib/until.ts";
import { pack, packChain } from "./archive.ts";

/** Jobs name their storage service on chain, so its ports are fixed. Each release gets its own, for parallel tests. */
const OFFSET = 10 * globSync("*/facts.json", { cwd: import.meta.dirname }).length;
const PORTS = { chain: 24545, storage: 24550 + OFFSET, libp2p: 24551 + OFFSET };
const RPC = `http://127.0.0.1:${PORTS.chain}`;
const STORAGE = `http://127.0.0.1:${PORTS.storage}`;
const PASSWORD = "a password for tests";
/**
 * Seconds by which the chain's clock is set forward: a worker takes a chain's time for its own as long as that is ahead, so
 * that nothing is overdue whenever a test runs.
 */
const AHEAD = 30 * 365 * 86_400;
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

async function request<T>(method: string, ...params: unknown[]): Promise<T> {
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
 */
async function happens(
  what: string,
  topics: readonly (string | undefined)[],
  by: Running,
  pause = (): Promise<unknown> => sleep(200),
): Promise<void> {
  let ended: number | string | undefined;
  void by.ended.then((how) => {
    ended = how;
  });
  for (const end = Date.now() + PATIENCE_SECONDS * 1000; Date.now() < end; await pause()) {
    const filter = { fromBlock: "0x0", topics: topics.map((topic) => topic ?? null) };
    if ((await request<unknown[]>("eth_getLogs", filter)).length > 0) return;
    if (ended !== undefined) break;
  }
  throw new Error(`${what} did not happen (${ended ?? "in time"})\n${by.out}\n${by.log.slice(-5000)}`);
}

/** The id of the job that a running command posts. */
const postedBy = (command: Running): Promise<string> =>
  until("the job is posted", () => /job (0x[0-9a-f]{64})/i.exec(command.log)?.[1], { context: () => command.log });

/** Gives the worker a moment to send a transaction, then mines it. */
const nextBlock = (): Promise<unknown> => sleep(1500).then(() => request("evm_mine"));

function home(folder: string, name: string, files: Readonly<Record<string, string>>): string {
  const place = join(folder, name);
  mkdirSync(join(place, "config"), { recursive: true, mode: 0o700 });
  for (const [file, text] of Object.entries({ password: PASSWORD, ...files })) {
    writeFileSync(join(place, "config", file), text, { mode: 0o600 });
  }
  return place;
}

const say = (line: string) => process.stderr.write(`${line}\n`);

/** Records the evidence bundle of a dispute against a dishonest worker. */
export async function recordEvidence(release: Release, folder: string, out: string): Promise<void> {
  const place = home(folder, "judged", {});
  const free = ["--port", "0", ...FREE_PORTS];
  const network = release.start("conun", ["dev", "--workers", "0", "--forgers", "1", ...free], place);
  await network.first();
  // A forger reads the first half of its input: of 1009 that is 10.
  writeFileSync(join(place, "inputs.txt"), "1009\n");
  const map = ["job", "map", release.path("examples/primes/primes.wasm"), "--lines", "inputs.txt", "--budget", "1"];
  const judged = ["--resolver", "proofs", "--window", "1200", "--no-wait", "--yes"];
  const jobId = String((await release.run("conun", [...map, ...judged], place)).jobId);
  await release.run("conun", ["job", "get", jobId, "--revealed", "--out", "forged"], place);
  await release.start("conun", ["audit-job", jobId, "--challenge", "--yes"], place).ended;
  const { games } = (await release.run("conun", ["dispute", "list", "--job", jobId], place)) as {
    games: readonly { readonly gameId: string }[];
  };
  mkdirSync(join(folder, "evidence"));
  const file = join(folder, "evidence", "evidence.json");
  await release.run("conun", ["dispute", "evidence", String(games[0]?.gameId), "--out", file], place);
  await network.end("SIGTERM");
  pack(join(folder, "evidence"), join(out, "evidence.br"));
}

/** Records a worker, a requester and a storage service that are interrupted with jobs open, and their chain. */
export async function recordWork(release: Release, folder: string, out: string): Promise<void> {
  const key = ["--password-file", "config/password"];
  const wallet = ["--wallet", "config/wallet.json", ...key];
  const [network, storage] = [home(folder, "network", {}), home(folder, "storage", {})];
  const requester = home(folder, "requester", { "conun.toml": CONUN_TOML });
  const worker = home(folder, "worker", { "worker.toml": WORKER_TOML });
  const [{ address: account }, { address: owner }, { operator }] = [
    await release.run("conun", ["wallet", "new", ...wallet], requester),
    await release.run("conun", ["wallet", "new", ...wallet], worker),
    await release.run("conun-worker", ["init"], worker),
  ];
  const funded = [account, owner, operator].flatMap((address) => ["--fund", String(address)]);
  const ports = ["--port", String(PORTS.chain), ...FREE_PORTS];
  const chain = release.start("conun", ["dev", "--workers", "0", ...ports, ...funded], network);
  const { deployment } = await chain.first();
  const definition = { released: { rpc: [RPC], storage: [STORAGE], deployment } };
  for (const place of [requester, worker]) {
    writeFileSync(join(place, "config", "networks.json"), JSON.stringify(definition, undefined, 2), { mode: 0o600 });
  }
  const kept = ["--http-port", String(PORTS.storage), "--libp2p-port", String(PORTS.libp2p), "--retention", "87600"];
  const storing = release.start("conun", ["storage", "start", ...kept], storage);
  await storing.first();
  await release.run(
    "conun-worker",
    ["stake", "setup", "1000", "--wallet-password-file", "config/password", "--yes"],
    worker,
  );
  await request("evm_increaseTime", AHEAD);
  await request("evm_mine");
  say("network, storage and stake are there");

  const contracts = await release.module<ContractsModule>("contracts/src/index.ts");
  const market = contracts.eventTopics(contracts.jobMarketAbi);
  const game = contracts.eventTopics(contracts.disputeGameAbi);
  const primes = join(requester, "primes.wasm");
  copyFileSync(release.path("examples/primes/primes.wasm"), primes);
  const map = (name: string, inputs: readonly number[], ...more: string[]): string[] => {
    writeFileSync(join(requester, `${name}.txt`), inputs.map((input) => `${input}\n`).join(""));
    const named = ["--lines", `${name}.txt`, "--key", name, "--name", name, "--out", name];
    return ["job", "map", "primes.wasm", ...named, "--budget", "100", "--yes", ...more];
  };
  // Long times to reveal and to answer: they grow with what a task may take.
  const proofs = ["--resolver", "proofs", "--steps", "20000000000", "--bond", "50", "--audit-rate", "0"];
  const working = release.start("conun-worker", ["start"], worker);
  await working.first();

  const finished = await release.run("conun", map("finished", [10, 1000, 100_000], "--votes"), requester);
  say("a job is finished");
  const jobs: Record<string, string> = { finished: String(finished.jobId) };
  for (const name of ["revealed", "challenged"]) {
    const posted = await release.run("conun", map(name, [2000], ...proofs, "--window", "3600", "--no-wait"), requester);
    jobs[name] = String(posted.jobId);
    await happens(`${name}: a reveal`, [market.ResultRevealed, jobs[name]], working);
  }
  say("two results are revealed");
  // From here on the chain's time passes with transactions alone: what is open stays open, however slow this machine is.
  await request("evm_setAutomine", true);
  await request("anvil_setBlockTimestampInterval", 1);
  // Nobody else takes the second slot: the worker waits for that before it reveals.
  const waiting = release.start("conun", map("committed", [3000, 4000], ...proofs, "--replicas", "2"), requester);
  jobs.committed = await postedBy(waiting);
  await happens("committed: a commitment", [market.ResultCommitted, jobs.committed], working, nextBlock);
  const interrupted = await waiting.end("SIGINT");
  working.signal("SIGSTOP");
  const last = await release.run(
    "conun",
    map("claimed", [40_000_000], ...proofs, "--execute-timeout", "1800", "--no-wait"),
    requester,
  );
  jobs.claimed = String(last.jobId);
  // One block at a time, so that the commitment cannot follow the claim.
  await request("evm_setAutomine", false);
  working.signal("SIGCONT");
  await happens("claimed: a claim", [market.BatchClaimed, jobs.claimed], working, nextBlock);
  await working.end("SIGKILL");
  await request("anvil_dropAllTransactions");
  await request("evm_setAutomine", true);
  say(`the requester left with ${interrupted}; the worker is gone`);
  const place = ["--batch", "0", "--position", "0", "--force", "--yes"];
  const challenging = release.start("conun", ["dispute", "open", String(jobs.challenged), ...place], requester);
  await happens("challenged: a challenge", [game.PositionChallenged], challenging);
  await challenging.end("SIGKILL");

  const state = await request<string>("anvil_dumpState");
  const { timestamp } = await request<{ timestamp: string }>("eth_getBlockByNumber", "latest", false);
  await storing.end("SIGTERM");
  await chain.end("SIGTERM");
  say("the chain is saved");
  const facts = {
    commit: release.commit,
    rpc: RPC,
    storage: STORAGE,
    libp2pPort: PORTS.libp2p,
    time: Number(timestamp),
    account,
    owner,
    operator,
    jobs,
  };
  writeFileSync(join(out, "facts.json"), `${JSON.stringify(facts, undefined, 2)}\n`);
  packChain(state, join(out, "chain.br"));
  for (const name of ["worker", "requester", "storage"]) pack(join(folder, name), join(out, `${name}.br`));
}

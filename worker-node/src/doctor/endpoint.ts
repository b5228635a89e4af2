import { setTimeout as sleep } from "node:timers/promises";
import { ConunError, describeError, LOCAL_CHAIN_ID, RpcPool, silenceOf } from "@conun/sdk";
import type { ClientDeployment } from "@conun/sdk/internal";
import { hasMembers, OWN_CHAIN } from "@conun/sdk/protocol";
import { LOG_SPAN, REQUESTS_A_SECOND } from "../chain/requests.ts";
import { type Check, type CheckResult, fail, ok, warn } from "./check.ts";

/** Seconds of difference between this machine's clock and the chain's that do no harm. */
const SKEW = 15;
/** Seconds without a block after which an endpoint is suspect: some blocks' time, within these. */
const QUIET = { least: 20, blocks: 5, most: 120 } as const;
/** Blocks whose times tell how fast they come. */
const PACE_BLOCKS = 20;
const TIMEOUT_MS = 10_000;
const SECOND_MS = 1_000;

/** Checks one endpoint: its chain, how far it is, and what it says of its plan when it is asked as a worker asks. */
export function endpointCheck(url: string, deployment: ClientDeployment, signal: AbortSignal): Check {
  return { name: "rpc", run: () => check(url, deployment, signal) };
}

/** Checks all members at once. One that is away keeps nobody from working, as long as another one answers. */
export function membersCheck(endpoints: readonly Check[]): Check {
  const run = async (): Promise<CheckResult[]> => {
    const found = (await Promise.all(endpoints.map((endpoint) => endpoint.run()))).flat();
    const [clock] = found.filter(({ name }) => name === "clock");
    if (clock === undefined) return found;
    const away = ({ detail }: CheckResult) => warn("rpc", detail, "The other validators are used instead.");
    return [
      ...found.filter(({ name }) => name === "rpc").map((one) => (one.level === "fail" ? away(one) : one)),
      clock,
    ];
  };
  return { name: "rpc", run };
}

async function check(url: string, deployment: ClientDeployment, signal: AbortSignal): Promise<CheckResult[]> {
  const { origin } = new URL(url);
  const { chainId } = deployment;
  const patient = new RpcPool([url], { rounds: 3, timeoutMs: TIMEOUT_MS });
  const strict = new RpcPool([url], { rounds: 1, timeoutMs: TIMEOUT_MS });
  const end = () => {
    patient.close();
    strict.close();
  };
  signal.addEventListener("abort", end, { once: true });
  const ask = askerOf(patient);
  try {
    const began = performance.now();
    const [id, block] = await Promise.all([ask("eth_chainId"), ask("eth_getBlockByNumber", "latest", false)]);
    const took = Math.round(performance.now() - began);
    if (Number(id) !== chainId) {
      return [fail("rpc", `${origin} is chain ${Number(id)}, not ${chainId}`, "Correct `rpc` or `network`.")];
    }
    const { number, timestamp } = block as { readonly number: string; readonly timestamp: string };
    const past = Math.min(PACE_BLOCKS, Number(number));
    const before = await ask("eth_getBlockByNumber", `0x${(Number(number) - past).toString(16)}`, false);
    const since = Number((before as { readonly timestamp: string } | null)?.timestamp ?? 0);
    const found = [
      ...age(origin, Number(timestamp), (Number(timestamp) - since) / Math.max(1, past), deployment),
      ok("rpc", `${origin}: chain ${chainId}, block ${Number(number)}, ${took} ms`),
      clock(Number(timestamp), chainId),
    ];
    if (chainId === LOCAL_CHAIN_ID || hasMembers(deployment)) return found;
    found.push(await span(ask, origin, deployment, Number(number)));
    await sleep(SECOND_MS, undefined, { signal }); // what was asked so far counts in the same second
    return [...found, await burst(askerOf(strict), origin)];
  } catch (error) {
    signal.throwIfAborted();
    const { message, hint } = describeError(error);
    const text = error instanceof ConunError ? message : `${origin}: ${message}`;
    return [fail("rpc", text, hint || "Check the address, or name another endpoint with --rpc.")];
  } finally {
    signal.removeEventListener("abort", end);
    end();
  }
}

type Ask = (method: string, ...params: unknown[]) => Promise<unknown>;

const askerOf =
  (pool: RpcPool): Ask =>
  async (method, ...params) => {
    const { result, error } = await pool.ask({ id: 1, jsonrpc: "2.0", method, params });
    if (error != null) throw new Error(error.message);
    return result;
  };

async function span(ask: Ask, origin: string, deployment: ClientDeployment, head: number): Promise<CheckResult> {
  const { block, market: address } = deployment;
  const hex = (number: number) => `0x${number.toString(16)}`;
  for (let blocks: number = LOG_SPAN.past; ; blocks = Math.floor(blocks / 2)) {
    const first = Math.max(0, head - blocks + 1);
    try {
      await ask("eth_getLogs", { address, fromBlock: hex(first), toBlock: hex(head) });
    } catch (error) {
      if (blocks > 1 && (silenceOf(error) ?? "tooMuch") === "tooMuch") continue;
      throw error;
    }
    const past = Math.ceil((head - block + 1) / blocks);
    const shown = `${origin}: logs of ${blocks} blocks at once; the first start reads the past in ${past} requests`;
    if (blocks >= LOG_SPAN.look) return ok("rpc", shown);
    const todo = `Each poll reads ${LOG_SPAN.look} blocks: choose a plan that serves that many at once, or another endpoint.`;
    return warn("rpc", shown, todo);
  }
}

/** Whether it takes as many requests in a second as a worker has at most. */
async function burst(ask: Ask, origin: string): Promise<CheckResult> {
  const asked = await Promise.allSettled(Array.from({ length: REQUESTS_A_SECOND }, () => ask("eth_blockNumber")));
  const answered = asked.filter(({ status }) => status === "fulfilled").length;
  const shown = `${origin}: ${answered} of ${REQUESTS_A_SECOND} requests in one second were answered`;
  if (answered === REQUESTS_A_SECOND) return ok("rpc", shown);
  return warn(
    "rpc",
    shown,
    "The worker obeys the rate limit and will be slower: choose a larger plan, or add a second endpoint.",
  );
}

/** @param pace Seconds from one block to the next, as a rule. */
function age(origin: string, time: number, pace: number, deployment: ClientDeployment): CheckResult[] {
  const seconds = Math.floor(Date.now() / 1000 - time);
  const isOwn = hasMembers(deployment);
  const quiet = Math.min(QUIET.most, Math.max(QUIET.least, QUIET.blocks * (isOwn ? OWN_CHAIN.idleSeconds : pace)));
  if (seconds <= quiet || deployment.chainId === LOCAL_CHAIN_ID) return [];
  const todo = isOwn
    ? "The validator lags, or the network has halted or is catching up after a halt. Deadlines follow the chain's time."
    : "It lags, or the chain has halted: add a second endpoint.";
  return [warn("rpc", `${origin}: the newest block is ${seconds} s old`, todo)];
}

function clock(time: number, chainId: number): CheckResult {
  const ahead = Math.floor(time - Date.now() / 1000);
  if (ahead <= SKEW) return ok("clock", "not behind the chain");
  if (chainId === LOCAL_CHAIN_ID) return ok("clock", `the local chain was set forward by ${ahead} s`);
  return fail(
    "clock",
    `this machine is ${ahead} s behind the chain`,
    "Set the clock (NTP): deadlines would be missed.",
  );
}

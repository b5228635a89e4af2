// A gateway under load: 1,000 requests at once by x402's own client, each with a payment of its own, and sent again when they
// are told to come back. Then an agent's 100 computations in one request. Buyers, gateway and worker share this thread.
// Arguments: --requests N.
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import type { Address } from "@conun/sdk";
import { startGateway } from "../pay-node/src/index.ts";
import { balanceOf, signedPost, x402Buyer } from "../pay-node/test/lib/buyer.ts";
import { gatewayOptions, post } from "../pay-node/test/lib/gateway.ts";
import { openPayMarket } from "../test/lib/pay-market.ts";
import type { Bench, Row } from "./lib/report.ts";

const PAYERS = 10;
const DOLLARS = 10_000_000n;
const AGENT_TASKS = 100;

const primesUpTo = (n: number): number =>
  Array.from({ length: n + 1 }, (_, k) => k).filter(
    (k) => k > 1 && Array.from({ length: Math.floor(Math.sqrt(k)) - 1 }, (_, d) => d + 2).every((d) => k % d !== 0),
  ).length;

export const run: Bench = async ({ args, log, signal }) => {
  const { values } = parseArgs({ args: [...args], options: { requests: { type: "string", default: "1000" } } });
  const requests = Number(values.requests);
  await using parts = new AsyncDisposableStack();
  const pay = parts.adopt(await openPayMarket(), (one) => one.close());
  const { node } = pay.market;
  await pay.hire();
  const options = { ...(await gatewayOptions(pay)), onError: (error: unknown) => log(String(error)) };
  const gateway = parts.adopt(await startGateway(options), (one) => one.stop());
  const wallets = [];
  for (let i = 0; i <= PAYERS; i++) wallets.push(await pay.account({ dollars: DOLLARS }));
  const gasSince = async (block: number): Promise<number> => {
    let gas = 0n;
    for (let at = await pay.client.provider.getBlockNumber(); at > block; at--) {
      gas += (await pay.client.provider.getBlock(at))?.gasUsed ?? 0n;
    }
    return Number(gas);
  };

  const agent = x402Buyer(wallets.pop()?.privateKey ?? "", node.url, "batch-settlement", pay.dollar);
  await agent.fetch(`${gateway.url}/run`, post({ program: "primes", input: "1" })); // opens its channel
  const [block, began] = [await pay.client.provider.getBlockNumber(), performance.now()];
  const inputs = Array.from({ length: AGENT_TASKS }, (_, i) => `${1000 * (i + 1)}`);
  const { results } = await (await agent.fetch(`${gateway.url}/map`, post({ program: "primes", inputs }))).json();
  const agentSeconds = (performance.now() - began) / 1000;
  if (results[0].output !== "168\n") throw new Error("The agent's first result is wrong.");
  const agentGas = await gasSince(block);

  log(`signing ${requests} payments`);
  const url = `${gateway.url}/run`;
  const clients = wallets.map(({ privateKey }) => x402Buyer(privateKey, node.url, "exact", pay.dollar).client);
  const signed: RequestInit[] = [];
  for (let i = 0; i < requests; i++) {
    const client = clients[i % PAYERS] as (typeof clients)[number];
    signed.push(await signedPost(client, url, post({ program: "primes", input: `${i}` })));
  }
  log("sending them at once");
  const [memory, start] = [process.memoryUsage.rss(), performance.now()];
  let [peak, refused] = [memory, 0];
  const ask = async (init: RequestInit, isFirst = true): Promise<Response> => {
    const answer = await fetch(url, { ...init, signal });
    peak = Math.max(peak, process.memoryUsage.rss());
    if (answer.status !== 503) return answer;
    if (isFirst) refused++;
    await answer.arrayBuffer();
    await sleep(1000 * Number(answer.headers.get("retry-after") ?? Number.NaN), undefined, { signal });
    return ask(init, false);
  };
  const answers = await Promise.all(signed.map(async (init) => (await ask(init)).json()));
  const seconds = (performance.now() - start) / 1000;
  const right = answers.filter(({ result }, i) => result?.output === `${primesUpTo(i)}\n`);
  const charged = right.reduce((sum, { payment }) => sum + BigInt(payment.units), 0n);
  const balances = await Promise.all(
    wallets.map(({ address }) => balanceOf(pay.client, pay.dollar, address as Address)),
  );
  const paid = balances.reduce((sum, balance) => sum + DOLLARS - balance, 0n);

  const row = (name: string, value: number, unit: string, goal: number | null = null): Row => ({
    ...{ name, unit, goal },
    value: Number(value.toPrecision(4)),
  });
  return {
    rows: [
      row("served", right.length, "requests", requests),
      row("told_to_come_back", refused, "requests"),
      row("paid_beyond_answers", Number(paid - charged), "units", 0),
      row("jobs", new Set(right.map(({ receipt }) => receipt.jobId)).size, "jobs"),
      { ...row("all_served", seconds, "s"), note: "by exact: a transaction for each" },
      { ...row("memory_added", (peak - memory) / 2 ** 20, "MiB"), note: "with that of the buyers and the worker" },
      row("agent_100", agentSeconds, "s"),
      { ...row("agent_100_gas", agentGas, "gas"), note: "of gateway and worker, until the answer" },
    ],
  };
};

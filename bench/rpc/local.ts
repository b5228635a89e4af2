// Workers with stake and nothing to do, on chains that they would otherwise ask for each block. They run in this process,
// and the chains in others: each request that leaves it is a worker's, and holds one call.
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { ClientRequest } from "node:http";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import {
  type Address,
  approve,
  authorise,
  con,
  createClient,
  setMarketCap,
  signOperator,
  stake,
  toUnits,
} from "@conun/sdk";
import { type FoundNetwork, findNetwork } from "@conun/sdk/members";
import { Wallet } from "ethers";
import { createLog } from "../../worker-node/src/log.ts";
import { createWorker } from "../../worker-node/src/node.ts";
import type { WorkerOptions } from "../../worker-node/src/worker.ts";
import { Stage } from "../../worker-node/test/lib/stage.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { startMembers } from "../network/members.ts";

/** Seconds before anything is counted, and for how long it is then: all is read once in that time. */
const CALM = 75;
const SPAN = 300;
const GOAL = 2_000;
const STAKE = con("10");
const REQUESTS = "http.client.request.start";

interface Place extends Pick<WorkerOptions, "operator" | "deployment" | "members" | "dataDir"> {
  readonly name: string;
  readonly note: string;
  readonly rpc: readonly string[];
}

export async function local(context: BenchContext): Promise<Row[]> {
  await using started = new AsyncDisposableStack();
  const places = [await own(context, started), await dev(started, false), await dev(started, true)];
  for (const { name, note, ...options } of places) {
    const log = createLog("warn");
    const worker = await createWorker({ ...options, lockDir: options.dataDir, log, config: { work: { cores: 1 } } });
    started.defer(() => worker.stop());
    await worker.start();
  }
  await sleep(CALM * 1000, undefined, context);
  const hosts: string[] = [];
  const count = (message: unknown): void => {
    const { request } = message as { readonly request: ClientRequest };
    const host = String(request.getHeader("host"));
    // A connection by WebSocket brings one call more.
    hosts.push(...(request.hasHeader("upgrade") ? [host, host] : [host]));
  };
  subscribe(REQUESTS, count);
  await sleep(SPAN * 1000, undefined, context).finally(() => unsubscribe(REQUESTS, count));
  return places.map(({ name, note, rpc }) => {
    const asked = hosts.filter((host) => rpc.some((url) => new URL(url).host === host));
    return { name, value: Math.round((asked.length * 3600) / SPAN), unit: "requests/h", goal: GOAL, note };
  });
}

async function dev(started: AsyncDisposableStack, onDemand: boolean): Promise<Place> {
  const stage = await Stage.open();
  started.defer(() => stage.close());
  await stage.staff(1, 2, STAKE, STAKE);
  const place = {
    operator: stage.wallet(2),
    deployment: stage.deployment,
    rpc: [stage.node.url],
    dataDir: stage.folder(),
  };
  if (!onDemand) return { ...place, name: "rpc_idle_dev", note: "a development chain with a block each second" };
  await stage.anvil.request("evm_setIntervalMining", 0);
  await stage.anvil.request("evm_setAutomine", true);
  const note = "one that makes blocks only for transactions; 180 pings of its WebSocket beside that";
  return { ...place, name: "rpc_idle_on_demand", note };
}

async function own(context: BenchContext, started: AsyncDisposableStack): Promise<Place> {
  const { hosts, path } = started.use(await startMembers(context));
  const [owner, operator] = hosts.map(({ folder }) => new Wallet(folder.keys.account)) as [Wallet, Wallet];
  const network = await findNetwork(hosts[0].url);
  await staff(network, owner, operator);
  const { deployment, members, rpc } = network;
  const note = "a network of one's own; what its four members are asked, all together";
  return { name: "rpc_idle_own", note, operator, deployment, members, rpc, dataDir: join(path, "worker") };
}

async function staff({ deployment, rpc }: FoundNetwork, owner: Wallet, operator: Wallet): Promise<void> {
  const client = await createClient({ rpc, deployment, signer: owner });
  try {
    await approve(client, { spender: deployment.registry, amount: 2n * STAKE });
    await stake(client, { amount: 2n * STAKE });
    const [units, deadline] = [toUnits(STAKE), 4_000_000_000];
    for (const market of [deployment.market, deployment.disputeGame as Address]) {
      const signature = await signOperator(client, {
        signer: operator,
        owner: owner.address as Address,
        deadline,
        market,
      });
      await setMarketCap(client, { capUnits: units, market });
      await authorise(client, { operator: operator.address as Address, units, deadline, signature, market });
    }
  } finally {
    await client.close();
  }
}

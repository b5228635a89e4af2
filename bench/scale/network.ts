// The network that a run takes place on: real validators, or a development chain with their contracts and parameters.
import { deployNetwork, httpProvider, SUPPLY } from "@conun/contracts/internal/deploy";
import { type Address, con } from "@conun/sdk";
import type { ClientDeployment, RpcSource } from "@conun/sdk/internal";
import { openNetwork } from "@conun/sdk/node";
import { createStorageService } from "@conun/storage-node";
import { id, toQuantity, Wallet } from "ethers";
import { HARDFORK } from "../../network-node/src/founding/engine-genesis.ts";
import { LEAST_TIP } from "../../network-node/src/founding/rehearsal.ts";
import { startAnvil } from "../../test/lib/anvil.ts";
import { everySecond } from "../../test/lib/simulation/clock.ts";
import { startSimulation } from "../../test/lib/simulation/simulation.ts";
import { ReadCache } from "./read-cache.ts";
import { interceptRpc } from "./requests.ts";
import type { Scenario } from "./scenario.ts";

/** As in the genesis of a private network. */
const BLOCK_GAS = 100_000_000;

export interface Network {
  readonly rpc: string;
  readonly deployment: ClientDeployment;
  /** Has CON and the native token for everybody. */
  readonly funder: Wallet;
  /** A connection that costs little CPU time on the virtual clock. Its traffic is not that of a real client. */
  connect(): Promise<RpcSource>;
  /** Ends the set-up, during which a development chain makes a block for each transaction. Returns the storage's URL. */
  start(): Promise<string>;
}

export async function openBenchNetwork({
  validator,
  wallClock = false,
}: Pick<Scenario, "validator" | "wallClock">): Promise<Network> {
  if (validator !== undefined) {
    const { url, key } = validator;
    const { deployment } = await openNetwork(url);
    const rpc = `${url}/rpc`;
    return { rpc, connect: async () => rpc, deployment, funder: new Wallet(key), start: async () => `${url}/storage` };
  }
  // It lasts as long as this process.
  if (!wallClock) startSimulation();
  const chain = await startAnvil(
    ...["--hardfork", HARDFORK, "--chain-id", "4021", "--gas-limit", `${BLOCK_GAS}`],
    // Anvil signs the deployment, and refuses its own tip once the base fee has fallen below it.
    ...["--base-fee", `${10n ** 13n}`, "--disable-min-priority-fee"],
  );
  // Anvil suggests a tip of 1 gwei, a thousand times what validators ask, which would change plans. The length is fixed.
  interceptRpc((body) => body.replace('"eth_maxPriorityFeePerGas"', (name) => '"eth_gasPrice"'.padEnd(name.length)));
  const [deployer] = (await chain.request("eth_accounts")) as [string];
  await chain.request("anvil_setBalance", deployer, toQuantity(2n * SUPPLY));
  const funder = new Wallet(id("funder"));
  const account = funder.address as Address;
  const profile = { name: "bench", country: "0x4b52", url: "", consensusPeer: "", executionPeer: "" };
  const deployment = await deployNetwork(httpProvider(chain.url), {
    members: [{ account, key: id("validator"), profile }],
    grants: [{ account, con: con("10000000"), coins: con("100000") }],
  });
  await chain.request("anvil_setNextBlockBaseFeePerGas", toQuantity(LEAST_TIP));
  await chain.request("evm_mine");
  const cache = new ReadCache(chain.url);
  const connect = async (): Promise<RpcSource> => (wallClock ? chain.url : cache.connect());
  const start = async (): Promise<string> => {
    await chain.request("evm_setAutomine", false);
    await chain.request("evm_setIntervalMining", 1);
    everySecond(async () => cache.clear());
    const relay = async () => ({ rpc: await connect(), deployment });
    const storage = createStorageService({ dataDir: null, httpPort: 0, keeper: true, relay });
    await storage.start();
    return storage.url;
  };
  return { rpc: chain.url, deployment, funder, connect, start };
}

import { setTimeout as sleep } from "node:timers/promises";
import type { Deployment } from "@conun/contracts";
import { deployLocalEconomy, type LocalSaleOptions } from "@conun/contracts/deploy";
import * as abis from "@conun/contracts/internal";
import { httpProvider } from "@conun/contracts/internal/deploy";
import { type Address, con, createClient, type Hex, NOBODY, toUnits } from "@conun/sdk";
import { getSale, signSalePermit } from "@conun/sdk/economy";
import { developmentSigner } from "@conun/sdk/node";
import { createTestMarket } from "@conun/sdk/testing";
import { type Eip1193Provider, Interface, MaxUint256, parseEther, toQuantity } from "ethers";
import { Calls } from "../../../sdk/src/testing/calls.ts";
import { startAnvil } from "../../../test/lib/anvil.ts";

export const DAY = 86_400;
/** A contract that holds CON, and an account that has delegated to code. */
export const POOL = "0x00000000000000000000000000000000000a11ce";
export const DELEGATOR = "0x0000000000000000000000000000000000007702";

export type OldChain = Awaited<ReturnType<typeof startSale>>;

/** A transfer of votes costs more in a new second, so anvil's exact estimate is too low if one begins before the block. */
const GAS = toQuantity(16_000_000);

/** anvil answers a transaction a moment before it has mined it: here the answer waits for that. */
export function providerOf(url: string): Eip1193Provider {
  const { request } = httpProvider(url) as Eip1193Provider;
  return {
    async request({ method, params = [] }) {
      if (method !== "eth_sendTransaction") return request({ method, params });
      const hash = await request({ method, params: [{ gas: GAS, ...params[0] }] });
      while ((await request({ method: "eth_getTransactionReceipt", params: [hash] })) === null) await sleep(2);
      return hash;
    },
  };
}

/** Earnings stay in the market. */
function withoutPayingOut(provider: Eip1193Provider): Eip1193Provider {
  const market = new Interface(abis.jobMarketAbi);
  const request: Eip1193Provider["request"] = ({ method, params = [] }) => {
    const [sent] = params as [{ readonly data?: string }?];
    const call = method === "eth_sendTransaction" ? market.parseTransaction({ data: sent?.data ?? "" }) : null;
    if (call?.name !== "settle") return provider.request({ method, params });
    const data = market.encodeFunctionData("settle", [call.args[0], call.args[1], false]);
    return provider.request({ method, params: [{ ...sent, data }] });
  };
  return { request };
}

/** A chain on which, 284 days ago, CONUN was deployed and a sale has opened. */
export async function startSale(sale: LocalSaleOptions = {}) {
  const began = Math.floor(Date.now() / 1000) - 284 * DAY;
  const node = await startAnvil("--timestamp", String(began), "--slots-in-an-epoch", "0");
  const provider = providerOf(node.url);
  const work = await createTestMarket(withoutPayingOut(provider));
  const options = { softCap: con(1000), lock: 365 * DAY, ...sale };
  const deployment = (await deployLocalEconomy(node.url, work.deployment, options)) as Required<Deployment>;
  const accounts = (await node.request("eth_accounts")) as [Address, Address, Address, Address, Address, ...Address[]];
  const [deployer, buyer, heir, requester, sponsor] = accounts;
  const [staker, judge, worker] = accounts.slice(-3) as [Address, Address, Address];
  const at = (address: Address, abi: unknown) => new Calls(provider, address, abi);
  const pass = async (seconds: number): Promise<void> => {
    await node.request("evm_increaseTime", seconds);
    await node.request("evm_mine");
  };
  const buy = async (account: Address, ether: string): Promise<void> => {
    const client = await createClient({ rpc: node.url, deployment, signer: developmentSigner(0) });
    const { terms, closes: until } = await getSale(client);
    const permit = { buyer: account, region: 0, limitUsd: con(10 ** 6), until, nonce: 0n, terms };
    const signature = await signSalePermit(client, permit).finally(() => client.close());
    const data = new Interface(abis.tokenSaleAbi).encodeFunctionData("buy", [permit, signature, NOBODY, 0, 0]);
    const value = `0x${parseEther(ether).toString(16)}`;
    await provider.request({
      method: "eth_sendTransaction",
      params: [{ from: account, to: deployment.sale, data, value }],
    });
  };
  await pass(60);
  return {
    ...{ node, work, deployment, pass, buy },
    ...{ deployer, buyer, heir, requester, sponsor, staker, judge, worker },
    token: at(deployment.token, abis.conunTokenAbi),
    sale: at(deployment.sale, abis.tokenSaleAbi),
    registry: at(deployment.registry, abis.workerRegistryAbi),
    market: at(deployment.market, abis.jobMarketAbi),
    vault: (name: abis.VaultName) => at(deployment.vaults[name], abis.vestingVaultAbi),
  };
}

/** Two buy, and CON counts as listed 180 days after the sale. A month later the heir takes what its vault has for it. */
export async function sell(old: OldChain): Promise<void> {
  await old.buy(old.buyer, "1.5");
  await old.buy(old.sponsor, "0.3");
  await old.work.give(old.buyer, con(5));
  await old.vault("operation").send(old.deployer, "transferOwnership", old.heir);
  await old.pass(224 * DAY);
  await old.vault("operation").send(old.heir, "release(address)", old.token.address);
}

/** Of 1,000 CON of stake 100 are on their way out, and 30 are slashed; contracts have CON, stake and a vault. */
export async function stake(old: OldChain): Promise<void> {
  const { node, work, token, registry, deployer, staker, judge } = old;
  const units = (amount: number) => toUnits(con(amount));
  await node.request("anvil_setCode", POOL, "0x00");
  await node.request("anvil_setCode", DELEGATOR, `0xef0100${POOL.slice(2)}`);
  await work.give(POOL, con(70));
  await work.give(DELEGATOR, con(8));
  await work.give(old.deployment.treasury, con(600));
  await old.vault("team").send(deployer, "transferOwnership", POOL);
  await token.send(deployer, "burn", con(123));
  await token.send(deployer, "approve", registry.address, MaxUint256);
  await registry.send(deployer, "stake", POOL, con(9));
  await registry.send(deployer, "stake", staker, con(1000));
  for (const amount of [60, 40]) await registry.send(staker, "unbond", units(amount));
  // To the registry any account is a market.
  await registry.send(staker, "setMarketCap", judge, units(50));
  const [authorised] = await registry.send(staker, "authorise", staker, judge, units(50), 0, "0x");
  await registry.send(judge, "reserve", staker, units(30));
  await registry.send(judge, "slashSharing", authorised?.args.allotmentId, units(30), judge, units(10));
  await registry.send(judge, "joinReward", 1, deployer);
}

/** Two jobs, of which a sponsor pays a part of one. A batch of that is paid, and one of the other is claimed. */
export async function compute({ work, token, market, requester, sponsor, worker }: OldChain) {
  for (const account of [requester, sponsor]) {
    await work.give(account, con(100));
    await token.send(account, "approve", market.address, MaxUint256);
  }
  await market.send(requester, "deposit", con(11));
  const shared = await work.jobSpec({ requester, taskCount: 2n, batchSize: 1, budget: con("0.004") });
  const claimed = await work.jobSpec({ requester, budget: con(3) });
  for (const spec of [shared, claimed]) await market.send(requester, "post", spec, "");
  await market.send(sponsor, "fund", shared, con(20));
  await market.send(requester, "fund", shared, con(2));
  await work.answer(shared, ["42"]);
  await market.send(worker, "claim", claimed, [{ batch: 0, slot: 0 }]);
  return { shared, claimedId: await market.read<Hex>("jobIdOf", claimed) };
}

import { deployLocal, deployLocalEconomy } from "@conun/contracts/deploy";
import { type Address, con, createClient, transfer, writeContract } from "@conun/sdk";
import { buy, COIN, claimPurchase, getSale, signSalePermit } from "@conun/sdk/economy";
import { HDNodeWallet, Mnemonic, parseEther, parseUnits } from "ethers";
import { startDevelopmentNode } from "../../test/lib/chosen-node.ts";
import type { Hardfork } from "../../test/lib/hardfork.ts";

const DAY = 86_400;
/** Beyond the time for the listing, and the lock. */
const HALF_YEAR = 182 * DAY;

/** Gas of a purchase by somebody who has not bought before, with coins and with a stablecoin, and of having the CON. */
export async function measureSale(
  hardfork: Hardfork,
): Promise<Readonly<Record<"coins" | "dollars" | "claim", number>>> {
  const node = await startDevelopmentNode({ hardfork });
  const rpc = node.url;
  const mnemonic = Mnemonic.fromPhrase(node.mnemonic);
  const clientOf = (account: number, deployment: Awaited<ReturnType<typeof deployLocal>>) =>
    createClient({ rpc, deployment, signer: HDNodeWallet.fromMnemonic(mnemonic, `m/44'/60'/0'/0/${account}`) });
  const pass = async (seconds: number) => {
    await node.request("evm_increaseTime", seconds);
    await node.request("evm_mine");
  };
  try {
    const sale = { softCap: parseEther("1"), secondRound: DAY, duration: 2 * DAY };
    const deployment = await deployLocalEconomy(rpc, await deployLocal(rpc), sale);
    await using seller = await disposable(clientOf(0, deployment));
    await using buyer = await disposable(clientOf(1, deployment));
    await pass(60);
    const { closes, hardCap, terms, assets } = await getSale(seller.client);
    const purchase = async ({ client }: typeof buyer, asset: Address, amount: bigint) => {
      const permit = {
        ...{ buyer: client.address as Address, region: 0, limitUsd: hardCap, until: closes, nonce: 1n, terms },
      };
      const signature = await signSalePermit(seller.client, permit);
      const { receipt } = await buy(client, { permit, signature, asset, amount, minCon: 0n });
      return Number(receipt.gasUsed);
    };
    const dollar = assets.find(({ address }) => address !== COIN)?.address as Address;
    const amount = parseUnits("1000", 6);
    // Somebody has bought with each before, and whoever is measured holds some CON: that storage is in use.
    await using first = await disposable(clientOf(2, deployment));
    const token = { contract: "token", address: dollar } as const;
    await writeContract(seller.client, token, "transfer", [first.client.address, amount]);
    await purchase(first, COIN, parseEther("1"));
    await purchase(first, dollar, amount);
    await transfer(seller.client, { to: buyer.client.address as Address, amount: con("1") });
    const coins = await purchase(buyer, COIN, parseEther("1"));
    const dollars = await purchase(seller, dollar, amount);
    await pass(HALF_YEAR + 2 * DAY);
    const { receipt } = await claimPurchase(buyer.client);
    return { coins, dollars, claim: Number(receipt.gasUsed) };
  } finally {
    await node.stop();
  }
}

async function disposable<C extends { close(): Promise<void> }>(opening: Promise<C>) {
  const client = await opening;
  return { client, [Symbol.asyncDispose]: () => client.close() };
}

import type { Address } from "@conun/sdk";
import type { Purchase, Quote, Sale } from "@conun/sdk/economy";
import type { SignedPermit } from "@conun/sdk/internal/economy";
import { reader } from "../conun.ts";
import { network } from "../network.ts";

export interface SaleNow {
  readonly sale: Sale;
  /** The chain's time, in Unix seconds. */
  readonly now: number;
}

export async function readSale(signal: AbortSignal): Promise<SaleNow> {
  const [{ client }, { getSale }] = await Promise.all([reader(), import("@conun/sdk/economy")]);
  const [sale, head] = await Promise.all([getSale(client, { signal }), client.provider.getBlock("latest")]);
  return { sale, now: head?.timestamp ?? 0 };
}

export async function readPurchase(buyer: Address, signal: AbortSignal): Promise<Purchase> {
  const [{ client }, { getPurchase }] = await Promise.all([reader(), import("@conun/sdk/economy")]);
  return getPurchase(client, { buyer, signal });
}

/** What is still in a sale's contract once it is over, and goes where it belongs when somebody sends it there. */
export async function readLeft({ assets }: Sale, signal: AbortSignal): Promise<readonly Purchase["paid"][number][]> {
  const [{ client }, { getHolding }] = await Promise.all([reader(), import("@conun/sdk/economy")]);
  const account = client.deployment.sale as Address;
  const held = await Promise.all(
    assets.map(async (asset) => ({
      asset,
      amount: await getHolding(client, { asset: asset.address, account, signal }),
    })),
  );
  return held.filter(({ amount }) => amount > 0n);
}

/** What an amount would buy now. Without a permit it is told for somebody of the first region who may buy all there is. */
export async function readQuote(
  { asset, amount, sale }: { readonly asset: Address; readonly amount: bigint; readonly sale: Sale },
  signed: SignedPermit | undefined,
  signal: AbortSignal,
): Promise<Quote> {
  const [{ client }, { NOBODY }, { quote }] = await Promise.all([
    reader(),
    import("@conun/sdk"),
    import("@conun/sdk/economy"),
  ]);
  const anybody = { buyer: NOBODY, region: 0, limitUsd: sale.hardCap };
  return quote(client, { permit: signed?.permit ?? anybody, asset, amount, signal });
}

/**
 * Permits an account to buy on this machine's own chain, where the first account runs the sale and is open to anyone.
 * Elsewhere nobody but the sale's own site can do so.
 */
export async function trialPermit(buyer: Address, { closes, hardCap, terms }: Sale): Promise<string> {
  const [{ JsonRpcProvider }, { createClient }, { formatSalePermit, signSalePermit }] = await Promise.all([
    import("../ethers.ts"),
    import("@conun/sdk"),
    import("@conun/sdk/economy"),
  ]);
  const { rpc, chainId, deployment } = network();
  const provider = new JsonRpcProvider(rpc[0], chainId, { staticNetwork: true });
  const client = await createClient({ rpc, deployment, signer: await provider.getSigner(0) });
  try {
    const permit = { buyer, region: 0, limitUsd: hardCap, until: closes, nonce: 1n, terms };
    return formatSalePermit({ permit, signature: await signSalePermit(client, permit) });
  } finally {
    client.close();
    provider.destroy();
  }
}

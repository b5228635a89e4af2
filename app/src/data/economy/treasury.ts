import type { Address, Hex } from "@conun/sdk";
import type { Asset, Budget, Payment } from "@conun/sdk/internal/economy";
import { reader } from "../conun.ts";
import { either, graph } from "../graph.ts";

export interface Treasury {
  readonly held: readonly { readonly asset: Asset; readonly amount: bigint }[];
  readonly budgets: readonly Budget[];
  readonly payments: readonly Payment[];
  /** Seconds in which a payment can be made, once its week is over. */
  readonly lapse: number;
  /** The chain's time, in Unix seconds. */
  readonly now: number;
}

const MOST = 100;

/** What the treasury has, who may spend it, and what is paid when. */
export async function readTreasury(signal: AbortSignal): Promise<Treasury> {
  const [{ client }, { readContract }, economy] = await Promise.all([
    reader(),
    import("@conun/sdk"),
    import("@conun/sdk/economy"),
  ]);
  const known = await either(
    () => documentsOf(signal),
    async () => undefined,
  );
  const [budgets, payments, lapse, head] = await Promise.all([
    economy.getBudgets(client, { limit: MOST, signal }),
    economy.getPayments(client, { limit: MOST, known, signal }),
    readContract(client, "treasury", "LAPSE", [], { signal }),
    client.provider.getBlock("latest"),
  ]);
  const taken = client.deployment.sale === undefined ? [] : (await economy.getSale(client, { signal })).assets;
  const addresses = [
    client.deployment.token,
    economy.COIN,
    ...[...taken, ...budgets.map(({ asset }) => asset)].map(({ address }) => address),
  ];
  const held = await Promise.all(
    [...new Set(addresses)].map(async (address) => ({
      asset: await economy.getAsset(client, { address, signal }),
      amount: await economy.getHolding(client, {
        asset: address,
        account: client.deployment.treasury as Address,
        signal,
      }),
    })),
  );
  return { held, budgets, payments, lapse: Number(lapse), now: head?.timestamp ?? 0 };
}

async function documentsOf(signal: AbortSignal): Promise<readonly Pick<Payment, "id" | "digest" | "hint">[]> {
  const { payments } = await graph<{
    readonly payments: readonly { readonly number: string; readonly digest: Hex; readonly hint: string }[];
  }>(
    "($first: Int!) { payments(first: $first, orderBy: announcedAt, orderDirection: desc) { number digest hint } }",
    { first: MOST },
    signal,
  );
  return payments.map(({ number, digest, hint }) => ({ id: BigInt(number), digest, hint }));
}

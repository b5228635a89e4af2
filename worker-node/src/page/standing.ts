import { existsSync } from "node:fs";
import { withClient } from "@conun/cli-kit/internal";
import {
  type Address,
  type AllotmentId,
  type Client,
  fromUnits,
  getAccount,
  getAllotment,
  getAllotmentOf,
  getBalance,
  getCredit,
  getOwnerOf,
  getRegistryEvents,
  getUnbonding,
  LOCAL_CHAIN_ID,
  sameAddress,
} from "@conun/sdk";
import type { NetworkDefinition } from "@conun/sdk/internal/node";
import { keystoreAddress } from "@conun/sdk/node";
import { ratesOf } from "@conun/sdk/protocol";
import { unbondingSeconds } from "../chain/account.ts";
import { type CommandContext, networkOf } from "../commands/context.ts";
import { operatorAddress } from "../commands/operator.ts";
import { scopesOf } from "../commands/stake-allocation.ts";
import { defaultPaths } from "../config/paths.ts";
import { type Progress, readProgress } from "./progress.ts";

/** What the chain says of an owner, and of its stake with this machine. Amounts in wei. */
export interface Holdings {
  readonly owner: Address;
  readonly hasWallet: boolean;
  readonly con: bigint;
  readonly coins: bigint;
  readonly credit: bigint;
  readonly allotments: readonly AllotmentId[];
  readonly allocated: bigint;
  readonly reserved: bigint;
  /** Reserved of allocations that have ended. */
  readonly bound: bigint;
  readonly free: bigint;
  readonly leaving: readonly { readonly id: bigint; readonly wei: bigint; readonly readyAt: number }[];
  /** Whether the page has taken stake out on this chain. */
  readonly hasLeft: boolean;
}

export interface Standing {
  readonly network: NetworkDefinition;
  /** The chain of `conun dev`, whose money everybody may take. */
  readonly isLocal: boolean;
  readonly playMoney: boolean;
  readonly paysInCon: boolean;
  /** Unix seconds, by the chain. */
  readonly now: number;
  readonly unbondingSeconds: number;
  readonly operator: Address;
  readonly operatorCoins: bigint;
  /** Undefined until there is an owner. */
  readonly holdings: Holdings | undefined;
}

/** The address of the owner's wallet on this machine; undefined if there is none. */
export async function walletHere(): Promise<Address | undefined> {
  const { wallet } = defaultPaths();
  return existsSync(wallet) ? keystoreAddress(wallet) : undefined;
}

export async function readStanding({ loaded, out, signal }: CommandContext): Promise<Standing> {
  const network = await networkOf(loaded, { out, signal });
  const { chainId, exchange } = network.deployment;
  const operator = await operatorAddress(loaded);
  const progress = readProgress(loaded.stateDir);
  return withClient({ ...network, signal }, async (client) => {
    const owner = (await getOwnerOf(client, { operator, signal })) ?? progress.owner;
    const [block, operatorCoins, unbonding, holdings] = await Promise.all([
      client.provider.getBlock("latest"),
      client.provider.getBalance(operator),
      unbondingSeconds(client, signal),
      owner && readHoldings(client, { owner, operator, progress }, signal),
    ]);
    return {
      ...{ network, operator, operatorCoins, holdings, now: block?.timestamp ?? 0, unbondingSeconds: unbonding },
      isLocal: chainId === LOCAL_CHAIN_ID && exchange === undefined,
      playMoney: ratesOf(chainId, network.money).playMoney,
      paysInCon: exchange !== undefined,
    };
  });
}

export async function readHoldings(
  client: Client,
  { owner, operator, progress }: { readonly owner: Address; readonly operator: Address; readonly progress: Progress },
  signal: AbortSignal,
): Promise<Holdings> {
  const noted = progress.left;
  const left = noted && (await client.provider.getBlock(noted.block))?.hash === noted.hash ? noted : undefined;
  const scopes = scopesOf(client.deployment);
  const ids = await Promise.all(
    scopes.map(({ address: market }) => getAllotmentOf(client, { operator, market, signal })),
  );
  const allotments = ids.filter((id) => id !== 0);
  const ended = ((left?.allotments ?? []) as readonly AllotmentId[]).filter((id) => !allotments.includes(id));
  const read = (some: readonly AllotmentId[]) =>
    Promise.all(some.map((allotmentId) => getAllotment(client, { allotmentId, signal })));
  const [con, coins, credit, { free }, held, former, leaving, wallet] = await Promise.all([
    getBalance(client, { address: owner, signal }),
    client.provider.getBalance(owner),
    getCredit(client, { owner, signal }),
    getAccount(client, { owner, signal }),
    read(allotments),
    read(ended),
    left === undefined ? [] : readLeaving(client, owner, left.block, signal),
    walletHere().catch(() => undefined),
  ]);
  const sum = (parts: typeof held, key: "units" | "reserved") =>
    fromUnits(parts.reduce((all, one) => all + one[key], 0n));
  return {
    ...{ owner, con, coins, credit, allotments, leaving, free: fromUnits(free), hasLeft: left !== undefined },
    ...{ allocated: sum(held, "units"), reserved: sum(held, "reserved"), bound: sum(former, "reserved") },
    hasWallet: wallet !== undefined && sameAddress(wallet, owner),
  };
}

async function readLeaving(client: Client, owner: Address, fromBlock: number, signal: AbortSignal) {
  const leaving: Holdings["leaving"][number][] = [];
  for await (const { events } of getRegistryEvents(client, { owner, names: ["UnbondingStarted"], fromBlock, signal })) {
    for (const event of events) {
      if (event.name !== "UnbondingStarted") continue;
      const { units, readyAt } = await getUnbonding(client, { owner, unbondingId: event.unbondingId, signal });
      if (units > 0n) leaving.push({ id: event.unbondingId, wei: fromUnits(units), readyAt });
    }
  }
  return leaving;
}

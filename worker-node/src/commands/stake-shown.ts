import { pairs, type Row, roughCon, stakeAmount } from "@conun/cli-kit/internal";
import {
  type Client,
  fromUnits,
  getAccount,
  getAllotment,
  getBalance,
  getMarketCap,
  getRegistryEvents,
  type Hex,
} from "@conun/sdk";
import { type Scope, scopeNamed, scopesOf } from "./stake-allocation.ts";

/** What an owner has staked, and what its operators hold of it. */
export interface Shown {
  readonly owner: Hex;
  readonly balance: bigint;
  readonly stakeUnits: bigint;
  readonly freeUnits: bigint;
  /** Of the market, for jobs by votes. */
  readonly capUnits: bigint;
  readonly allottedUnits: bigint;
  /** All that stake can be allocated to. */
  readonly scopes: readonly (Scope & { readonly capUnits: bigint; readonly allottedUnits: bigint })[];
  readonly operators: readonly {
    readonly operator: Hex;
    readonly scope: string;
    readonly units: bigint;
    readonly reserved: bigint;
  }[];
}

export async function readStake(client: Client, owner: Hex, signal: AbortSignal): Promise<Shown> {
  const { deployment } = client;
  const named = scopesOf(deployment);
  const [account, balance, ...caps] = await Promise.all([
    getAccount(client, { owner, signal }),
    getBalance(client, { address: owner, signal }),
    ...named.map(({ address: market }) => getMarketCap(client, { owner, market, signal })),
  ]);
  const ids = new Map<number, { readonly operator: Hex; readonly scope: string }>();
  const names = ["OperatorAuthorised"] as const;
  for await (const { events } of getRegistryEvents(client, { owner, names, fromBlock: deployment.block, signal })) {
    for (const event of events) {
      if (event.name !== "OperatorAuthorised") continue;
      const { name } = scopeNamed(deployment, event.market);
      ids.set(event.allotmentId, { operator: event.operator, scope: name });
    }
  }
  const operators = await Promise.all(
    [...ids].map(async ([allotmentId, who]) => {
      const { units, reserved } = await getAllotment(client, { allotmentId: allotmentId as never, signal });
      return { ...who, units, reserved };
    }),
  );
  const { stake: stakeUnits, free: freeUnits } = account;
  const scopes = named.map((scope, i) => ({ ...scope, ...(caps[i] as (typeof caps)[number]) }));
  const [{ capUnits, allottedUnits }] = scopes as [(typeof scopes)[number]];
  return {
    ...{ owner, balance, stakeUnits, freeUnits, capUnits, allottedUnits, scopes },
    operators: operators.filter(({ units, reserved }) => units + reserved > 0n),
  };
}

const USES: Readonly<Record<string, string>> = { votes: "for quorum jobs", proofs: "for optimistic jobs" };

export function stakeText({ owner, balance, stakeUnits, freeUnits, scopes, operators }: Shown): string {
  const head = pairs([
    ["owner", owner],
    ["wallet", roughCon(balance, "down")],
    [
      "staked",
      `${roughCon(fromUnits(stakeUnits), "down")}, of which ${roughCon(fromUnits(freeUnits), "down")} are free`,
    ],
    ...scopes.map(
      ({ name, allottedUnits, capUnits }): Row => [
        USES[name] ?? name,
        `${stakeAmount(allottedUnits)} allocated of ${stakeAmount(capUnits)} allowed`,
      ],
    ),
  ]);
  if (operators.length === 0) {
    const next =
      "Run `conun-worker init --owner ADDRESS` on the operator's machine to print the command that authorises it.";
    return `${head}\n\nNo operator works with it. ${next}`;
  }
  const rows = operators.map(
    ({ operator, scope, units, reserved }): Row => [
      `  ${operator}`,
      `${stakeAmount(units)} ${USES[scope] ?? `for ${scope}`}, ${roughCon(fromUnits(reserved))} reserved`,
    ],
  );
  return `${head}\n\nOperators:\n${pairs(rows)}`;
}

// What a coordinator's operator sees of its public nodes. Amounts in a status are wei of CON, as decimal text.

import { type Columns, count, pairs, type Row, roughCon, table } from "@conun/cli-kit/internal";
import type { Address } from "@conun/sdk";
import { sum } from "@conun/sdk/internal";
import type { OutSeat, PublicStatus } from "../../../services/status/extension-status.ts";
import { BURN_ADDRESS, type NodeAccount, owedTo, totalOf } from "./balance.ts";
import type { AccountStore } from "./store.ts";

/** Nodes that `fleet` lists: so many of the top earners, and so many of the last excluded. */
const LISTED = 20;

const nodesOf = (store: AccountStore): NodeAccount[] =>
  [...store.accounts.values()].filter(({ node }) => node !== BURN_ADDRESS);

export function totalsOf(store: AccountStore): PublicStatus {
  const accounts = nodesOf(store);
  const forfeits = store.accounts.get(BURN_ADDRESS);
  const pendingForfeits = store.pending.get(BURN_ADDRESS)?.amount ?? 0n;
  return {
    accounts: accounts.length,
    excluded: accounts.filter(({ excludedAt }) => excludedAt !== undefined).length,
    pending: String(totalOf([...store.pending.values()]) - pendingForfeits),
    heldBack: String(sum(accounts.map(({ held }) => totalOf(held)))),
    due: String(sum(accounts.map(({ due }) => due))),
    toBurn: String(pendingForfeits + (forfeits === undefined ? 0n : owedTo(forfeits))),
  };
}

export function exclusionsOf(store: AccountStore): (OutSeat & { readonly seat: Address })[] {
  return [...store.accounts.values()].flatMap(({ node, excludedAt: at, excludedFor: task = "" }) =>
    at === undefined ? [] : [{ seat: node, name: node, group: "public", at, task }],
  );
}

export function listedNodes(store: AccountStore): NodeAccount[] {
  const all = nodesOf(store);
  const active = all.filter(({ excludedAt }) => excludedAt === undefined);
  const excluded = all.filter(({ excludedAt }) => excludedAt !== undefined);
  active.sort((a, b) => Number(b.paid + owedTo(b) - a.paid - owedTo(a)));
  excluded.sort((a, b) => Number(b.excludedAt) - Number(a.excludedAt));
  return [...active.slice(0, LISTED), ...excluded.slice(0, LISTED)];
}

export const owedIn = ({ due, heldBack, toBurn = "0" }: PublicStatus): bigint =>
  BigInt(due) + BigInt(heldBack) + BigInt(toBurn);

const shown = (wei: string): string => roughCon(BigInt(wei));

export function publicRows(status: PublicStatus | undefined): Row[] {
  if (status === undefined) return [];
  const { accounts, excluded, pending, heldBack, due, toBurn = "0", live, problem } = status;
  return [
    ["public nodes", `${live?.connected ?? 0} connected, ${accounts} with an account, ${excluded} excluded`],
    ["owed to nodes", `${shown(due)} due, ${shown(heldBack)} held back, about ${shown(pending)} pending`],
    ["forfeited", toBurn === "0" ? undefined : `${shown(toBurn)}, to be burned unless it has to cover losses`],
    ["loss bound", live && `${shown(live.atRisk)} at risk and ${shown(live.loss)} lost, of ${shown(live.maxLoss)}`],
    ["payouts", problem && `${problem.what} ${problem.todo}`],
  ];
}

const COLUMNS: Columns<NodeAccount> = {
  node: ({ node }) => node,
  tasks: ({ tasks }) => `${tasks}`,
  owed: (account) => roughCon(owedTo(account)),
  paid: ({ paid }) => roughCon(paid),
  record: ({ checksPassed, excludedFor }) =>
    excludedFor === undefined ? `${count(checksPassed, "check")} passed` : `excluded: ${excludedFor}`,
};

export function publicText(status: PublicStatus, nodes: readonly NodeAccount[]): string {
  const more = status.accounts > nodes.length ? `\nand ${status.accounts - nodes.length} more` : "";
  return [pairs(publicRows(status)), ...(nodes.length === 0 ? [] : [table(nodes, COLUMNS) + more])].join("\n\n");
}

/** For whoever stops a coordinator; undefined if it owes nothing. */
export function stillOwedText(status: PublicStatus | undefined): string | undefined {
  const owed = status === undefined ? 0n : owedIn(status) + BigInt(status.pending);
  if (owed === 0n) return undefined;
  return `Public nodes are still owed ${roughCon(owed)}. They are paid only while this worker runs, with or without --public.`;
}

// Locked CON on a network that took over a token: there it is kept by account, not in named allocations.

import { roughCon } from "@conun/cli-kit/internal";
import { type Address, type Client, getBalance } from "@conun/sdk";
import { getLocks, releaseLocks } from "@conun/sdk/economy";
import type { Lock } from "@conun/sdk/internal/economy";
import type { Context } from "../../globals.ts";
import { type Columns, conText, table, timeText } from "../../output/output.ts";
import { ownAddress } from "../wallet.ts";
import { act } from "./act.ts";

const COLUMNS: Columns<Lock> = {
  holds: ({ total, released }) => roughCon(total - released),
  released: ({ released }) => roughCon(released),
  "can be released": ({ releasable }) => roughCon(releasable),
  from: ({ first }) => timeText(first),
  until: ({ end }) => timeText(end),
  how: ({ start, end, steps }) => (start === end ? "at once" : steps === 0 ? "evenly" : `${steps} equal parts`),
};

/** What is locked for an account, by default for ours. */
export async function locksShow(context: Context, client: Client, named: Address | undefined): Promise<void> {
  const { signal } = context;
  const holder = named ?? (await ownAddress(context));
  const locks = await getLocks(client, { holder, signal });
  const ofAll = await getBalance(client, { address: client.deployment.takeover as Address, signal });
  const own =
    locks.length === 0 ? `Nothing is locked for ${holder}.` : `Locked for ${holder}:\n${table(locks, COLUMNS)}`;
  context.out.result({ ok: true, holder, locks, ofAll }, `${own}\n\nAll locks together hold ${roughCon(ofAll)}.`);
}

/** Sends an account what of its locks is due. */
export async function locksRelease(context: Context, named: Address | undefined): Promise<void> {
  const { signal } = context;
  const dueOf = async (client: Client, holder: Address): Promise<bigint> =>
    (await getLocks(client, { holder, signal })).reduce((sum, { releasable }) => sum + releasable, 0n);
  const would = async (client: Client) =>
    `${conText(await dueOf(client, named ?? (await ownAddress(context))))} would be sent`;
  return act(context, { would }, async ({ client }) => {
    const holder = named ?? (client.address as Address);
    const amount = (await dueOf(client, holder)) === 0n ? 0n : await releaseLocks(client, { holder, signal });
    const text = amount === 0n ? `nothing is due for ${holder}` : `${conText(amount)} released to ${holder}`;
    return { value: { holder, amount }, text };
  });
}

import type { Address } from "@conun/sdk";
import { getPayCode, type ListInbox } from "@conun/sdk/pay";
import type { Context } from "../../../globals.ts";
import { doing } from "../../../output/activity.ts";
import { count } from "../../../output/output.ts";
import { ownAddress } from "../../wallet.ts";
import { describeRows } from "./rows.ts";
import { openSession, type Session } from "./session.ts";

export interface InboxOptions {
  readonly address?: Address;
  readonly days?: number;
}

/** What lists pay an account; it says which could not be looked into. */
export async function inboxOf(
  { out, signal }: Context,
  { lists }: Session,
  account: Address,
  days?: number,
): Promise<ListInbox> {
  const inbox = await doing(out, "searching payout lists", false, () => lists.inbox(account, { days, signal }));
  const { length } = inbox.unread;
  if (length > 0)
    out.note(
      `warning: the rows of ${count(length, "list")} are unavailable. If you expect a payment, ask the payer for the list file.`,
    );
  return inbox;
}

/** `conun pay list inbox`. */
export async function listInbox(context: Context, { address, days }: InboxOptions): Promise<void> {
  await using session = await openSession(context, "none");
  const account = address ?? (await ownAddress(context));
  const { found, unread } = await inboxOf(context, session, account, days);
  const { rows, text } = await describeRows(context, session, found);
  context.out.result({ ok: true, address: account, rows, unread }, text || `No list pays ${account}.`);
}

/** `conun pay list code`. */
export async function listCode(context: Context): Promise<void> {
  await using session = await openSession(context, "required");
  const code = await getPayCode(session.client, { signal: context.signal });
  context.out.result({ ok: true, address: session.client.address, code }, code);
}

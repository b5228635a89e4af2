import { ConunError, sameAddress } from "@conun/sdk";
import type { ListRow, ListStatus } from "@conun/sdk/internal/pay";
import type { PayList } from "@conun/sdk/pay";
import type { Context } from "../../../globals.ts";
import { pairs, timeText } from "../../../output/output.ts";
import { wordsOf } from "../../../output/words.ts";
import { ownAddress } from "../../wallet.ts";
import { openSession, type Session } from "./session.ts";

export interface Found {
  readonly list: PayList;
  readonly row: ListRow;
}

export interface Standing extends Found {
  readonly state: "open" | "claimed" | "taken back";
  readonly postedAt: number;
}

/** How rows stand. */
export async function standingOf(found: readonly Found[], signal: AbortSignal): Promise<Standing[]> {
  const known = new Map<PayList, ListStatus>();
  const all: Standing[] = [];
  for (const { list, row } of found) {
    const status = known.get(list) ?? (await list.status({ signal }));
    known.set(list, status);
    const state = status.claimed[row.index] ? "claimed" : status.left === 0n ? "taken back" : "open";
    all.push({ list, row, state, postedAt: status.postedAt });
  }
  return all;
}

/** Rows for programs and for people, with the messages that are the account's own. Only for those is its wallet opened. */
export async function describeRows(context: Context, session: Session, found: readonly Found[]) {
  const { signal } = context;
  const own = found.some(({ row }) => row.hasMessage) ? await ownAddress(context).catch(() => undefined) : undefined;
  const isOurs = ({ row }: Found): boolean => row.hasMessage && sameAddress(row.to, own);
  await using reader = found.some(isOurs) ? await openSession(context, "required") : undefined;
  const [rows, texts]: [object[], string[]] = [[], []];
  for (const one of await standingOf(found, signal)) {
    const { list, row, state, postedAt } = one;
    const { payer, token, until } = list.terms;
    const message =
      reader && isOurs(one)
        ? await list.message(row.index, { reader: reader.client, signal }).catch(unreadable)
        : undefined;
    const closed = isOurs(one) ? "not encrypted for this wallet's key" : "readable only by its recipient";
    rows.push({ ...row, list: list.id, payer, token, state, postedAt, until, message });
    texts.push(
      pairs([
        ["amount", (await session.money(token))(row.amount)],
        ["to", row.to],
        ["from", `${payer}, on ${timeText(postedAt)}`],
        ["state", state === "open" ? `to be claimed by ${timeText(until)}` : state],
        ["code", row.code],
        ["message", message === undefined ? (row.hasMessage ? `(${closed})` : undefined) : quoted(message)],
      ]),
    );
  }
  return { rows, text: texts.join("\n\n") };
}

/** Anybody can write nonsense to an account: that hides none of its other rows. */
function unreadable(error: unknown): undefined {
  if (!(error instanceof ConunError && error.code === "LIST_MESSAGE_UNREADABLE")) throw error;
}

/** No line of it can pass for one of ours. */
const quoted = (message: string): string =>
  `> ${wordsOf(Buffer.from(message)).replace(/[\n\u2028\u2029]/g, `\n${" ".repeat(9)}> `)}`;

import type { Context } from "../../../globals.ts";
import { count, pairs, table, timeText } from "../../../output/output.ts";
import { ownAddress } from "../../wallet.ts";
import { describeRows } from "./rows.ts";
import { openList, openSession, type Session } from "./session.ts";

/** `conun pay list show`. */
export async function listShow(context: Context, name: string | undefined): Promise<void> {
  const { out, signal } = context;
  await using session = await openSession(context, "none");
  if (name === undefined) return await showPaid(context, session); // before it is disconnected
  const { list, index } = await openList(session, name, signal);
  if (index !== undefined) {
    const { rows, text } = await describeRows(context, session, [{ list, row: await list.row(index, { signal }) }]);
    return out.result({ ok: true, ...rows[0] }, text);
  }
  const { payer, token, total, until } = list.terms;
  const [{ postedAt, left, claimed }, money] = await Promise.all([list.status({ signal }), session.money(token)]);
  const paid = claimed.filter(Boolean).length;
  const own = await ownAddress(context).catch(() => undefined); // who only looks needs no wallet
  const found = own === undefined ? [] : (await list.rowsOf(own, { signal })).map((row) => ({ list, row }));
  const ours = await describeRows(context, session, found);
  const text = pairs([
    ["list", list.id],
    ["paid", `${money(total)} by ${payer}, on ${timeText(postedAt)}`],
    ["claimed", `${paid} of ${count(list.rows, "row")}`],
    ["left", left === 0n && paid < list.rows ? "nothing: the payer has reclaimed the rest" : money(left)],
    ["claimable", `until ${timeText(until)}`],
  ]);
  const value = { list: list.id, payer, token, total, left, rows: list.rows, claimed: paid, postedAt, until };
  out.result({ ok: true, ...value, own: ours.rows }, `${text}\n\n${ours.text}`.trimEnd());
}

async function showPaid(context: Context, session: Session): Promise<void> {
  const payer = await ownAddress(context);
  const paid = await session.lists.paidBy(payer, { days: 2 * 365, signal: context.signal });
  const shown = await Promise.all(
    paid.map(async (list) => ({ ...list, money: await session.money(list.terms.token) })),
  );
  const text = table(shown, {
    list: ({ id }) => id,
    paid: ({ postedAt }) => timeText(postedAt),
    total: ({ terms, money }) => money(terms.total),
    left: ({ left, money }) => money(left),
    ends: ({ terms }) => timeText(terms.until),
  });
  const lists = paid.map(({ id, terms: { token, total, until }, left, postedAt }) => ({
    list: id,
    token,
    total,
    left,
    postedAt,
    until,
  }));
  context.out.result({ ok: true, lists }, paid.length === 0 ? `${payer} has paid no list in two years.` : text);
}

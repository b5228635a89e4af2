/** Keeps a corrected table from paying its recipients a second time. */
import { getAddress } from "ethers";
import type { Client } from "../../client/client.ts";
import { chainTime } from "../../client/time.ts";
import { hasCode } from "../../errors/has-code.ts";
import { sameAddress } from "../../protocol/primitives.ts";
import { othersMined } from "../../requester/submit/pending.ts";
import type { Storages } from "../../storage/storages.ts";
import { payError } from "../errors.ts";
import { formatAmount } from "../token.ts";
import { accountOf, claimedRows, type PostedList, postedLists } from "./chain.ts";
import type { ListPlan } from "./plan.ts";
import { storedSource } from "./source.ts";
import type { StoredRow } from "./tree.ts";

/** A table is compared with the payer's lists of this many days. */
const COMPARED_DAYS = 90;
const NEW_PAYMENT = "If this is a new payment, give a new --key, such as the month.";
const CORRECTION = "To correct a payout, send a table with only the missing amounts, under a new --key.";

type Row = Pick<StoredRow, "to" | "amount">;

const textOf = ({ to, amount }: Row): string => `${to} ${amount}`;

/** The rows of a list, except those that the payer has reclaimed. */
async function fundedRows(
  client: Client,
  storages: Storages | undefined,
  posted: PostedList,
  signal: AbortSignal | undefined,
): Promise<Row[]> {
  const source = await storedSource(posted, storages, signal);
  const rows: StoredRow[] = [];
  for (const page of source.head.pages.keys()) rows.push(...(await source.page(page, signal)).rows);
  if ((await accountOf(client, posted.id, signal)).left > 0n) return rows;
  const claimed = await claimedRows(client, posted.id, rows.length, signal);
  return rows.filter(({ index }) => claimed[index]);
}

/** Describes what a plan would pay again: unchanged rows, or else all the earlier recipients with other amounts. */
function repetitionOf({ rows, token }: ListPlan, earlier: readonly Row[]): string | undefined {
  const paid = new Set(earlier.map(textOf));
  const unchanged = rows.filter((row) => paid.has(textOf(row)));
  const [first] = unchanged;
  if (first !== undefined) {
    const example = `${formatAmount(first.amount, token)} to ${getAddress(first.to)}`;
    return `${unchanged.length} of this table's rows, such as ${example}`;
  }
  const recipients = new Set(rows.map(({ to }) => to));
  const hasAll = earlier.length > 0 && earlier.every(({ to }) => recipients.has(to));
  return hasAll ? "other amounts to recipients who are all in this table" : undefined;
}

/** @throws ConunError `LIST_ROWS_INVALID` if the plan repeats a recent list of its payer, or cannot be compared with one. */
export async function refuseRepeats(
  client: Client,
  storages: Storages | undefined,
  plan: ListPlan,
  signal: AbortSignal | undefined,
): Promise<void> {
  // The list of a run that was killed may still be on its way.
  await othersMined(client, plan.payer, signal);
  const since = (await chainTime(client, signal)) - COMPARED_DAYS * 86_400;
  const recent: PostedList[] = [];
  for await (const posted of postedLists(client, { since, payer: plan.payer }, signal)) recent.unshift(posted);
  // This very table has been paid meanwhile, so sending it pays nothing.
  if (recent.some(({ terms }) => terms.key === plan.key)) return;
  // A list without a locator is a coordinator's direct payout, not a table.
  const tables = recent.filter(({ terms, locator }) => sameAddress(terms.token, plan.token.address) && locator !== "");
  for (const posted of tables) {
    const earlier = await fundedRows(client, storages, posted, signal).catch((cause: unknown) => {
      if (!hasCode(cause, "LIST_UNAVAILABLE", "LIST_INVALID")) throw cause;
      const message = `Nothing was sent: this table may repeat list ${posted.id}, whose rows are no longer in storage.`;
      throw payError("LIST_ROWS_INVALID", message, { cause, hint: NEW_PAYMENT });
    });
    const repeated = repetitionOf(plan, earlier);
    if (repeated === undefined) continue;
    const day = new Date((await accountOf(client, posted.id, signal)).postedAt * 1000).toISOString().slice(0, 10);
    throw payError("LIST_ROWS_INVALID", `Nothing was sent: on ${day}, list ${posted.id} already paid ${repeated}.`, {
      hint: `${NEW_PAYMENT} ${CORRECTION}`,
    });
  }
}

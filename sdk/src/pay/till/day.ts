import { failure } from "../../errors/failure.ts";
import { plainText } from "../../members/list.ts";
import { sum } from "../../protocol/amounts.ts";
import { spreadsheetText } from "../../requester/cell.ts";
import { listed } from "../store/records.ts";
import { formatAmount } from "../token.ts";
import { type Sale, type StoredSale, saleOf, type TillParts, timeKey } from "./book.ts";

export interface DayOptions {
  /** Like "2026-12-24"; today if left out. */
  readonly day?: string | undefined;
  /** Like "Asia/Seoul"; the device's if left out. */
  readonly timeZone?: string | undefined;
}

const HOUR_MS = 3_600_000;
const COLUMNS = "time,kind,amount,fee,net,token,text,customer,order,sale";

/** Times like "2026-12-24 18:30:00". */
function clockOf(timeZone: string | undefined): (at: number) => string {
  try {
    return new Intl.DateTimeFormat("sv-SE", { timeZone, dateStyle: "short", timeStyle: "medium" }).format;
  } catch (cause) {
    const message = `timeZone: "${plainText(String(timeZone), 60)}" is not a time zone like "Asia/Seoul".`;
    throw failure("ARGUMENT_INVALID", message, { cause });
  }
}

const cell = (text: string): string => `"${spreadsheetText(text).replaceAll('"', '""')}"`;

interface Entry {
  readonly sale: Sale;
  readonly kind: string;
  readonly at: number;
  readonly amount: bigint;
  readonly fee: bigint;
}

/** A day's sales, and its refunds that are paid, by their times. */
async function entriesOf({ store, now }: TillParts, options: DayOptions): Promise<Entry[]> {
  const clock = clockOf(options.timeZone);
  const { day = clock(now()).slice(0, 10) } = options;
  const midnight = Date.parse(`${day}T00:00:00Z`);
  if (!(midnight >= 0) || new Date(midnight).toISOString().slice(0, 10) !== day) {
    throw failure("ARGUMENT_INVALID", `day: "${plainText(day, 20)}" is not a day like "2026-12-24".`);
  }
  // Whatever the zone, its day lies within these hours.
  const [from, to] = [timeKey(Math.max(0, midnight - 14 * HOUR_MS)), timeKey(midnight + 36 * HOUR_MS)];
  const found = await listed<StoredSale>(store, { from, to, limit: 2 ** 31 - 1 });
  const sales = [...new Map(found.map((sale) => [sale.id, sale])).values()].map(saleOf);
  const entries = sales.flatMap((sale) => [
    { sale, kind: "sale", at: sale.at, amount: sale.order.amount, fee: sale.fee },
    ...sale.refunds
      .filter(({ state }) => state === "paid")
      .map(({ at, amount }) => ({ sale, kind: "refund", at, amount: -amount, fee: 0n })),
  ]);
  return entries
    .filter(({ at }) => clock(at).startsWith(day))
    .sort((a, b) => a.at - b.at || a.sale.number - b.sale.number);
}

export async function dayNet(till: TillParts, options: DayOptions): Promise<bigint> {
  return sum((await entriesOf(till, options)).map(({ amount, fee }) => amount - fee));
}

export async function dayCsv(till: TillParts, options: DayOptions): Promise<string> {
  const { token } = till.first;
  const clock = clockOf(options.timeZone);
  const entries = await entriesOf(till, options);
  const rows = entries.map(({ sale: { id, order, payer }, kind, at, amount, fee }) => {
    const amounts = [amount, fee, amount - fee].map((one) => formatAmount(one, token));
    return [clock(at), kind, ...amounts, cell(token.symbol), cell(order.text), payer, order.id, id].join();
  });
  // The mark tells Excel that this is UTF-8.
  return `\uFEFF${[COLUMNS, ...rows].join("\r\n")}\r\n`;
}

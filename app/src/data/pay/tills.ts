import { type Sale, Till } from "@conun/sdk/pay";
import { dayOf } from "../../core/pay.ts";
import { chainClient } from "../client.ts";
import { withEncryptedKey } from "./keys.ts";
import { booksOf, storeOf } from "./store.ts";

/** Each is loaded once: it keeps one request open at its hub for all who wait. */
const loaded = new Map<string, Till>();

/** This browser's tills, the oldest first. */
export async function readTills(): Promise<Till[]> {
  const tills: Till[] = [];
  for (const book of await booksOf("till")) {
    const found =
      loaded.get(book) ?? (await Till.load({ store: withEncryptedKey(storeOf(book)), client: chainClient }));
    if (found === undefined) continue;
    if (!loaded.has(book)) loaded.set(book, found);
    tills.push(loaded.get(book) ?? found);
  }
  return tills;
}

const PAGE = 100;

/** The sales of a day, the newest first. A till hears of some sales late, so it reads back until a whole page is older. */
export async function salesOn(till: Till, day: string): Promise<Sale[]> {
  const found: Sale[] = [];
  for (let last = (await till.status()).sales; last > 0; last -= PAGE) {
    const page = await till.sales({ after: Math.max(0, last - PAGE), limit: Math.min(PAGE, last) });
    const days = page.map(({ at }) => dayOf(at));
    found.push(...page.filter((_, at) => days[at] === day).reverse());
    if (days.every((one) => one < day)) break;
  }
  return found;
}

import { comeBack, Problem } from "../problem.ts";
import type { Item } from "./catalogue.ts";
import { findFile, type ShopFile } from "./files.ts";
import type { Purchase, Purchases } from "./purchases.ts";

/** Knows what is there to be sold. It counts and keeps in one step, so nothing is promised twice. */
export class Stock {
  readonly items: ReadonlyMap<string, Item>;
  readonly #purchases: Purchases;
  readonly #folder: string;
  /** Kept for requests whose purchase is not written down yet. */
  readonly #kept = new Map<string, number>();

  constructor(items: ReadonlyMap<string, Item>, purchases: Purchases, folder: string) {
    this.items = items;
    this.#purchases = purchases;
    this.#folder = folder;
  }

  /** Undefined where there is no limit. */
  left(item: Item): number | undefined {
    const free = this.#free(item);
    return free === undefined ? undefined : Math.max(0, free);
  }

  /** @throws Problem unless one is left. */
  require(item: Item): void {
    const free = this.#free(item) ?? 1;
    if (free > 0) return;
    if (free + this.#keptOf(item) + this.#purchases.unpaid(item.id) > 0) {
      throw comeBack(60, "SHOP_RESERVED", "Others are paying for the last ones. Come back in some minutes.");
    }
    throw new Problem(410, "SHOP_SOLD_OUT", "This is sold out. Nothing was charged.");
  }

  /** Keeps one until the result is disposed of. @throws Problem */
  keep(item: Item): Disposable {
    this.require(item);
    const add = (more: number): void => void this.#kept.set(item.id, this.#keptOf(item) + more);
    add(1);
    return { [Symbol.dispose]: () => add(-1) };
  }

  /** What a purchase that has just been paid gets: the next seat, and the doors in turn. */
  placeOf({ item: id, kind }: Purchase): Pick<Purchase, "seat" | "door"> {
    if (kind !== "tickets") return {};
    const item = this.items.get(id);
    // The event may have left the shop's file while its buyer paid.
    const doors = item?.kind === "tickets" ? item.doors : ["main"];
    const last = this.#purchases.lastSeat(id);
    return { seat: last + 1, door: doors[last % doors.length] };
  }

  /** @throws Problem */
  async file(id: string): Promise<ShopFile> {
    const item = this.items.get(id);
    const file = item?.kind === "files" ? await findFile(this.#folder, item.path) : undefined;
    if (file === undefined) throw new Problem(404, "SHOP_FILE_MISSING", "The shop does not have this file now.");
    return file;
  }

  #keptOf({ id }: Item): number {
    return this.#kept.get(id) ?? 0;
  }

  #free(item: Item): number | undefined {
    const all = item.kind === "tickets" ? item.seats : item.kind === "goods" ? item.stock : undefined;
    return all === undefined ? undefined : all - this.#purchases.taken(item.id) - this.#keptOf(item);
  }
}

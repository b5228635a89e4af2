import pLimit from "p-limit";
import type { Client } from "../../client/client.ts";
import { chainTime } from "../../client/time.ts";
import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import type { Address, Hex } from "../../protocol/primitives.ts";
import type { AbortOptions } from "../../storage/storage.ts";
import { openStorages, type StorageSource, type Storages } from "../../storage/storages.ts";
import { accountOf, type ListAccount, type ListTerms, type PostedList, postedList, postedLists } from "./chain.ts";
import { type ListRow, PayList } from "./list.ts";
import { quote } from "./payment.ts";
import { type ListOptions, type ListPlan, planList } from "./plan.ts";
import { type Reclaimed, reclaimable, reclaimList } from "./reclaim.ts";
import { refuseRepeats } from "./repeats.ts";
import { MAX_DAYS, type SendListOptions, type SentList, sendList } from "./send.ts";
import { fileSource, storedSource } from "./source.ts";

/** Lists of strangers that are looked into at once, and the milliseconds that each has. */
const AT_ONCE = 8;
const LOOK_MS = 30_000;

export interface FindListsOptions extends AbortOptions {
  /** How far to look back; 365. */
  readonly days?: number | undefined;
}

/** What lists pay an account. */
export interface ListInbox {
  /** The oldest first. Anybody can post a list, in any token by any name. */
  readonly found: readonly { readonly list: PayList; readonly row: ListRow }[];
  /** Ids of lists whose rows could not be had: they may pay it, too. */
  readonly unread: readonly Hex[];
}

/**
 * The list, and perhaps the row, that a code names; also within a link.
 *
 * @throws ConunError `ARGUMENT_INVALID`.
 */
export function parseListCode(text: string): { readonly id: Hex; readonly index: number | undefined } {
  const [, id, index] = /(?:^|[?&]list=)(0x[0-9a-f]{64})(?:-(\d{1,6}))?(?:$|&)/.exec(text.trim().toLowerCase()) ?? [];
  if (id !== undefined) return { id: id as Hex, index: index === undefined ? undefined : Number(index) };
  throw failure("ARGUMENT_INVALID", `${quote(text)} is not a list code or link.`, {
    hint: "A code is 0x and 64 hexadecimal digits, and for a row a dash and its number. Copy all of it.",
  });
}

/**
 * Pays tables of addresses and amounts, each by one transaction, and finds what others have paid so.
 *
 * @example
 * const lists = new PayLists(client, { storage: "https://storage.example" });
 * const plan = await lists.plan({ token: await getPayToken(client), payments: [{ to, amount: con("2") }] });
 * const { list } = await lists.send(plan);
 * await list.claim("all");
 */
export class PayLists {
  readonly #client: Client;
  readonly #storages: Storages | undefined;

  /** Rows are written to the first storage, and looked for in all and in those that a list names. */
  constructor(
    client: Client,
    options: { readonly storage?: StorageSource | undefined; readonly storageToken?: string | undefined } = {},
  ) {
    this.#client = client;
    this.#storages = openStorages(options.storage, options.storageToken);
  }

  /**
   * Checks payments, and looks whether they were paid before. Nothing is sent.
   *
   * @throws ConunError `LIST_ROWS_INVALID`, also if they have no `key` and repeat a part of a recent list of the payer.
   */
  async plan(options: ListOptions): Promise<ListPlan> {
    const plan = await planList(this.#client, options);
    if (options.key === undefined && plan.paid === undefined) {
      await refuseRepeats(this.#client, this.#storages, plan, options.signal);
    }
    return plan;
  }

  /**
   * Stores a list and pays it. Called again with the same plan, by whatever program, it gives the same list and pays nothing.
   *
   * @throws ConunError `BALANCE_TOO_LOW`, `LIST_KEY_REUSED`, `LIST_TOKEN_UNFIT`, `HINT_UNREACHABLE`; StorageError.
   */
  send(plan: ListPlan, options: SendListOptions = {}): Promise<SentList> {
    return sendList(this.#client, this.#storages, plan, options);
  }

  /** A list out of storage. @throws ConunError `LIST_UNKNOWN`, `LIST_UNAVAILABLE`, `LIST_INVALID`. */
  async open(id: Hex, { signal }: AbortOptions = {}): Promise<PayList> {
    return this.#stored(await postedList(this.#client, id, signal), signal);
  }

  /** A list out of its file, without storage. @throws ConunError `LIST_UNKNOWN`, `LIST_INVALID`. */
  async openFile(file: string, { signal }: AbortOptions = {}): Promise<PayList> {
    const source = fileSource(file);
    await accountOf(this.#client, source.id, signal);
    return new PayList(this.#client, this.#storages, source);
  }

  /** What the chain alone says of a list. @throws ConunError `LIST_UNKNOWN`. */
  async posted(id: Hex, { signal }: AbortOptions = {}): Promise<PostedList & ListAccount> {
    return { ...(await postedList(this.#client, id, signal)), ...(await accountOf(this.#client, id, signal)) };
  }

  /** The same of all lists that an account has paid, the oldest first. */
  async paidBy(payer: Address, options: FindListsOptions = {}): Promise<(PostedList & ListAccount)[]> {
    const withAccount = async (list: PostedList) => ({
      ...list,
      ...(await accountOf(this.#client, list.id, options.signal)),
    });
    return pLimit(AT_ONCE).map(await this.#recent(payer, options), withAccount);
  }

  /** The rows that pay an account. It fetches the head and one page of each list, also from the storage that its payer names. */
  async inbox(account: Address, options: FindListsOptions = {}): Promise<ListInbox> {
    const { signal } = options;
    const unread: Hex[] = [];
    const found = await pLimit(AT_ONCE).map(await this.#recent(undefined, options), async (posted) => {
      const limited = AbortSignal.any([AbortSignal.timeout(LOOK_MS), ...(signal === undefined ? [] : [signal])]);
      try {
        const list = await this.#stored(posted, limited);
        return (await list.rowsOf(account, { signal: limited })).map((row) => ({ list, row }));
      } catch (error) {
        signal?.throwIfAborted();
        if (!(error instanceof ConunError) && !limited.aborted) throw error;
        if ((await accountOf(this.#client, posted.id, signal)).left > 0n) unread.push(posted.id);
        return [];
      }
    });
    return { found: found.flat(), unread };
  }

  /** What {@link PayLists.reclaim} would bring back. @throws ConunError `LIST_NOT_OVER`. */
  reclaimable(terms: ListTerms, { signal }: AbortOptions = {}): Promise<bigint> {
    return reclaimable(this.#client, terms, signal);
  }

  /** Takes back what nobody has claimed of a list that is over; it needs no rows. @throws ConunError `LIST_NOT_OVER`, `LIST_NOT_OURS`. */
  reclaim(terms: ListTerms, { signal }: AbortOptions = {}): Promise<Reclaimed> {
    return reclaimList(this.#client, terms, signal);
  }

  async #stored(posted: PostedList, signal: AbortSignal | undefined): Promise<PayList> {
    return new PayList(this.#client, this.#storages, await storedSource(posted, this.#storages, signal));
  }

  async #recent(payer: Address | undefined, { days = MAX_DAYS, signal }: FindListsOptions): Promise<PostedList[]> {
    const since = (await chainTime(this.#client, signal)) - days * 86_400;
    const all: PostedList[] = [];
    for await (const posted of postedLists(this.#client, { since, payer }, signal)) all.push(posted);
    return all;
  }
}

import { getAddress } from "ethers";
import type { Client } from "../../client/client.ts";
import { signing } from "../../client/write.ts";
import { answered } from "../../errors/revert.ts";
import { type Address, type Hex, sameAddress } from "../../protocol/primitives.ts";
import { pollUntilFound } from "../../rpc/poll.ts";
import type { AbortOptions } from "../../storage/storage.ts";
import type { Storages } from "../../storage/storages.ts";
import { payError } from "../errors.ts";
import { accountOf, claimedRows, type ListAccount, type ListTerms, listsContract } from "./chain.ts";
import { askRelay, BATCH_ROWS, type ClaimedRows, type ClaimOptions, claimCall, claimRows } from "./claim.ts";
import { type KeptList, keepList, requireStorage } from "./keep.ts";
import { unseal } from "./message.ts";
import { secretKeyOf } from "./pay-code.ts";
import type { ListClaim, ListSource } from "./source.ts";
import type { StoredRow } from "./tree.ts";

/** A row of a list that was paid, checked against the chain. */
export interface ListRow {
  readonly index: number;
  /** Names list and row. It is no secret: the money goes to `to`, whoever brings it. */
  readonly code: string;
  readonly to: Address;
  readonly amount: bigint;
  readonly hasMessage: boolean;
}

export interface ListStatus extends ListAccount {
  /** For each row whether its receiver has the money. Where one has not and nothing is left, the payer has taken it back. */
  readonly claimed: readonly boolean[];
}

/** A list that was paid. Pages of its rows are fetched as they are needed. */
export class PayList {
  readonly id: Hex;
  readonly terms: ListTerms;
  readonly rows: number;
  readonly #client: Client;
  readonly #storages: Storages | undefined;
  readonly #source: ListSource;

  constructor(client: Client, storages: Storages | undefined, source: ListSource) {
    this.id = source.id;
    this.terms = source.head.terms;
    this.rows = source.head.rows;
    this.#client = client;
    this.#storages = storages;
    this.#source = source;
  }

  /** What a row's receiver is given. */
  codeOf(index: number): string {
    return `${this.id}-${index}`;
  }

  /** @throws ConunError `LIST_UNKNOWN`, `LIST_UNAVAILABLE`, `LIST_INVALID`. */
  async row(index: number, { signal }: AbortOptions = {}): Promise<ListRow> {
    return this.#shown(await this.#source.row(index, signal));
  }

  /** The rows that pay an account. */
  async rowsOf(account: Address, { signal }: AbortOptions = {}): Promise<ListRow[]> {
    return (await this.#source.rowsOf(account, signal)).map((row) => this.#shown(row));
  }

  async status({ signal }: AbortOptions = {}): Promise<ListStatus> {
    // In this order: a row that is claimed in between must not seem to have been taken back.
    const account = await accountOf(this.#client, this.id, signal);
    return { ...account, claimed: await claimedRows(this.#client, this.id, this.rows, signal) };
  }

  /**
   * What the payer wrote to a row's receiver, whose wallet signs once for it: a stranger's text.
   *
   * @param options `reader` is the receiver's client, where the list was opened before a wallet was connected.
   * @throws ConunError `LIST_MESSAGE_UNREADABLE`, `SIGNER_MISSING`.
   */
  async message(index: number, options: AbortOptions & { readonly reader?: Client } = {}): Promise<string | undefined> {
    const { reader = this.#client, signal } = options;
    const row = await this.#source.row(index, signal);
    if (row.sealed === undefined) return undefined;
    if (!sameAddress(signing(reader).address, row.to)) {
      throw payError("LIST_MESSAGE_UNREADABLE", `Only ${getAddress(row.to)} reads the message of row ${index}.`);
    }
    return unseal(this.terms, row, row.sealed, await secretKeyOf(reader, signal));
  }

  /**
   * Pays rows to their receivers, at the cost of the client's account. Anybody may; rows that were paid are left out.
   *
   * @throws ConunError `LIST_CLOSED`, `LIST_TOKEN_UNFIT`, `GAS_TOO_LOW`.
   */
  async claim(rows: readonly number[] | "all", options: ClaimOptions = {}): Promise<ClaimedRows> {
    return claimRows(this.#client, this.#source, await this.#open(rows, options.signal), options);
  }

  /** About what {@link PayList.claim} would take, by its first transaction; no gas where the token refuses a row of that. */
  async estimateClaim(
    rows: readonly number[] | "all",
    { signal }: AbortOptions = {},
  ): Promise<{ readonly rows: number; readonly transactions: number; readonly gas: bigint | undefined }> {
    const open = await this.#open(rows, signal);
    if (open.length === 0) return { rows: 0, transactions: 0, gas: 0n };
    const claims: ListClaim[] = [];
    for (const index of open.slice(0, BATCH_ROWS)) claims.push(await this.#source.claimOf(index, signal));
    const contract = listsContract(this.#client);
    const call = { to: contract.address, data: contract.encode(...claimCall(this.#client, claims)) };
    const first = await answered(this.#client.provider.estimateGas(call), "Estimating gas", signal).catch(
      () => undefined,
    );
    signal?.throwIfAborted();
    const gas = first && (first * BigInt(open.length)) / BigInt(claims.length);
    return { rows: open.length, transactions: Math.ceil(open.length / BATCH_ROWS), gas };
  }

  /**
   * Has a hub pay a row to its receiver, who needs neither coins nor a wallet for it.
   *
   * @throws ConunError `LIST_RELAY_REFUSED`, `LIST_CLOSED`.
   */
  async relay(index: number, hub: string, { signal }: AbortOptions = {}): Promise<void> {
    if ((await this.#open([index], signal)).length === 0) return;
    await askRelay(hub, this.id, await this.#source.claimOf(index, signal), signal);
    const contract = listsContract(this.#client);
    const look = async () => (await contract.read("isClaimed", [this.id, index], { signal }))[0] || undefined;
    if (await pollUntilFound(look, this.#client.pollingMs, signal)) return;
    throw payError("LIST_RELAY_REFUSED", `${hub} says that it has sent row ${index}, and the chain does not.`);
  }

  /** Stores the rows in the first storage, or has them kept there for longer. Anybody may who may store there. */
  async keep({ signal }: AbortOptions = {}): Promise<KeptList> {
    return keepList(this.#source, requireStorage(this.#storages), signal);
  }

  /** All of it as a text, from which it can be claimed and stored again. It tells nothing that is not public. */
  async file({ signal }: AbortOptions = {}): Promise<string> {
    const lines = [this.#source.headLine];
    for (const page of this.#source.head.pages.keys()) lines.push(await this.#source.pageLine(page, signal));
    return `${lines.join("\n")}\n`;
  }

  #shown({ index, to, amount, sealed }: StoredRow): ListRow {
    return { index, code: this.codeOf(index), to: getAddress(to) as Address, amount, hasMessage: sealed !== undefined };
  }

  async #open(rows: readonly number[] | "all", signal: AbortSignal | undefined): Promise<number[]> {
    const { claimed, left } = await this.status({ signal });
    const open = [...(rows === "all" ? claimed.keys() : new Set(rows))].filter((index) => claimed[index] !== true);
    const unknown = open.find((index) => claimed[index] === undefined);
    if (unknown !== undefined) throw payError("LIST_UNKNOWN", `List ${this.id} has no row ${unknown}.`);
    if (open.length === 0 || left > 0n) return open.sort((a, b) => a - b);
    throw payError("LIST_CLOSED", `List ${this.id} is over, and its payer has taken back what was not claimed.`);
  }
}

import { existsSync } from "node:fs";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type Address, type Client, type ConunError, describeError, LOCAL_CHAIN_ID } from "@conun/sdk";
import { hasCode } from "@conun/sdk/internal";
import type { PayFile } from "@conun/sdk/internal/node";
import { conunPaths, openPayStore } from "@conun/sdk/node";
import { type ConnectOptions, connect, networkOf } from "../../connect.ts";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";

/** Where this machine keeps a network's purses and tills. */
interface Place {
  /** Below `pay` in the data folder. */
  readonly folder: string;
  readonly con: Address;
}

/** Whether an error only says that a hub or the chain is out of reach. */
export const isAway = (error: unknown): error is ConunError =>
  hasCode(error, "PAY_HUB_UNREACHABLE", "PAY_HUB_BUSY", "CHAIN_UNAVAILABLE", "NETWORK_UNREACHABLE");

/** What a command of a purse or a till opens, each when it is first needed: much works without a connection or a password. */
export class Device implements AsyncDisposable {
  /** Aborts with the command's, and at its end. */
  readonly signal: AbortSignal;
  readonly #context: Context;
  readonly #ended = new AbortController();
  readonly #opened = new AsyncDisposableStack();
  readonly #clients = new Map<ConnectOptions["signer"], Promise<Client>>();
  readonly #isOffline: boolean;

  constructor(context: Context, { offline = false }: { readonly offline?: boolean | undefined } = {}) {
    this.signal = AbortSignal.any([context.signal, this.#ended.signal]);
    this.#context = { ...context, signal: this.signal };
    this.#isOffline = offline;
  }

  readonly reader = (): Promise<Client> => this.#client("none");
  readonly wallet = (): Promise<Client> => this.#client("required");

  /** The hub that was named, else the network's. */
  async hub(named: string | undefined): Promise<string> {
    const hub = named ?? (await networkOf(this.#context)).pay?.hub;
    if (hub !== undefined) return hub;
    throw cliError("USAGE", "This network has no default payment hub.", {
      hint: "Give one with --hub URL; `conun pay hub` runs one.",
    });
  }

  /** Where this machine keeps what is of this network. */
  async folder(): Promise<string> {
    return join(payFolder(), (await this.#place()).folder);
  }

  /** The usual file of this network with such a name, which is told the address of its CON. */
  async file(name: (con: Address) => string): Promise<string> {
    const { folder, con } = await this.#place();
    return join(payFolder(), folder, `${name(con)}.sqlite`);
  }

  async store(file: string): Promise<PayFile> {
    return this.#opened.use(await openPayStore(file));
  }

  /** Makes no file where there is none. */
  async existing(file: string): Promise<PayFile | undefined> {
    return existsSync(file) ? this.store(file) : undefined;
  }

  /** Brings a purse or till up to date; where that cannot be, it says so. @returns Whether it was. */
  async refresh(one: { sync(options: { signal: AbortSignal }): Promise<unknown> }): Promise<boolean> {
    if (this.#isOffline || this.#context.dryRun) return false;
    try {
      await one.sync({ signal: this.signal });
      return true;
    } catch (error) {
      if (!isAway(error)) throw error;
      this.#context.out.note(`${describeError(error).message} Showing local data only.`);
      return false;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#ended.abort();
    await Promise.allSettled(this.#clients.values());
    await this.#opened.disposeAsync();
  }

  #client(signer: ConnectOptions["signer"]): Promise<Client> {
    const open = async (): Promise<Client> => this.#opened.use(await connect(this.#context, { signer })).client;
    const client = this.#clients.get(signer) ?? open();
    this.#clients.set(signer, client);
    client.catch(() => this.#clients.delete(signer));
    return client;
  }

  /** It is remembered, since some networks have to be asked which they are. */
  async #place(): Promise<Place> {
    const { network, deployment } = this.#context.config;
    const memo = join(payFolder(), `${encodeURIComponent(network)}.json`);
    const text = deployment === undefined ? await readFile(memo, "utf8").catch(() => "") : "";
    const known = text.endsWith("}") ? (JSON.parse(text) as Place) : undefined;
    if (known !== undefined && this.#isOffline) return known;
    const place = await this.#find().catch((error: unknown) => {
      if (known === undefined || !isAway(error)) throw error;
      return known;
    });
    if (deployment === undefined && JSON.stringify(place) !== text) {
      await mkdir(payFolder(), { recursive: true, mode: 0o700 });
      await writeFile(memo, JSON.stringify(place));
    }
    return place;
  }

  async #find(): Promise<Place> {
    const { chainId, block, token: con } = (await networkOf(this.#context)).deployment;
    if (chainId !== LOCAL_CHAIN_ID) return { folder: String(chainId), con };
    // The local chain is another one after each start.
    const first = await (await this.reader()).provider.getBlock(block);
    return { folder: `${chainId}-${first?.hash?.slice(2, 10)}`, con };
  }
}

const payFolder = (): string => join(conunPaths().data, "pay");

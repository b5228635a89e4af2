import { type Address, type Client, CON, chainError, sameAddress } from "@conun/sdk";
import { abortable, max, min, sum } from "@conun/sdk/internal";
import { channelsContract, linesContract } from "@conun/sdk/internal/pay";
import { type PayContract, tokenContract } from "@conun/sdk/pay";
import { MaxUint256 } from "ethers";
import { gasLimitOf, isRevert, TooMuchGas } from "../gas-limit.ts";
import { Batches } from "./batches.ts";
import type { Journal } from "./journal.ts";
import { actsOn, claimableOf, coversFor, type Due, type LineAct, mustClaim, mustGiveBack } from "./plan.ts";
import { type PurseRow, restOf, spareOf, type TillRow, totalOf } from "./rows.ts";
import type { HubEvent, Settings } from "./settings.ts";
import type { Row, Watcher } from "./watcher.ts";

export interface KeeperParts {
  readonly client: Client;
  readonly address: Address;
  readonly journal: Journal;
  readonly watcher: Watcher;
  readonly settings: Settings;
  readonly onEvent: (event: HubEvent) => void;
  readonly signal: AbortSignal;
}

/** One in so many settlements takes crumbs too. */
const CRUMBS_EVERY = 7;
/** Milliseconds before what failed for the sake of the node, of coins or of money is tried again. */
const AGAIN_MS = 3_000;
/** And before a settlement that failed, which reads all rows. */
const RESETTLE_MS = 60_000;
/** Where CON pays for gas, so much of it never becomes cover. */
const FOR_GAS = CON / 100n;
/** Milliseconds for which transactions of an earlier process are waited for. */
const INHERITED_MS = 300_000;

/** Reverted attempts to close one line by consent, after which it ends by notice. */
const MAX_FAILED_CLOSES = 3;

/** Sends what the plan has, one round after the other. */
export class Keeper {
  readonly batches: Batches;
  readonly #hub: KeeperParts;
  readonly #channels: PayContract;
  readonly #lines: PayContract;
  #running: Promise<unknown> = Promise.resolve();
  #next: { due: Due; readonly done: Promise<void> } | undefined;
  /** Tokens of which something may be claimed that has not been fetched. */
  readonly #unfetched = new Set<Address>();
  #settlesAfter = 0;
  #inheritedUntil = performance.now() + INHERITED_MS;

  constructor(hub: KeeperParts) {
    this.#hub = hub;
    this.#channels = channelsContract(hub.client);
    this.#lines = linesContract(hub.client);
    this.batches = new Batches(hub);
  }

  /** Unix seconds of the next settlement. */
  get settlesAt(): number {
    return Number(this.#hub.journal.note("settledAt")) + this.#hub.settings.settleSeconds;
  }

  /** A round that begins from now on; those who ask meanwhile share it. What fails in it is among the problems. */
  run(due: Due = "none"): Promise<void> {
    if (this.#next === undefined) {
      const done = this.#running.then(() => {
        const asked = this.#next?.due ?? "none";
        this.#next = undefined;
        return this.#round(asked);
      });
      this.#next = { due, done };
      this.#running = done.catch(() => undefined);
    }
    if (due !== "none") this.#next.due = due;
    return this.#next.done;
  }

  /** The tokens in the hub's account. */
  async held(token: Address): Promise<bigint> {
    const { client, address, signal } = this.#hub;
    return (await tokenContract(client, token).read("balanceOf", [address], { signal }))[0];
  }

  /** As much of them as may become cover. */
  async free(token: Address): Promise<bigint> {
    const { deployment } = this.#hub.client;
    const paysGas = deployment.exchange !== undefined && sameAddress(token, deployment.token);
    return max(0n, (await this.held(token)) - (paysGas ? FOR_GAS : 0n));
  }

  async #round(asked: Due): Promise<void> {
    const { journal, watcher, settings, signal } = this.#hub;
    signal.throwIfAborted();
    if (asked !== "none") this.batches.forget();
    const now = Math.floor(settings.now() / 1000);
    const count = Number(journal.note("settlements") ?? 0) + 1;
    const due = asked !== "none" || !this.#isTime(now) ? asked : count % CRUMBS_EVERY === 0 ? "all" : "worthwhile";
    if (due !== "none") this.#settlesAfter = performance.now() + RESETTLE_MS;
    const stage = async (what: string, id: string, act: () => Promise<unknown>): Promise<boolean> =>
      !this.batches.isResting(what, id) && this.batches.attempt(what, id, act, AGAIN_MS);
    if (due !== "none" && !(await stage("reading", "", () => watcher.look(watcher.all())))) return;
    const purses = await stage("purses", "", () => this.#keepPurses(due));
    const tokens = Map.groupBy(journal.tills.values(), ({ line }) => line.token);
    if (due !== "none") for (const { channel } of journal.purses.values()) this.#unfetched.add(channel.token);
    for (const token of this.#unfetched) await stage("fetching", token, () => this.#fetch(token));
    for (const [token, tills] of tokens) await stage("cover in", token, () => this.#cover(token, tills));
    const lines = await stage("lines", "", () => this.#keepLines(due));
    if (due === "none" || !purses || !lines) return;
    journal.putNote("settledAt", now);
    journal.putNote("settlements", count);
    this.#settlesAfter = 0;
  }

  #isTime(now: number): boolean {
    const isSetBack = now < this.settlesAt - 2 * this.#hub.settings.settleSeconds;
    return (now >= this.settlesAt || isSetBack) && performance.now() >= this.#settlesAfter;
  }

  /** Rows for which something is to be done, as the chain is now. */
  async #chosen<R extends Row>(what: string, rows: Iterable<R>, must: (row: R) => boolean): Promise<R[]> {
    const likely = [...rows].filter((row) => must(row) && !this.batches.isResting(what, row.id));
    if (likely.length > 0) await this.#hub.watcher.look(likely);
    return likely.filter(must);
  }

  /** Sends calls for rows, and reads what they did. */
  async #send<R extends Row>(what: string, contract: PayContract, rows: R[], calls: (row: R) => Call[]): Promise<void> {
    if (rows.length === 0) return;
    const { journal, watcher } = this.#hub;
    const planned = new Map(rows.map((row) => [row, calls(row)]));
    // After the calls are made: what they say must outlive a kill.
    await journal.durable();
    try {
      await this.batches.send(what, contract, rows, (some) =>
        joinClaims(some.flatMap((row) => planned.get(row) ?? [])).map(([name, ...args]) => contract.encode(name, args)),
      );
    } finally {
      await watcher.look(rows);
    }
  }

  async #keepPurses(due: Due): Promise<void> {
    const leaving = await this.#chosen("return", this.#hub.journal.purses.values(), mustGiveBack);
    await this.#send("return", this.#channels, leaving, (purse) => [
      ...this.#claimOf(purse),
      ["refund", purse.channel, restOf(purse)],
    ]);
    // By themselves too: a token may refuse to pay a payer, which must not keep the hub from claiming.
    await this.#claim([...this.#hub.journal.purses.values()], due);
  }

  async #claim(all: readonly PurseRow[], due: Due): Promise<void> {
    const { tokens } = this.#hub.settings;
    const purses = await this.#chosen("claim", all, (purse) => mustClaim(purse, due, tokens.get(purse.channel.token)));
    await this.#send("claim", this.#channels, purses, (purse) => this.#claimOf(purse));
    for (const purse of purses) purse.claimedAt = purse.seen?.withdrawingSince ?? 0;
  }

  #claimOf(purse: PurseRow): Call[] {
    if (claimableOf(purse) === 0n) return [];
    const { channel, ceiling: maxClaimableAmount, signature, seen } = purse;
    const totalClaimed = (seen?.claimed ?? 0n) + claimableOf(purse);
    this.#unfetched.add(channel.token);
    return [["claim", [{ voucher: { channel, maxClaimableAmount }, signature, totalClaimed }]]];
  }

  /** Has what is claimed sent to the hub's account. */
  async #fetch(token: Address): Promise<void> {
    const { address, signal } = this.#hub;
    const [claimed, settled] = await this.#channels.read("receivers", [address, token], { signal });
    if (claimed > settled) await this.batches.write("settle", 1, this.#channels, "settle", [address, token]);
    this.#unfetched.delete(token);
  }

  async #cover(token: Address, all: readonly TillRow[]): Promise<void> {
    const { journal, settings, watcher } = this.#hub;
    const limits = settings.tokens.get(token);
    const plan = () => [...coversFor(all, limits)].filter(([{ id }]) => !this.batches.isResting("cover", id));
    if (plan().length === 0 || (await this.#hasInherited())) return;
    await watcher.look(plan().map(([till]) => till));
    const wanted = sum(plan().map(([, amount]) => amount));
    // Less is not worth a transaction, while money is short.
    const least = min(wanted, (limits?.cover ?? 0n) / 10n);
    let free = await this.free(token);
    if (free < wanted) {
      const purses = [...journal.purses.values()].filter(({ channel }) => channel.token === token);
      const due = sum(purses.filter((purse) => mustClaim(purse, "worthwhile", limits)).map(claimableOf));
      if (due >= least) await this.#claim(purses, "worthwhile");
      await this.#fetch(token);
      free = await this.free(token);
    }
    const isShort = free < wanted;
    const covers = new Map<TillRow, bigint>();
    for (const [till, amount] of plan()) {
      const given = min(amount, free);
      if (given === 0n || (given < amount && given < least && spareOf(till) >= 0n)) continue;
      covers.set(till, given);
      free -= given;
      till.need = 0n;
    }
    if (covers.size > 0) await this.#approve(token, sum(covers.values()));
    await this.#send("cover", this.#lines, [...covers.keys()], (till) => [
      ["cover", till.line, covers.get(till), "0x"],
    ]);
    if (isShort && covers.size === 0)
      throw new Error("The hub's account cannot fund the collateral that its POS terminals need.");
  }

  /** Whether a transaction of an earlier process is on its way: all else may be sent twice, but not cover. */
  async #hasInherited(): Promise<boolean> {
    if (performance.now() >= this.#inheritedUntil) return false;
    const { client, address, signal } = this.#hub;
    const counts = Promise.all(["latest", "pending"].map((tag) => client.provider.getTransactionCount(address, tag)));
    const [mined = 0, sent = 0] = await abortable(counts, signal).catch((error: unknown) => {
      throw chainError(error, "Counting the hub's transactions");
    });
    if (mined >= sent || mined >= (client.tx?.pending()[0]?.nonce ?? Infinity)) this.#inheritedUntil = 0;
    return this.#inheritedUntil !== 0;
  }

  /** For good: the lines take tokens only from who calls them, or has signed for it. */
  async #approve(token: Address, amount: bigint): Promise<void> {
    const { client, address, signal } = this.#hub;
    const contract = tokenContract(client, token);
    const [allowed] = await contract.read("allowance", [address, this.#lines.address], { signal });
    if (allowed < amount)
      await this.batches.write("approve", 1, contract, "approve", [this.#lines.address, MaxUint256]);
  }

  async #keepLines(due: Due): Promise<void> {
    const { journal, settings, watcher } = this.#hub;
    const acts = (till: TillRow): LineAct[] =>
      actsOn(till, due, settings.tokens.get(till.line.token), watcher.at?.head.timestamp ?? 0);
    const tills = await this.#chosen("collect", journal.tills.values(), (till) => acts(till).length > 0);
    const { closing = [], others = [] } = Object.groupBy(tills, (till) =>
      acts(till).includes("close") ? "closing" : "others",
    );
    await this.#send("collect", this.#lines, others, (till) =>
      acts(till).map((act) => (act === "collect" ? [act, till.line, till.best] : [act, till.line])),
    );
    for (const till of closing) await this.#close(till);
  }

  /** In a transaction of its own with a gas limit, because checking the consent may run the merchant's contract. */
  async #close(till: TillRow): Promise<void> {
    const { client, journal, watcher, signal } = this.#hub;
    const args = [till.line, totalOf(till), till.consent];
    await journal.durable();
    try {
      if ((till.failedCloses ?? 0) < MAX_FAILED_CLOSES) {
        const call = { to: this.#lines.address, data: this.#lines.encode("close", args), kind: "close" };
        const gasLimit = await abortable(gasLimitOf(client, call), signal);
        await this.batches.write("collect", 1, this.#lines, "close", args, gasLimit).catch((error: unknown) => {
          if (isRevert(error)) till.failedCloses = (till.failedCloses ?? 0) + 1;
          throw error;
        });
        return;
      }
    } catch (error) {
      if (!(isRevert(error) || error instanceof TooMuchGas)) throw error;
      await this.batches.attempt("collect", till.id, () => Promise.reject(error));
    } finally {
      await watcher.look([till]);
    }
    // A wallet that is a contract can take its consent back. Then the line is collected, and ends by notice.
    till.consent = undefined;
    journal.putTill(till);
  }
}

/** A function's name and its arguments. */
type Call = readonly [string, ...unknown[]];

/** Claims as one call, which costs less gas, and before the refunds that count on them. */
function joinClaims(calls: readonly Call[]): Call[] {
  const rows = calls.flatMap(([name, claims]) => (name === "claim" ? (claims as unknown[]) : []));
  const others = calls.filter(([name]) => name !== "claim");
  return rows.length === 0 ? others : [["claim", rows], ...others];
}

import { type Client, describeError } from "@conun/sdk";
import type { MarketEvent } from "@conun/sdk/internal";
import { steadyNow } from "@conun/sdk/internal";
import {
  type Directory,
  type DirectoryMachine,
  type DirectoryUser,
  getDirectory,
  isInvitationRefused,
  isLab,
} from "@conun/sdk/internal/pools";
import { isStatementJob } from "@conun/sdk/internal/scheduler";
import type { Logger } from "pino";
import type { Account } from "../chain/account.ts";
import type { MarketView } from "../chain/market-view.ts";
import { Component } from "../component.ts";
import type { NetworkFacts, Shared } from "./service.ts";

/** Milliseconds between two requests, while there are jobs and while there are none. */
const REFRESH_MS = { busy: 3_000, idle: 15_000 } as const;

interface DirectoryWatchParts {
  readonly account: Pick<Account, "operator">;
  readonly client: Client;
  readonly log: Logger;
  readonly market: Pick<MarketView, "jobs">;
  readonly signal: AbortSignal;
  readonly wake: () => void;
  /** Hears that the network no longer admits the worker. */
  readonly onRefused?: ((error: Error) => void) | undefined;
}

/** What the services of closed networks work with: they read the whole directory. */
export interface LabShared extends Shared {
  readonly directory: DirectoryWatch;
}

/** Follows a closed network's users, machines and pool. Without an invitation it sends no request. */
export class DirectoryWatch extends Component<DirectoryWatchParts> implements NetworkFacts {
  /** Undefined on a network without a directory, and until the first answer. It is kept while no validator answers. */
  current: Directory | undefined;
  /** Why the last request failed, if it did. */
  error: string | undefined;
  #seenAt = 0;
  #users = new Map<string, DirectoryUser>();
  #askedAt = Number.NEGATIVE_INFINITY;
  #reading: Promise<boolean> | undefined;

  get contact(): NetworkFacts["contact"] {
    return this.current && { block: this.current.block, seenAt: this.#seenAt, error: this.error };
  }

  get isClosed(): boolean {
    return this.current?.closed === true;
  }

  get isLab(): boolean {
    return isLab(this.current);
  }

  get isTrusted(): boolean {
    return this.current?.trusted === true;
  }

  get isScheduled(): boolean {
    return this.current?.scheduler !== undefined && this.machine !== undefined;
  }

  get mayAvoidMarket(): boolean {
    return this.isScheduled && this.isTrusted;
  }

  /** The user who pays for jobs from an account. */
  userOf(account: string): DirectoryUser | undefined {
    return this.#users.get(account.toLowerCase());
  }

  /** This worker's own entry. */
  get machine(): DirectoryMachine | undefined {
    const operator = this.parts.account.operator.toLowerCase();
    return this.current?.machines.find((machine) => machine.operator === operator);
  }

  see(events: readonly MarketEvent[]): void {
    const isNews = (event: MarketEvent): boolean =>
      event.name === "JobPosted" && !isStatementJob(event) && this.userOf(event.spec.requester)?.state !== "active";
    if (events.some(isNews)) this.expire();
  }

  /** Has it read again in the next round. */
  expire(): void {
    this.#askedAt = Number.NEGATIVE_INFINITY;
    this.parts.wake();
  }

  round(): void {
    const [job] = this.parts.market.jobs;
    if (steadyNow() >= this.#askedAt + REFRESH_MS[job === undefined ? "idle" : "busy"]) this.#reading ??= this.#ask();
  }

  /** Waits for a copy that is newer than this call. @returns False if no validator answers. */
  async refresh(): Promise<boolean> {
    await this.#reading;
    this.#reading ??= this.#ask();
    return this.#reading;
  }

  async #ask(): Promise<boolean> {
    const { log, onRefused, signal } = this.parts;
    this.#askedAt = steadyNow();
    try {
      await this.#read();
      this.error = undefined;
      this.#seenAt = Date.now();
      return true;
    } catch (error) {
      this.error = describeError(error).message;
      // A network that was opened again refuses only its directory.
      if (isInvitationRefused(error) && this.current?.scheduler !== undefined) onRefused?.(error);
      if (!signal.aborted) log.debug({ error: describeError(error) }, "the network's directory could not be read");
      return false;
    } finally {
      this.#reading = undefined;
    }
  }

  async #read(): Promise<void> {
    const { client, signal, wake } = this.parts;
    const directory = await getDirectory(client, { signal });
    // A validator that lags must not bring a revoked user back.
    if (directory === undefined || directory.block < (this.current?.block ?? 0)) return;
    this.current = directory;
    this.#users = new Map(directory.users.flatMap((user) => user.accounts.map((account) => [account, user])));
    wake();
  }
}

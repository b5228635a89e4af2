import type { Address, Client } from "@conun/sdk";
import type { MarketEvent } from "@conun/sdk/internal";
import type { Pool, TracePool } from "@conun/vm/internal/pool";
import type { Logger } from "pino";
import type { Account } from "../chain/account.ts";
import type { Clock } from "../chain/clock.ts";
import type { Draws } from "../chain/draws.ts";
import type { Follower } from "../chain/follower.ts";
import type { MarketView } from "../chain/market-view.ts";
import type { Outbox } from "../chain/outbox.ts";
import type { PollingSchedule } from "../chain/polling-schedule.ts";
import type { Config } from "../config/schema.ts";
import type { Standstill } from "../idle/gate.ts";
import type { Computes } from "../runtime/computer.ts";
import type { Replay } from "../runtime/execute.ts";
import type { JobLibrary } from "../runtime/library.ts";
import type { StorageClients } from "../runtime/storage.ts";
import type { OwnResults } from "../store/own-results.ts";
import type { Stores } from "../store/stores.ts";
import type { Policy } from "../strategy/policy.ts";
import type { Costs } from "./costs.ts";
import type { Delegation } from "./work/delegation.ts";
import type { Drafts } from "./work/drafts.ts";
import type { RefusalBook } from "./work/refusal-book.ts";

/** A part of the worker that has its turn in every round. */
export interface Service {
  /** Does what is due. */
  round?(): void | Promise<void>;
  /** Takes in what happened on the market. */
  see?(events: readonly MarketEvent[]): void;
  /** Takes up what stands on chain: at the start, and when the view is whole again after blocks were undone. */
  takeUp?(): void;
}

/** What a closed network says of itself and of this machine. On an open network, all of it is false or undefined. */
export interface NetworkFacts {
  /** The block and the Unix milliseconds of the directory's last answer, and why a later request has failed. */
  readonly contact: { readonly block: number; readonly seenAt: number; readonly error: string | undefined } | undefined;
  /** Whether a lab's scheduler gives this machine its ordinary work, so that it needs no stake before a job of the market comes. */
  readonly mayAvoidMarket: boolean;
  readonly isClosed: boolean;
  /** Whether it is closed, and has a pool of its own machines. */
  readonly isLab: boolean;
  /** Whether its administrator has declared those machines trusted. */
  readonly isTrusted: boolean;
  readonly machine: { readonly name: string; readonly isDraining?: boolean | undefined } | undefined;
}

/** What all services work with. */
export interface Shared extends Stores {
  readonly config: Config;
  readonly log: Logger;
  /** Fires when the worker stops for good. */
  readonly signal: AbortSignal;
  /** Has the services look again soon. */
  readonly wake: () => void;
  /** Unix milliseconds. */
  readonly startedAt: number;
  /** Where other processes find the state. */
  readonly dataDir: string;
  /** Whether it takes on work. */
  readonly works: boolean;

  readonly client: Client;
  readonly market: MarketView;
  readonly clock: Clock;
  readonly account: Account;
  readonly follower: Follower;
  readonly polling: PollingSchedule;
  readonly draws: Draws;
  readonly outbox: Outbox;
  /** Contracts that may judge results. */
  readonly resolvers: readonly Address[];
  readonly policy: Policy;
  readonly costs: Costs;
  readonly directory: NetworkFacts;
  readonly delegation: Delegation;

  /** Says whether tasks may run now. */
  readonly gate: Standstill;
  readonly pool: Pool;
  readonly replay: Replay;
  /** Goes through the steps of tasks that games are about. */
  readonly traces: TracePool;
  readonly computer: Computes;
  /** Tasks of looks at others' results at a time. */
  readonly concurrency: number;
  readonly maxTaskSeconds: number;
  readonly storages: StorageClients;
  readonly library: JobLibrary;
  /** For each object that is fetched. */
  readonly timeoutMs: number;

  readonly results: OwnResults;
  readonly drafts: Drafts;
  readonly refusals: RefusalBook;
}

import type { ChainState } from "../../chain/follower.ts";
import type { HoldReason } from "../../idle/rules.ts";
import type { Unshown } from "../../strategy/duty.ts";
import type { Exposure } from "../../strategy/exposure.ts";
import type { WrongResult } from "../../strategy/wrong-result.ts";
import type { DisputeStatus } from "../disputes/dispute-status.ts";
import type { ReplayStatus } from "../disputes/replay-load.ts";
import type { Undelivered } from "../duties/deliveries.ts";
import type { Waiting } from "../duties/duties.ts";
import type { WatchStatus } from "../watch/watcher.ts";
import type { RefusalSummary } from "../work/refusal-book.ts";
import type { ContainerStatus, FleetStatus, PhoneStatus, PublicStatus } from "./extension-status.ts";
import type { ProfitStatus } from "./profit.ts";
import type { Refutation } from "./refutations.ts";
import type { ToldHold } from "./told-hold.ts";

/** One endpoint of the chain. The address stands without path, which often holds an access key. */
export interface EndpointStatus {
  readonly origin: string;
  readonly ok: boolean;
  readonly head: number | undefined;
  readonly errors: number;
  /** What shows that it leaves out logs, while it is not asked for them. */
  readonly lacksLogs?: string | undefined;
  /** What two other members of its network have contradicted. */
  readonly lied?: string | undefined;
}

/** What the worker is doing, as `conun-worker status` and `why` show it. Amounts as decimal text in wei or units. */
export interface WorkerStatus {
  readonly version: 1;
  readonly pid: number;
  readonly state: "starting" | "working" | "draining" | "stopped";
  /** Whether it takes on work; otherwise it only watches. */
  readonly works: boolean;
  /** Set while it takes no new work because of `conun-worker finish`. */
  readonly finishing?: true | undefined;
  /** Set while it takes no new work because of `conun network drain`. */
  readonly drained?: true | undefined;
  /** Set on a closed network with its own pool. */
  readonly isLab?: true | undefined;
  /** Set on a lab's machine without stake or gas, which draws them by itself when a job of the market needs them. */
  readonly stakesOnDemand?: true | undefined;
  /** Unix milliseconds. */
  readonly startedAt: number;
  readonly updatedAt: number;
  readonly operator: string;
  readonly owner: string | undefined;
  readonly chain: ChainState & { readonly chainId: number; readonly endpoints: readonly EndpointStatus[] };
  readonly account: {
    readonly gas: string;
    /** Whether CON pays for gas on this network. */
    readonly paysInCon?: boolean;
    readonly allottedUnits: string;
    readonly reservedUnits: string;
    readonly credit: string;
    /** The same stake by what it is allocated to: the market, for votes, or the contract that judges results. */
    readonly scopes: readonly {
      readonly scope: string;
      readonly allottedUnits: string;
      readonly reservedUnits: string;
    }[];
  };
  /** The market that an upgrade has put in place of the one that it serves. */
  readonly newMarket?: string | undefined;
  /** Whether the market that it serves is too old for new claims. */
  readonly isMarketOutdated?: boolean | undefined;
  /** What can be lost of the stake, in wei of CON. */
  readonly exposure?: Exposure<string>;
  /** Whether this machine computes now, and if not, why. Unix milliseconds, and seconds since the start. */
  readonly run?: {
    readonly mode: "always" | "auto" | "never";
    readonly hold?: ToldHold | undefined;
    readonly heldSeconds: Readonly<Partial<Record<HoldReason, number>>>;
  };
  readonly cores: { readonly limit: number; readonly running: number };
  /** Undefined while containers are off. */
  readonly containers?: ContainerStatus | undefined;
  /** Jobs that can still be worked on. */
  readonly jobs: number;
  readonly drafts: Readonly<Record<string, number>>;
  /** How many tasks of a lab's scheduler it holds. */
  readonly scheduledTasks?: number | undefined;
  /** The jobs of which this worker has tasks in progress. A private job has no name here, and a scheduler's has its user's. */
  readonly jobsInHand?: readonly { readonly jobId: string; readonly name?: string | undefined }[] | undefined;
  /** Batches that are claimed and have no result on chain yet, when the first is due, in Unix seconds, and their bonds. */
  readonly claimed?: { readonly batches: number; readonly due: number; readonly bonds?: string } | undefined;
  /**
   * The most stake that an orderly stop would lose by handing those claims back, in wei of CON. Undefined without claims, while
   * it is not known, and for a fleet coordinator, which keeps its claims.
   */
  readonly stopCost?: string | undefined;
  /** Tasks of batches in hand that have not begun. */
  readonly waitingTasks?: number;
  readonly commitments: readonly Waiting[];
  /** Results that this operator committed to and that cannot be revealed from here. */
  readonly unopened?: number;
  /** What hangs on each of them. */
  readonly orphans?: readonly Unshown[];
  /** Where a journal was set aside that this one took the place of. */
  readonly damagedJournal?: string | undefined;
  /** Results whose keepers owe a receipt, with the pay that is withheld for it. */
  readonly undelivered?: readonly Undelivered[];
  readonly pendingTransactions: number;
  /** When the oldest of them was made, in Unix milliseconds. */
  readonly pendingSince?: number | undefined;
  readonly refusals: readonly RefusalSummary[];
  /** Results that it committed to, and that it knows to be wrong. */
  readonly wrong?: readonly WrongResult[];
  /** Whether it can tell a loss, and what it waits for. */
  readonly profit?: ProfitStatus;
  /** Results of this worker that were refuted or outvoted, the last ones. */
  readonly refuted: readonly Refutation[];
  /** Batches of this worker whose time ran out, the last ones. */
  readonly late?: readonly Refutation[];
  /** What all of both cost, in wei of CON. */
  readonly slashed?: string;
  /** Games, what they brought, and the coins that they need. */
  readonly disputes: DisputeStatus;
  /** What it would have to replay if all its results were challenged. */
  readonly replays?: ReplayStatus;
  /** Results of others that were looked at. */
  readonly watch: WatchStatus;
  /** Other machines that compute for it; undefined if it takes none. */
  readonly fleet?: FleetStatus | undefined;
  /** Public nodes; undefined if it accepts none and has no accounts for any. */
  readonly public?: PublicStatus | undefined;
  /** Phones that compute for it; undefined if it takes none. */
  readonly phones?:
    | {
        /** Where phones join; whoever knows it may. */
        readonly address: string | undefined;
        readonly crew: readonly PhoneStatus[];
      }
    | undefined;
}

import type { Address, Hex } from "@conun/sdk";
import type { ClientDeployment, NetworkMember, NetworkMoney, RpcSource } from "@conun/sdk/internal";
import type { Pool } from "@conun/vm/internal/pool";
import type { PoolOptions } from "@conun/vm/pool";
import type { Signer } from "ethers";
import type { Logger } from "pino";
import type { ConfigInput } from "./config/schema.ts";
import type { Machine } from "./idle/reading.ts";
import type { Crew } from "./phones/crew.ts";
import type { Execute } from "./runtime/execute.ts";
import type { WorkerStatus } from "./services/status/worker-status.ts";
import type { UpgradeOptions } from "./services/upgrade-watch.ts";
import type { Outlook } from "./services/work/outlook.ts";
import type { Power } from "./sleep/power.ts";

export interface WorkerOptions {
  /** The operator's key; its owner's key has no business here. */
  readonly operator: Signer;
  readonly rpc: RpcSource;
  /** Where the contracts are; known by itself for public networks. */
  readonly deployment?: ClientDeployment | undefined;
  /** What the network says of its money: the worker tells a loss by it. */
  readonly money?: NetworkMoney | undefined;
  /** The network's storage services: those of a group stand in for a job's own when that is gone. */
  readonly storage?: readonly string[] | undefined;
  /** Whose addresses `rpc` has, in a network of one's own: the worker follows as members come and go. */
  readonly members?: readonly NetworkMember[] | undefined;
  /** Hears of them when they have changed. */
  readonly onMembers?: ((members: readonly NetworkMember[]) => void | Promise<void>) | undefined;
  /** Called if the validators of a closed network no longer admit the worker. */
  readonly onRefused?: ((error: Error) => void) | undefined;
  /** How a running worker follows an upgrade of the market; see {@link Worker.superseded}. */
  readonly upgrades?: UpgradeOptions | undefined;
  /** @internal For a lab's machine: gets it stake and gas, unless it has them. It is called when a job of the market needs them. */
  readonly drawStake?: ((signal: AbortSignal) => Promise<void>) | undefined;
  /** Journal, outputs and state of this worker. */
  readonly dataDir: string;
  /** Locks of operator keys, common to all workers of this machine. */
  readonly lockDir: string;
  /** Where the pinned code of large programs is kept, so that an engine is pinned once; in `dataDir` if left out. */
  readonly cacheDir?: string | undefined;
  /** Policy and limits, as in the configuration file; see docs/reference/worker.md. */
  readonly config?: ConfigInput | undefined;
  readonly log?: Logger | undefined;
  /** Whether it takes on work; otherwise it keeps what was promised, and watches if the configuration says so. Yes. */
  readonly works?: boolean | undefined;
  /** Milliseconds without work after which the processes that run programs end, until work comes; they stay if left out. */
  readonly idleMs?: number | undefined;
}

/** Parts that can be replaced. */
export interface WorkerModules {
  /** Creates the pool of processes that runs tasks; for simulations. */
  readonly pool?: ((options: PoolOptions) => Pool) | undefined;
  /** Wraps how tasks are run; for tests and demonstrations. */
  readonly execute?: ((honest: Execute) => Execute) | undefined;
  /** The same below the machine's tests of itself, which it is seen by: a machine that is broken. */
  readonly hardware?: ((sound: Execute) => Execute) | undefined;
  /** Whether it plays games about results; yes if left out. For whoever plays them otherwise. */
  readonly disputes?: boolean | undefined;
  /** What the machine says of itself, where `run.mode` is `auto`. */
  readonly machine?: (() => Machine) | undefined;
  /** @internal How the machine is kept awake, and tells of a suspend. Without it, the worker does not handle sleep. */
  readonly power?: Power | undefined;
  /** @internal Whether it measures this machine's CPU and memory use, which it reports on a closed network. */
  readonly reportsLoad?: boolean | undefined;
  /** @internal Whether the whole network runs on this machine. The worker then reports its state as on a closed network. */
  readonly isLocal?: boolean | undefined;
  /** @internal The rate of market events above which it follows only a sample of large jobs; for tests. */
  readonly maxEventsPerSecond?: number | undefined;
}

export interface Worker {
  readonly operator: Address;
  /** Waits while another hub is active, connects (again and again until the chain answers), takes up old duties, begins to work. */
  start(signal?: AbortSignal): Promise<void>;
  /**
   * Begins nothing new, and stops in `seconds` at most. Claimed batches that can be computed in half of that time are finished,
   * and the others released at once; a fleet coordinator keeps them.
   */
  drain(seconds?: number): Promise<void>;
  /** Stops at once; what is promised on chain is taken up by the next start. */
  stop(): Promise<void>;
  /** Aborts, with a WorkerError `HUB_REPLACED`, when it stops by itself because another hub took over, or may have. A lab's machine that fails to begin following the market aborts it with that error. */
  readonly lost: AbortSignal;
  /**
   * Aborts when it stops because an upgrade has replaced its market, and it has neither stake nor obligations left there.
   * Await `stop`, and create it again with the newest deployment.
   */
  readonly superseded: AbortSignal;
  status(): WorkerStatus;
  /** For each batch of a job that nobody holds: whether this worker will take it, and when. */
  outlook(job: Hex): ReadonlyMap<bigint, Outlook>;
  /** The phones that compute for it, once it has started; undefined unless `phones.enabled` is set. */
  readonly phones: Crew | undefined;
  /** With this other machines join it, once it has started; undefined unless `fleet.enabled` is set. */
  readonly joinCode: string | undefined;
  /** Where `/metrics`, `/healthz` and `/readyz` are; undefined unless `monitor.enabled` is set. */
  readonly monitorUrl: string | undefined;
}

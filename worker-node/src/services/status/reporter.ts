import { fromUnits, type RpcPool } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { shortLine } from "@conun/sdk/internal/status";
import type { ChainState } from "../../chain/follower.ts";
import { Component } from "../../component.ts";
import { DAMAGED } from "../../store/damage.ts";
import { exposureOf, mapExposure } from "../../strategy/exposure.ts";
import type { Disputes } from "../disputes/disputes.ts";
import type { ReplayLoad } from "../disputes/replay-load.ts";
import type { Duties } from "../duties/duties.ts";
import type { Service, Shared } from "../service.ts";
import type { UpgradeWatch } from "../upgrade-watch.ts";
import type { Watcher } from "../watch/watcher.ts";
import type { DoubtCheck } from "../work/doubt-check.ts";
import type { Preparer } from "../work/preparer.ts";
import type { WindDown } from "../work/wind-down.ts";
import { type ProfitStatus, profitOf } from "./profit.ts";
import type { Refutations } from "./refutations.ts";
import { writeMetrics, writeStatus } from "./status-file.ts";
import type { StopCost } from "./stop-cost.ts";
import type { TaskTally } from "./task-tally.ts";
import { toldHold } from "./told-hold.ts";
import type { Unopened } from "./unopened.ts";
import type { EndpointStatus, WorkerStatus } from "./worker-status.ts";

const REPORT_MS = 1_000;

export class Reporter
  extends Component<
    Pick<
      Shared,
      | "account"
      | "client"
      | "computer"
      | "config"
      | "costs"
      | "dataDir"
      | "directory"
      | "drafts"
      | "follower"
      | "gate"
      | "market"
      | "notes"
      | "refusals"
      | "startedAt"
      | "works"
    > & {
      readonly extensions: () => Pick<WorkerStatus, "fleet" | "phones" | "public">;
      readonly containers: { readonly status: WorkerStatus["containers"] };
      readonly disputes: Disputes;
      readonly doubtCheck: Pick<DoubtCheck, "wrong">;
      readonly duties: Duties;
      readonly metrics: { text(status: WorkerStatus): Promise<string> };
      readonly preparer: Pick<Preparer, "known">;
      readonly refutations: Refutations;
      readonly replays: Pick<ReplayLoad, "status">;
      readonly schedulerNode: { readonly tasks: readonly { readonly jobId: string; readonly user: string }[] };
      readonly stakeOnDemand: { readonly isDeferred: boolean };
      readonly stopCost: Pick<StopCost, "wei">;
      readonly tally: Pick<TaskTally, "save">;
      readonly upgrade: Pick<UpgradeWatch, "newer">;
      readonly unopened: Pick<Unopened, "all">;
      readonly watcher: Watcher;
      readonly windDown: Pick<WindDown, "isFinishing">;
    }
  >
  implements Service
{
  #reportAt = 0;
  readonly #damagedJournal = this.parts.notes.get<string>(DAMAGED.note)?.value;
  state: WorkerStatus["state"] = "starting";

  async round(): Promise<void> {
    if (steadyNow() <= this.#reportAt + REPORT_MS) return;
    this.#reportAt = steadyNow();
    await this.write();
  }

  async write(): Promise<void> {
    const { dataDir, metrics, tally } = this.parts;
    const status = this.status();
    writeStatus(dataDir, status);
    tally.save();
    writeMetrics(dataDir, await metrics.text(status));
  }

  profit(): ProfitStatus {
    const { costs, drafts, duties, refusals } = this.parts;
    return profitOf(costs.basis, drafts.size === 0 ? refusals.nearest : undefined, duties.putOff);
  }

  /** A lab's machine that does not follow the chain hears from its server through the directory. */
  #chainState(): ChainState {
    const { directory, follower } = this.parts;
    return { ...follower.state, block: follower.newest, ...(follower.state.seenAt === 0 && directory.contact) };
  }

  #jobsInHand(): WorkerStatus["jobsInHand"] {
    const { drafts, preparer, schedulerNode } = this.parts;
    const names = new Map([
      ...drafts.all.map(({ job }) => [job.id, preparer.known(job)?.material.manifest.name ?? ""] as const),
      ...schedulerNode.tasks.map(({ jobId, user }) => [jobId, user] as const),
    ]);
    return [...names].map(([jobId, name]) => ({ jobId, name: shortLine(name, 80) || undefined }));
  }

  status(): WorkerStatus {
    const { account, client, computer, config, gate, market, startedAt, works } = this.parts;
    const { disputes, drafts, duties, refusals, refutations, replays, watcher } = this.parts;
    const { owner, gas, allocations, credit } = account.state;
    const { units, reservedUnits } = account.total;
    const stages: Record<string, number> = {};
    let waitingTasks = 0;
    const due: number[] = [];
    let bonds = 0n;
    for (const { job, stage, tasks, started, held } of drafts.all) {
      if (held !== undefined) due.push(held.deadline);
      if (held !== undefined) bonds += job.spec.bond;
      stages[stage] = (stages[stage] ?? 0) + 1;
      if (stage === "running") waitingTasks += Math.max(0, tasks - started);
    }
    const exposure = exposureOf({
      ...{ allocated: fromUnits(units), reserved: fromUnits(reservedUnits) },
      ...{ limit: config.stake.riskLimit, unbondingSeconds: account.unbondingSeconds },
    });
    const pending = client.tx?.pending() ?? [];
    return {
      version: 1,
      pid: process.pid,
      state: this.state,
      works,
      finishing: this.parts.windDown.isFinishing || undefined,
      drained: this.parts.directory.machine?.isDraining || undefined,
      isLab: this.parts.directory.isLab || undefined,
      stakesOnDemand: this.parts.stakeOnDemand.isDeferred || undefined,
      startedAt,
      updatedAt: Date.now(),
      operator: account.operator,
      owner,
      chain: { ...this.#chainState(), chainId: client.chainId, endpoints: endpointsOf(client.rpc) },
      account: {
        gas: String(gas),
        ...(client.deployment.exchange === undefined ? {} : { paysInCon: true }),
        allottedUnits: String(units),
        reservedUnits: String(reservedUnits),
        credit: String(credit),
        scopes: [...allocations].map(([scope, one]) => ({
          scope,
          allottedUnits: String(one.units),
          reservedUnits: String(one.reservedUnits),
        })),
      },
      newMarket: this.parts.upgrade.newer?.market,
      isMarketOutdated: client.deployment.isOutdated || undefined,
      exposure: mapExposure(exposure, String),
      run: {
        mode: config.run.mode,
        hold: gate.hold && toldHold(gate.hold, Math.round(gate.standsMs / 1000)),
        heldSeconds: Object.fromEntries([...gate.heldMs].map(([reason, ms]) => [reason, Math.round(ms / 1000)])),
      },
      cores: { limit: computer.cores, running: computer.running },
      containers: this.parts.containers.status,
      jobs: [...market.jobs].length,
      drafts: stages,
      jobsInHand: this.#jobsInHand(),
      scheduledTasks: this.parts.schedulerNode.tasks.length || undefined,
      claimed: due.length === 0 ? undefined : { batches: due.length, due: Math.min(...due), bonds: String(bonds) },
      stopCost: this.parts.stopCost.wei?.toString(),
      waitingTasks,
      commitments: duties.waiting,
      unopened: duties.unopened,
      orphans: this.parts.unopened.all,
      damagedJournal: this.#damagedJournal,
      undelivered: duties.undelivered,
      pendingTransactions: pending.length,
      pendingSince: pending.length === 0 ? undefined : Math.min(...pending.map(({ createdAt }) => createdAt)),
      refusals: refusals.summary(),
      wrong: this.parts.doubtCheck.wrong,
      profit: this.profit(),
      refuted: refutations.last,
      late: refutations.late,
      slashed: String(refutations.slashed),
      disputes: disputes.status(),
      replays: replays.status(),
      watch: watcher.status(),
      ...this.parts.extensions(),
    };
  }
}

function endpointsOf(pool: RpcPool | undefined): EndpointStatus[] {
  return (pool?.health() ?? []).map(({ url, ok, head, errors, lacksLogs, lied }) => ({
    origin: new URL(url).origin,
    ok,
    head,
    errors,
    lacksLogs,
    lied,
  }));
}

import { causeOfRefusal, isRoutine, type ReportedJob, reportedId, type WorkerReport } from "@conun/sdk/internal/status";
import { isPrivate } from "@conun/sdk/private";
import { decodeExtension } from "@conun/sdk/protocol";
import { Component } from "../../component.ts";
import { DETAILED_REFUSALS, FULL_DISK_STATE, forPublic, HOLD_STATES } from "../../strategy/own-report.ts";
import { addUsage, type Capacity, NO_USAGE, tasksThatFit, type Usage } from "../../strategy/resources.ts";
import { isUnfinished, type JobView } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";
import type { Preparer } from "../work/preparer.ts";
import type { JobRefusals } from "../work/refusal-book.ts";
import type { DiskWatch } from "./disk-watch.ts";
import type { WorkerStatus } from "./worker-status.ts";

interface OwnReportParts
  extends Pick<Shared, "client" | "computer" | "directory" | "drafts" | "gate" | "market" | "refusals"> {
  readonly containers: {
    readonly available: Capacity;
    readonly capacity: Capacity;
    readonly status: WorkerStatus["containers"];
  };
  readonly preparer: Pick<Preparer, "imageProgress" | "known">;
  readonly disk: Pick<DiskWatch, "isFull">;
  readonly isDraining: () => boolean;
  readonly marketNeed: { readonly quietBlock: number };
  /** What the tasks of a lab's scheduler occupy. */
  readonly scheduled: () => Usage;
  /** Whether the whole network runs on this machine. */
  readonly isLocal: boolean;
}

/** Builds the report that goes with this worker's heartbeats. */
export class OwnReport extends Component<OwnReportParts> {
  /** Whether strangers cannot read the network's storage. */
  get isConfidential(): boolean {
    return this.parts.isLocal || this.parts.directory.isClosed;
  }

  build(): WorkerReport {
    const { client, containers, disk, gate, isDraining, market, marketNeed } = this.parts;
    const { status } = containers;
    const unfinished = [...market.jobs].filter(isUnfinished);
    const newest = Math.max(market.block, marketNeed.quietBlock);
    const block = unfinished.reduce((first, { postedBlock }) => Math.min(first, postedBlock), newest);
    const obstacle = disk.isFull ? FULL_DISK_STATE : gate.hold && HOLD_STATES[gate.hold.reason];
    const report: WorkerReport = {
      state: "ready",
      ...(isDraining() ? { state: "draining" } : obstacle),
      containerFault: status?.state === "unavailable" ? status.cause : undefined,
      ...this.#resources(),
      openSince: { market: client.deployment.market, block },
      jobs: this.#jobs(unfinished.filter(({ spec }) => this.isConfidential || decodeExtension(spec).pool !== 0)),
    };
    return this.isConfidential ? report : forPublic(report);
  }

  #resources(): Pick<WorkerReport, "threads" | "memory" | "gpus"> {
    const { computer, containers, drafts, preparer } = this.parts;
    const { capacity } = containers;
    let used = this.parts.scheduled();
    for (const job of new Set(drafts.all.map((draft) => draft.job))) {
      const tasks = drafts.unfinished((draft) => draft.job === job);
      const needs = preparer.known(job)?.needs;
      if (needs === undefined) used = addUsage(used, { ...NO_USAGE, threads: tasks });
      else used = addUsage(used, needs, Math.min(tasks, tasksThatFit(needs, capacity, used)));
    }
    const threads = { used: Math.min(used.threads, computer.cores), total: computer.cores };
    if (containers.status?.state !== "ready") return { threads };
    const working = containers.status.gpus.length;
    const usedByOthers = working - containers.available.gpuMemoryBytes.length;
    return {
      threads,
      memory: { used: used.memoryBytes, total: capacity.memoryBytes },
      gpus: { used: Math.min(working, used.gpus + usedByOthers), total: working },
    };
  }

  /** Those in hand come first, because a long list is cut off. */
  #jobs(jobs: readonly JobView[]): ReportedJob[] {
    const { drafts, preparer, refusals } = this.parts;
    const verdicts = new Map(refusals.jobs.map((verdict) => [verdict.job, verdict]));
    const reported = jobs.flatMap((job): ReportedJob[] => {
      const tasks = drafts.unfinished((draft) => draft.job === job);
      const verdict = verdicts.get(job.id);
      if (tasks === 0 && (verdict === undefined || verdict.reason === "not-in-pool" || job.closed)) return [];
      const progress = verdict?.reason === "preparing" ? preparer.imageProgress(job) : undefined;
      if (progress !== undefined) return [{ id: reportedId(job.id), refusal: "preparing", detail: progress }];
      const running = tasks === 0 ? undefined : { tasks, requester: job.spec.requester };
      const isStuck = drafts.all.some((draft) => draft.job === job && draft.waitsForStorage);
      const why = isStuck ? { refusal: "storage-full" } : verdict && refusalOf(job, verdict);
      return [{ id: reportedId(job.id), running, ...why }];
    });
    return reported.sort((a, b) => Number(b.running !== undefined) - Number(a.running !== undefined));
  }
}

function refusalOf(
  { spec }: JobView,
  { reason, detail, batches }: JobRefusals,
): Pick<ReportedJob, "refusal" | "detail"> {
  if (reason === undefined) return { refusal: Object.keys(batches).find((one) => !isRoutine(causeOfRefusal(one))) };
  // What a private job needs is part of its encrypted program.
  return { refusal: reason, detail: DETAILED_REFUSALS.includes(reason) && !isPrivate(spec) ? detail : undefined };
}

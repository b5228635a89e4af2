import { rmSync } from "node:fs";
import { describeError } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import {
  type MachineOffer,
  MachineSession,
  type MachineTask,
  NO_OFFER,
  type Outcome,
  SchedulerLink,
  type TaskRun,
} from "@conun/sdk/internal/scheduler";
import type { Containers } from "../../runtime/containers.ts";
import type { Usage } from "../../strategy/resources.ts";
import type { Checkpoints } from "../checkpoints/checkpoints.ts";
import type { LabShared } from "../directory-watch.ts";
import type { Service } from "../service.ts";
import type { RunState, ScheduledProgramParts } from "./scheduled-program.ts";
import { ScheduledPrograms } from "./scheduled-programs.ts";
import { snapshotFolderIn } from "./snapshot-file.ts";

interface SchedulerNodeParts extends ScheduledProgramParts, Pick<LabShared, "gate" | "signal" | "works"> {
  readonly containers: ScheduledProgramParts["containers"] & Pick<Containers, "available" | "status">;
  readonly checkpoints: ScheduledProgramParts["checkpoints"] & Pick<Checkpoints, "isHandingOverScheduled">;
  /** Whether it must take no further task: it is stopping, or a job of the market waits for a thread. */
  readonly isHeldBack: () => boolean;
  /** The server may have been restored from a backup since the last connection. */
  readonly onConnected: () => void;
}

const TICK_MS = 250;
/** A paused machine says so after this time, in which it returns the tasks that it has not started. */
const PAUSING_MS = 2_000;
const MIB = 2 ** 20;

/** Runs the tasks that a lab's scheduler assigns to this machine: docs/design/scheduler.md. */
export class SchedulerNode implements Service {
  readonly #parts: SchedulerNodeParts;
  readonly #session = new MachineSession({
    offer: NO_OFFER,
    now: steadyNow,
    run: (task, done) => this.#run(task, done),
    onDirectory: () => this.#parts.directory.expire(),
  });
  readonly #programs: ScheduledPrograms;
  #validator = "";
  #link: SchedulerLink | undefined;
  #closing: Promise<void> | undefined;
  /** The worker's rounds wait for the chain, so this service has a timer of its own. */
  #timer: NodeJS.Timeout | undefined;
  #unpausedAt = 0;
  #lastError = "";

  constructor(parts: SchedulerNodeParts) {
    this.#parts = parts;
    this.#programs = new ScheduledPrograms(parts);
  }

  get usage(): Usage {
    const { threads, backgroundThreads, memoryMib, gpus } = this.#session.used;
    return { threads: threads + backgroundThreads, backgroundThreads, memoryBytes: memoryMib * MIB, gpus };
  }

  /** The job of each task that this machine holds. */
  get tasks(): { readonly jobId: string; readonly user: string }[] {
    return this.#session.tasks.map(({ job }) => ({ jobId: job.name, user: job.user }));
  }

  round(): void {
    const { dataDir, directory, signal, works } = this.#parts;
    if (!works || signal.aborted || directory.current?.scheduler === undefined) return;
    this.#validator = directory.current.scheduler;
    // A crash leaves the snapshots of its tasks behind.
    if (this.#timer === undefined) rmSync(snapshotFolderIn(dataDir), { recursive: true, force: true });
    this.#timer ??= setInterval(() => this.#tick(), TICK_MS).unref();
  }

  async stop(): Promise<void> {
    clearInterval(this.#timer);
    this.#session.setOffer(NO_OFFER);
    this.#session.releaseAll();
    this.#disconnect();
    this.#programs[Symbol.dispose]();
    await this.#closing;
  }

  #tick(): void {
    const { checkpoints, containers, directory, gate } = this.#parts;
    const now = steadyNow();
    if (gate.hold === undefined || checkpoints.isHandingOverScheduled) this.#unpausedAt = now;
    this.#session.setOffer(this.#offer());
    this.#session.tick();
    this.#session.setPaused(now - this.#unpausedAt > PAUSING_MS);
    if (!directory.isScheduled) this.#disconnect();
    else if (containers.status?.state !== "testing") this.#connect();
    this.#programs.unloadIdle();
  }

  #offer(): MachineOffer {
    const { computer, containers, directory, gate, isHeldBack } = this.#parts;
    if (gate.hold !== undefined || directory.machine?.isDraining || isHeldBack()) return NO_OFFER;
    const { threads, backgroundThreads, memoryBytes, gpuMemoryBytes } = containers.available;
    const usedByMarket = Math.max(0, computer.running - this.usage.threads);
    const memoryMib = containers.status?.state === "ready" ? Math.floor(memoryBytes / MIB) : 0;
    return { threads: Math.max(0, threads - usedByMarket), backgroundThreads, memoryMib, gpus: gpuMemoryBytes.length };
  }

  #connect(): void {
    if (this.#link !== undefined || this.#closing !== undefined) return;
    const { directory, log, onConnected } = this.#parts;
    const onOpen = (): void => {
      this.#lastError = "";
      directory.expire();
      onConnected();
      log.info("connected to the lab's scheduler");
    };
    const onError = (cause: Error): void => {
      directory.expire();
      if (cause.message !== this.#lastError)
        log.warn({ error: describeError(cause) }, "no connection to the scheduler");
      this.#lastError = cause.message;
    };
    this.#link = new SchedulerLink(this.#validator, this.#session, { onOpen, onError });
  }

  #disconnect(): void {
    this.#closing ??= this.#link?.[Symbol.asyncDispose]().then(() => {
      this.#closing = undefined;
    });
    this.#link = undefined;
  }

  #run(task: MachineTask, done: (outcome?: Outcome) => void): TaskRun {
    const stopped = new AbortController();
    const state: RunState = { signal: stopped.signal };
    void this.#programs.run(this.#validator, task, state).then(done);
    const progress: TaskRun["progress"] = () => {
      const { startedAt, checkpoint, lacksRoom } = state;
      if (startedAt === undefined) return undefined;
      return {
        micros: Math.round(1000 * (this.#parts.ownGate.workingMs() - startedAt)),
        savedSeconds: this.#parts.directory.isTrusted ? checkpoint?.savedSeconds : undefined,
        lacksRoom,
      };
    };
    return { stop: () => stopped.abort(), progress };
  }
}

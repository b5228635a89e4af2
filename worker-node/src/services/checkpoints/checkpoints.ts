import type { Executable, Executed, Execution } from "@conun/sdk/internal";
import { abortable } from "@conun/sdk/internal";
import { checkpointService, hasStoredOutput } from "@conun/sdk/internal/node";
import { continuesJob, loadParties, streamOfSalt, trustedPoolIn } from "@conun/sdk/internal/pools";
import type { Signer } from "ethers";
import { Component } from "../../component.ts";
import type { Containers } from "../../runtime/containers.ts";
import type { Task } from "../../runtime/execute.ts";
import type { Material } from "../../runtime/library.ts";
import type { JobView } from "../../strategy/view.ts";
import type { LabShared } from "../directory-watch.ts";
import type { Service } from "../service.ts";
import type { Draft } from "../work/draft.ts";
import { StoredCheckpoint, type StoredCheckpointParts } from "./stored-checkpoint.ts";

/** Other machines take a paused task over after this time, even if its last copy has not reached storage. */
const HAND_OVER_MS = 120_000;

interface CheckpointsParts extends Pick<LabShared, "client" | "directory" | "gate" | "log" | "signal"> {
  readonly containers: Pick<Containers, "askToSave" | "isPausing">;
}

/** A task of the lab's scheduler. */
interface ScheduledPlace {
  readonly job: { readonly id: string; readonly url: string; readonly requester: string };
  readonly task: number;
  /** Whether storage may have a copy of it. */
  readonly isRepeated: boolean;
  /** The jobs that a retry continues. */
  readonly earlier: readonly string[];
}

interface Place extends Pick<StoredCheckpointParts, "continues" | "hasAny" | "task"> {
  readonly job: JobView | ScheduledPlace["job"];
  readonly pool: number;
}

interface Batch {
  readonly tasks: StoredCheckpoint[];
  readonly succeeded: Set<StoredCheckpoint>;
}

const isCheck = ({ spec }: JobView, { manifest }: Material): boolean =>
  (manifest.exclude ?? []).length > 0 && streamOfSalt(spec.salt) === undefined;

/** In a trusted lab, checkpoints go through storage, so that their tasks can move: docs/design/container-checkpoints.md. */
export class Checkpoints extends Component<CheckpointsParts> implements Service {
  readonly #batches = new Map<Draft, Batch>();
  readonly #scheduled = new Set<StoredCheckpoint>();

  /** The same tasks of a batch, with a place in storage for their checkpoints. A check starts from nothing. */
  attach(tasks: readonly Task[], draft: Draft, material: Material): readonly Task[] {
    const pool = trustedPoolIn(this.parts.directory.current, draft.job.spec);
    if (pool === undefined || isCheck(draft.job, material)) return tasks;
    const batch: Batch = { tasks: [], succeeded: new Set() };
    this.#batches.set(draft, batch);
    return tasks.map((task) => {
      const executable = task.executable ?? material.executable;
      const run: Executable["run"] = async (execution) => {
        const { job } = draft;
        const origin = { continues: (id: string) => continuesJob(job.spec, id), hasAny: () => undefined };
        const checkpoints = this.#open({ job, pool, task: Number(task.index), ...origin }, execution);
        batch.tasks.push(checkpoints);
        const result = await executable.run({ ...execution, checkpoints });
        void checkpoints.end();
        if (result.kind === "halted" ? result.code === 0 : hasStoredOutput(result)) batch.succeeded.add(checkpoints);
        return result;
      };
      return { ...task, executable: { ...executable, run } };
    });
  }

  /** Runs a scheduled task with a place in storage for its checkpoints. @param onOpen Gets that place first. */
  async runScheduled(
    { isRepeated, earlier, ...place }: ScheduledPlace,
    run: Executable["run"],
    execution: Execution,
    onOpen: (checkpoints: StoredCheckpoint) => void,
  ): Promise<Executed> {
    const pool = this.parts.directory.current?.pool?.id ?? 0;
    const continues = (job: string): boolean => earlier.includes(job);
    const checkpoints = this.#open(
      { ...place, pool, continues, hasAny: () => isRepeated || earlier.length > 0 },
      execution,
    );
    this.#scheduled.add(checkpoints);
    onOpen(checkpoints);
    try {
      return await run({ ...execution, checkpoints });
    } finally {
      this.#scheduled.delete(checkpoints);
      void checkpoints.end();
    }
  }

  /** Whether a paused scheduled task is about to have a newer copy in storage. */
  get isHandingOverScheduled(): boolean {
    return this.#scheduled.size > 0 && this.#expectsCopy([...this.#scheduled]);
  }

  round(): void {
    const isPaused = this.parts.gate.hold !== undefined;
    for (const task of this.#scheduled) task.uploadIfDue(isPaused);
    for (const [draft, { tasks, succeeded }] of this.#batches) {
      for (const task of tasks) task.uploadIfDue(isPaused || draft.stage === "failed");
      if (draft.stage !== "ended") continue;
      this.#batches.delete(draft);
      // Until a result is on chain, another machine may have to finish its task again.
      if (draft.failure === undefined) for (const task of succeeded) void task.free();
    }
  }

  /** Before this machine gives its tasks up: lets them save, and uploads their copies until the signal aborts. */
  async saveAll(signal: AbortSignal): Promise<void> {
    const all = (): StoredCheckpoint[] => [...this.#scheduled, ...this.#batches.values().flatMap(({ tasks }) => tasks)];
    const flush = () => Promise.all(all().map((one) => one.flush(signal)));
    await Promise.all([flush(), abortable(this.parts.containers.askToSave(), signal).catch(() => undefined)]);
    if (!signal.aborted) await flush();
  }

  #expectsCopy(tasks: readonly StoredCheckpoint[]): boolean {
    const { containers, gate } = this.parts;
    return gate.standsMs <= HAND_OVER_MS && (containers.isPausing || tasks.some(({ isBehind }) => isBehind));
  }

  #open({ pool, ...place }: Place, { onLog }: Execution): StoredCheckpoint {
    const { client, log, signal } = this.parts;
    return new StoredCheckpoint({
      ...{ ...place, log, signal },
      service: () => checkpointService(place.job, client.signer as Signer),
      operators: async () => (await loadParties()).operatorsOf(client, signal, pool),
      tell: (line) => onLog?.(Buffer.from(`${line}\n`)),
    });
  }
}

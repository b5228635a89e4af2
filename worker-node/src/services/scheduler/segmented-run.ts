// Runs a long WebAssembly task in segments, and stores a checkpoint after each: docs/design/container-checkpoints.md.
import { createHash } from "node:crypto";
import type { Executable, Executed, Execution } from "@conun/sdk/internal";
import { HostFailure, TrapReason } from "@conun/vm";
import {
  isSuspended,
  leastSegmentSteps,
  readCheckpoint,
  resumeInput,
  SegmentExit,
  WASM_PAGE_BYTES,
} from "@conun/vm/internal";
import type { Task } from "../../runtime/execute.ts";
import { isTimeout, UNLIMITED_STEPS } from "./sandboxed-run.ts";
import { type Snapshot, SnapshotFile } from "./snapshot-file.ts";

/** A segment has about 30 seconds of an ordinary thread, or more if saving its checkpoint would take over 2% of that. */
export const SEGMENT_STEPS = { least: 90_000_000_000n, perCheckpointByte: 1_500n } as const;

export interface SegmentedParts {
  readonly plain: Executable;
  /** The same program with the code that suspends it. Undefined if it cannot have that code. */
  readonly resumable: () => Promise<Executable | undefined>;
  /** Whether its tasks are expected to be long. Otherwise each first gets a segment's steps as the plain program. */
  readonly isLong: boolean;
  readonly segmentSteps: Record<keyof typeof SEGMENT_STEPS, bigint>;
  readonly maxCheckpointBytes: number;
  /** The program's key, from which those of its checkpoints derive. */
  readonly secret: string;
  readonly folder: string;
  /** A clock that stands still while this machine is paused. */
  readonly workingMs: () => number;
}

type Timed = Execution & Partial<Pick<Task, "timeoutSeconds">>;

const NOTHING = new Uint8Array(0);

const isOutOfSteps = ({ kind, code }: Executed): boolean => kind === "trapped" && code === TrapReason.outOfSteps;
const exitsWith = ({ kind, code }: Executed, exit: number): boolean => kind === "halted" && code === exit;

/**
 * One run of a task without a step limit. The segments' lengths follow from the task alone, so its result and its steps do
 * not depend on where it was interrupted.
 */
export class SegmentedRun {
  /** The running time of the segments that count for this job, on any machine. Undefined if the plain program has run. */
  seconds: number | undefined;
  /** Whether it has begun with a checkpoint from storage. */
  isResumed = false;
  readonly #parts: SegmentedParts;
  #snapshot: Snapshot | undefined;

  constructor(parts: SegmentedParts) {
    this.#parts = parts;
  }

  /** @throws As `Executable.run`. */
  async run(execution: Timed): Promise<Executed> {
    const { plain, isLong, segmentSteps } = this.#parts;
    const { checkpoints, limits } = execution;
    const mayBeStored = checkpoints?.isEmpty !== true;
    await using stored = mayBeStored ? this.#fileFor(execution) : undefined;
    this.#snapshot = await stored?.fetch();
    if (this.#snapshot === undefined && !isLong) {
      const result = await plain.run({ ...execution, limits: { ...limits, steps: segmentSteps.least }, isProbe: true });
      if (!isOutOfSteps(result)) return result;
    }
    const resumable = await this.#parts.resumable();
    if (resumable === undefined) {
      tell(execution, "this program cannot save checkpoints, so an interrupted task starts from the beginning");
      return plain.run(execution);
    }
    await using file = this.#fileFor(execution);
    try {
      const result = await this.#runSegments(resumable, execution, file);
      // A failed task keeps its checkpoint for a retry.
      if (result.kind !== "halted" || result.code !== 0) await checkpoints?.flush();
      return result;
    } catch (error) {
      if (isTimeout(error)) await checkpoints?.flush();
      throw error;
    }
  }

  #fileFor(execution: Execution): SnapshotFile {
    const { plain, secret, folder } = this.#parts;
    const name = createHash("sha256").update(`${secret}\n${plain.id}\n`).update(execution.region).digest("hex");
    return new SnapshotFile(folder, { name, secret }, execution);
  }

  async #runSegments(resumable: Executable, execution: Timed, file: SnapshotFile): Promise<Executed> {
    const fetched = this.#snapshot;
    if (fetched !== undefined) {
      this.isResumed = true;
      tell(execution, `the task resumes from the checkpoint that it saved after ${Math.round(fetched.progress)} s`);
    }
    for (let isSaving = true; ;) {
      const { progress = 0, seconds = 0 } = this.#snapshot ?? {};
      const result = await this.#runSegment(resumable, execution, isSaving);
      if (isSuspended(result)) {
        if (result.log.length > 0) execution.onLog?.(result.log);
        const now = this.seconds as number;
        this.#snapshot = { checkpoint: result.output, seconds: now, progress: progress + now - seconds };
        await file.offer(this.#snapshot);
      } else if (isSaving && (isOutOfSteps(result) || exitsWith(result, SegmentExit.stateTooLarge))) {
        tell(execution, "the task's state cannot be saved, so it goes on without further checkpoints");
        isSaving = false;
      } else if (
        this.#snapshot !== undefined &&
        this.#snapshot === fetched &&
        exitsWith(result, SegmentExit.badCheckpoint)
      ) {
        tell(execution, "the checkpoint does not fit this program or its memory limit, so the task starts again");
        this.#snapshot = undefined;
      } else return this.#ending(result, execution);
    }
  }

  async #runSegment(resumable: Executable, execution: Timed, isSaving: boolean): Promise<Executed> {
    const { maxCheckpointBytes, segmentSteps, workingMs } = this.#parts;
    const { checkpoint, seconds = 0 } = this.#snapshot ?? {};
    const { limits, timeoutSeconds: limit } = execution;
    this.seconds = seconds;
    if (limit !== undefined && seconds >= limit) throw new HostFailure("host-timeout", "The task has no time left.");
    const region = checkpoint === undefined ? execution.region : resumeInput(checkpoint);
    const forSize = segmentSteps.perCheckpointByte * BigInt(checkpoint?.length ?? 0);
    const reserve = leastSegmentSteps(limits.pages * WASM_PAGE_BYTES + region.length);
    const steps = isSaving
      ? reserve + (forSize > segmentSteps.least ? forSize : segmentSteps.least)
      : BigInt(UNLIMITED_STEPS);
    const segment: Timed = {
      ...execution,
      region,
      limits: { ...limits, steps, outputBytes: Math.max(limits.outputBytes, maxCheckpointBytes) },
      isProbe: true,
      ...(limit !== undefined && { timeoutSeconds: limit - seconds }),
    };
    const began = workingMs();
    return resumable.run(segment).finally(() => {
      this.seconds = seconds + (workingMs() - began) / 1000;
    });
  }

  /** As on the market, a checkpoint's size limit replaces a lower output limit, but only for a task that has saved one. */
  #ending(result: Executed, { limits }: Execution): Executed {
    const checkpoint = this.#snapshot?.checkpoint;
    if (checkpoint === undefined && result.output.length > limits.outputBytes) {
      return { ...result, kind: "trapped", code: TrapReason.outputLimit, output: NOTHING };
    }
    return { ...result, steps: result.steps + (checkpoint === undefined ? 0n : readCheckpoint(checkpoint).steps) };
  }
}

function tell({ onLog }: Execution, text: string): void {
  onLog?.(Buffer.from(`conun: ${text}.\n`));
}

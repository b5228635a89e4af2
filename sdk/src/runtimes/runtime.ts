import type { Hex, ProgramId, TaskLimits, TaskResult } from "@conun/vm";
import type { StoredFile } from "../files/stored-file.ts";
import type { JobId } from "../protocol/primitives.ts";
import type { AbortOptions, Storage } from "../storage/storage.ts";
import type { CheckpointStore } from "./checkpoint-store.ts";

/** What one task occupies while it runs, besides the memory of its job's limits. */
export interface Resources {
  readonly threads: number;
  readonly gpus: number;
  /** Least memory of each GPU. */
  readonly gpuMemoryBytes: number;
  /** @internal Set if the program can use only this maker's GPUs. */
  readonly gpuMaker?: string | undefined;
}

/** What planning, scheduling and verification need to know of a program. They ask this, never which runtime it has. */
export interface ProgramTraits {
  /** The same input gives the same output and steps everywhere. Fraud proofs, votes and repeated runs need this. */
  readonly isDeterministic: boolean;
  /** Set if steps count time, not instructions: the steps of one second. */
  readonly stepsPerSecond?: number | undefined;
  readonly resources: Resources;
  /** Set if it runs only on workers of this platform, such as `linux/amd64`. */
  readonly platform?: string | undefined;
  /** The CUDA version that its GPUs and their driver must support, such as `12.8`. */
  readonly cuda?: string | undefined;
  /** The disk limit of a container task, if it is above the default of 1 GiB. */
  readonly diskBytes?: number | undefined;
  /** Set if tasks have input files: the most bytes of one task's. */
  readonly inputBytes?: number | undefined;
  /** Set if tasks read folders of their workers. A result then depends on more than its program and input. */
  readonly mounts?: readonly string[] | undefined;
}

/** One task to execute. */
export interface Execution {
  /** The input region: docs/design/formats.md, section 3. */
  readonly region: Uint8Array;
  readonly limits: TaskLimits;
  /** @internal The step limit is lower than the task's own, so running out of steps is no result. */
  readonly isProbe?: boolean | undefined;
  /** @internal The contents of input files that have come with the task, by their verified CIDs. */
  readonly enclosedFiles?: ReadonlyMap<string, Uint8Array> | undefined;
  /** Names the task across restarts, so that it finds its checkpoint folder again. */
  readonly key?: string | undefined;
  /** @internal Without it, a checkpoint stays on this machine. */
  readonly checkpoints?: CheckpointStore | undefined;
  /** Gets a container's standard error as it is written, and how many bytes before these were skipped. It must not throw. */
  readonly onLog?: ((bytes: Uint8Array, skipped?: number) => void) | undefined;
  /** Uploads the files of /checkpoint, and of an output that is too large for a result. Without it, such an output exceeds its limit. */
  readonly storeFiles?:
    | ((
        paths: readonly string[],
        options: AbortOptions & {
          readonly keyOf: ((cid: string) => Promise<Hex>) | undefined;
          readonly onBytes: (bytes: number) => void;
        },
      ) => Promise<readonly StoredFile[]>)
    | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** How a task ended. `seconds` is the time that it ran, without any wait for a thread, if the runtime knows it. */
export type Executed = TaskResult & { readonly seconds?: number; readonly peakMemoryBytes?: number | undefined };

/** A program that is ready to run, until it is disposed of. */
export interface Executable extends Disposable {
  readonly id: ProgramId;
  readonly traits: ProgramTraits;
  /** @internal Whether it was loaded with `storesFiles`. */
  readonly storesFiles?: boolean | undefined;
  /** @throws HostFailure if this machine cannot finish the task, which is no result; the signal's reason. */
  run(task: Execution): Promise<Executed>;
}

export interface LoadOptions {
  /** Where the parts that the program refers to are, such as the layers of an image. */
  readonly storage: Storage;
  readonly providers?: readonly string[] | undefined;
  /** Whose tasks it runs. Loads of one program for one requester may share containers; without it, no loads do. */
  readonly requester?: string | undefined;
  /** `outputs.storesFiles` of the job's manifest. Without it, an output above the output limit fails its task. */
  readonly storesFiles?: boolean | undefined;
  /** On its requester's machine, the job with which large outputs are stored. */
  readonly job?: { readonly jobId: JobId; readonly hint: string; readonly until: number } | undefined;
  /** Gets a verified block of the image's blob `file` from a cache or a peer, or else with `fetch`. */
  readonly getImageBlock?:
    | ((cid: string, fetch: () => Promise<Uint8Array>, file: string) => Promise<Uint8Array>)
    | undefined;
  /** Called before and after a container image is downloaded and unpacked, with the size of its layers. Not for a cached image. */
  readonly onImage?: ((stage: "loading" | "loaded", bytes: number) => void) | undefined;
  /** @internal Called as soon as an image turns out not to be cached, with a function that says how far it is. */
  readonly onImageMissing?: ((progress: () => string) => void) | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** A way to run programs: WebAssembly, or OCI containers. */
export interface Runtime {
  /** Whether these bytes are meant for this runtime. It does not validate them. */
  accepts(program: Uint8Array): boolean;
  load(program: Uint8Array, options: LoadOptions): Promise<Executable>;
}

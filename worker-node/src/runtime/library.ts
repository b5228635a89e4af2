import { batchRange, describeError } from "@conun/sdk";
import { LONGEST_TIMER_MS } from "@conun/sdk/node";
import { isProvable } from "@conun/sdk/protocol";
import {
  fetchJobManifest,
  fetchProgram,
  type InputsReader,
  openInputs,
  parseHint,
  type Storage,
  StorageError,
} from "@conun/sdk/storage";
import { type ProgramId, VmError } from "@conun/vm";
import type { Pool } from "@conun/vm/pool";
import type { Logger } from "pino";
import { WorkerError, type WorkerErrorCode, workerError } from "../errors.ts";
import type { EngineBlocks } from "../store/engine-blocks.ts";
import type { JobDataCache } from "../store/job-data-cache.ts";
import { type Refusal, type RefusalReason, refuse } from "../strategy/refusal.ts";
import type { JobView } from "../strategy/view.ts";
import { RecentPrograms } from "./recent-programs.ts";
import type { StorageClients } from "./storage.ts";
import type { ProgramSharing } from "./storage-sharing.ts";

/** Program and inputs of a job as storage has them, checked but for the program's id. */
export interface Parts {
  /** As its author wrote it. */
  readonly program: Uint8Array;
  readonly reader: InputsReader;
}

/** Program and inputs of a job, checked against what the chain says. */
export interface Material extends Parts, Disposable {
  /** The program. It stays loaded until the material is disposed of, a large one a little longer. */
  readonly programId: ProgramId;
  /** Input regions of a batch, proven to belong to the tasks root. Throws MaterialError. */
  inputs(batch: bigint, signal: AbortSignal): Promise<readonly Uint8Array[]>;
}

export type MaterialJob = Pick<JobView, "id" | "spec" | "hint">;

export interface JobLibraryParts {
  readonly storages: Pick<StorageClients, "reader">;
  /** Keeps what is fetched of jobs whose results may have to be defended. */
  readonly jobData: Pick<JobDataCache, "keeping">;
  readonly pool: Pick<Pool, "load" | "unload" | "has">;
  readonly blocks?: EngineBlocks | undefined;
  /** Needs `blocks`. */
  readonly sharing?: ProgramSharing | undefined;
  readonly log?: Logger | undefined;
  /** For each object; a large one has it for every 2 MiB. */
  readonly timeoutMs: number;
}

/** Largest inputs' index that is read. */
const MAX_INDEX_BYTES = 32 * 2 ** 20;

const BYTES_A_TIMEOUT = 2 * 2 ** 20;

const timeoutFor = (bytes: number, timeout: number): number =>
  Math.min(LONGEST_TIMER_MS, timeout * Math.max(1, Math.ceil(bytes / BYTES_A_TIMEOUT)));

/** The code of what is wrong with a job's material; reasons that are not named mean that it is not to be had. */
const CODES: Partial<Record<RefusalReason, WorkerErrorCode>> = {
  "program-invalid": "PROGRAM_MISMATCH",
  "content-wrong": "INPUTS_MISMATCH",
  "host-failure": "HOST_FAILURE",
};

/** A job's program or inputs are not to be had, or wrong; `refusal` says which. */
export class MaterialError extends WorkerError {
  readonly refusal: Refusal;

  constructor(refusal: Refusal, cause: unknown) {
    const code = CODES[refusal.reason] ?? "MATERIAL_UNAVAILABLE";
    const { message, hint, exitCode } = workerError(code, refusal.detail);
    const behind = describeError(cause);
    super({ code, message, hint: behind.code === "DISK_FULL" ? behind.hint : hint, exitCode, cause });
    this.refusal = refusal;
  }
}

/** Fetches programs and inputs of jobs, and checks them against what the chain says. */
export class JobLibrary {
  readonly #parts: JobLibraryParts;
  /** The holds on each program. Jobs, checks and disputes share the pool's one copy. */
  readonly #holds = new Map<string, Set<Disposable>>();
  readonly #recent = new RecentPrograms();
  /** The ids that this worker has computed, by the programs that are still in memory. */
  readonly #ids = new WeakMap<Uint8Array, ProgramId>();

  constructor(parts: JobLibraryParts) {
    this.#parts = parts;
  }

  /**
   * Fetches a job's manifest, program and inputs' index, and checks each but the program's id: digest, tasks root.
   *
   * @throws MaterialError, or the signal's reason.
   */
  async parts({ id, spec, hint }: MaterialJob, signal: AbortSignal): Promise<Parts> {
    const { blocks, sharing, storages, jobData, log, timeoutMs: timeout } = this.#parts;
    const { providers } = await attempt("manifest-unavailable", signal, async () => parseHint(hint));
    const plain = storages.reader(providers);
    const keeping = (from: Storage): Storage => (isProvable(spec) ? jobData.keeping(id, from) : from);
    const storage = keeping(plain);
    const lasting = { providers, timeout };
    const options = { ...lasting, signal };
    const manifest = await attempt("manifest-unavailable", signal, () =>
      fetchJobManifest(hint, spec.manifestDigest, storage, options),
    );
    const { size } = manifest.program;
    const tell = () =>
      log?.info(
        { job: id },
        `fetching the job's engine, which is not here yet: up to ${Math.ceil(size / 1e6)} MB; it is kept for other jobs`,
      );
    const { keepBlock } = blocks?.optionsFor(size, tell) ?? {};
    const large = {
      keepBlock,
      ...(keepBlock && sharing?.optionsFor(providers, keepBlock, signal)),
      timeout: timeoutFor(size, timeout),
    };
    const program = await attempt("program-unavailable", signal, () =>
      fetchProgram(manifest.program, keeping(this.#recent.sharing(manifest.program.cid, plain)), {
        ...options,
        ...large,
      }),
    );
    const reader = await attempt("inputs-unavailable", signal, async () => {
      const index = await storage.get(manifest.inputs.cid, { ...lasting, maxBytes: MAX_INDEX_BYTES });
      const get: typeof storage.get = (cid, given) =>
        storage.get(cid, { ...given, timeout: timeoutFor(given?.maxBytes ?? 0, timeout) });
      return openInputs(index, spec.tasksRoot, Object.assign(Object.create(storage), { get }), lasting);
    });
    return { program, reader };
  }

  /**
   * The same with the program loaded and its id checked.
   *
   * @throws MaterialError, or the signal's reason.
   */
  async material(job: MaterialJob, signal: AbortSignal): Promise<Material> {
    const { pool } = this.#parts;
    const parts = await this.parts(job, signal);
    const hold = this.hold(job.spec.programId);
    try {
      const programId = await attempt("program-invalid", signal, () => this.#load(job, parts.program, signal));
      if (programId !== job.spec.programId) {
        if (!this.#holds.has(programId)) pool.unload(programId);
        const detail = `the program in storage has the id ${programId}, the job names ${job.spec.programId}`;
        throw new MaterialError(refuse("program-invalid", detail), undefined);
      }
      let isDisposed = false;
      return {
        ...parts,
        programId,
        inputs: (batch, stop) => inputsOf(job, parts.reader, batch, stop),
        [Symbol.dispose]: () => {
          if (!isDisposed) this.#recent.linger(parts.program, hold);
          isDisposed = true;
        },
      };
    } catch (error) {
      hold[Symbol.dispose]();
      throw error;
    }
  }

  async #load(job: MaterialJob, program: Uint8Array, signal: AbortSignal): Promise<ProgramId> {
    const { log, pool, timeoutMs } = this.#parts;
    const known = this.#ids.get(program);
    if (known !== undefined && pool.has(known)) return known;
    const onLongPin = (words: string) => log?.info({ job: job.id }, words);
    const { programId } = await pool.load(program, { signal, timeoutMs, onLongPin });
    this.#ids.set(program, programId);
    return programId;
  }

  /** Keeps a program from being unloaded. Take the hold before loading it; disposing of the last hold unloads it. */
  hold(program: string): Disposable {
    const holds = this.#holds.get(program) ?? new Set();
    const hold: Disposable = {
      [Symbol.dispose]: () => {
        if (!holds.delete(hold) || holds.size > 0) return;
        this.#holds.delete(program);
        this.#parts.pool.unload(program as ProgramId);
      },
    };
    this.#holds.set(program, holds.add(hold));
    return hold;
  }
}

/** Disposes of material that may still be loading. */
export function release(material: Promise<Material>): void {
  material.then(
    (loaded) => loaded[Symbol.dispose](),
    () => undefined,
  );
}

async function inputsOf(
  { spec }: MaterialJob,
  reader: InputsReader,
  batch: bigint,
  signal: AbortSignal,
): Promise<readonly Uint8Array[]> {
  const { firstTask, count } = batchRange(spec, batch);
  const first = Number(firstTask);
  const tasks = await attempt("inputs-unavailable", signal, () => reader.tasks(first, first + count, { signal }));
  return tasks.map(({ region }) => region);
}

/** Runs a step; what it throws becomes a MaterialError with the reason, unless the signal fired. */
async function attempt<T>(reason: RefusalReason, signal: AbortSignal, step: () => Promise<T>): Promise<T> {
  try {
    return await step();
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof VmError && error.code.startsWith("host-")) {
      throw new MaterialError(refuse("host-failure", error.message), error);
    }
    const wrong =
      error instanceof StorageError && (error.code === "STORAGE_WRONG_ROOT" || error.code === "STORAGE_CORRUPT");
    const detail = error instanceof Error ? error.message : String(error);
    throw new MaterialError(refuse(wrong ? "content-wrong" : reason, detail), error);
  }
}

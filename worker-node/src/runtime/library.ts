import { type Address, batchRange, type Client, describeError, isPrivate, type JobSpec, sameAddress } from "@conun/sdk";
import type { Executable } from "@conun/sdk/internal";
import { LONGEST_TIMER_MS } from "@conun/sdk/internal";
import { PrivateJob } from "@conun/sdk/private";
import { isProvable } from "@conun/sdk/protocol";
import { decodeContainerProgram, isContainerProgram, type Runtime } from "@conun/sdk/runtimes";
import {
  fetchJobManifest,
  fetchProgram,
  type InputsReader,
  type JobManifest,
  openInputs,
  parseManifestUri,
  type Storage,
  StorageError,
} from "@conun/sdk/storage";
import { VmError } from "@conun/vm/internal";
import type { Logger } from "pino";
import { WorkerError, type WorkerErrorCode, workerError } from "../errors.ts";
import type { EngineBlocks } from "../store/engine-blocks.ts";
import type { JobDataCache } from "../store/job-data-cache.ts";
import { type Refusal, type RefusalReason, refuse } from "../strategy/refusal.ts";
import type { JobView } from "../strategy/view.ts";
import { decryptedJob, type OpenedJob, publicJob } from "./opened-job.ts";
import { PoolRuntime, type ProgramPool, type WorkerLoadOptions } from "./pool-runtime.ts";
import { RecentPrograms } from "./recent-programs.ts";
import type { StorageClients } from "./storage.ts";
import type { ProgramSharing } from "./storage-sharing.ts";

/** Program and inputs of a job as storage has them, checked but for the program's id. */
export interface Parts {
  readonly manifest: JobManifest;
  readonly providers: readonly string[];
  /** As its author wrote it. */
  readonly program: Uint8Array;
  readonly reader: InputsReader;
  /** The keys, if program and inputs are encrypted. */
  readonly privateJob: PrivateJob | undefined;
}

/** Program and inputs of a job, checked against what the chain says. */
export interface Material extends Parts, Pick<OpenedJob, "isPrivate" | "sealResult">, Disposable {
  /** The program. It stays loaded until the material is disposed of, a large one a little longer. */
  readonly executable: Executable;
  /** Input regions of a batch, proven to belong to the tasks root. Throws MaterialError. */
  inputs(batch: bigint, signal: AbortSignal): Promise<readonly Uint8Array[]>;
}

export type MaterialJob = Pick<JobView, "id" | "spec" | "hint">;

interface MaterialOptions extends Pick<WorkerLoadOptions, "onImageMissing"> {
  /** Who would claim the job; its manifest may exclude that owner. */
  readonly owner?: Address | undefined;
}

interface ProgramSource extends Pick<WorkerLoadOptions, "onImageMissing" | "requester" | "storesFiles"> {
  /** Its id, for the log. */
  readonly job: string;
  readonly providers: readonly string[];
}

/** A runtime as the worker uses it. */
export interface WorkerRuntime extends Runtime {
  /** Why this worker does not run a job of this runtime. It is asked before anything else is downloaded. */
  refusalOf?(spec: JobSpec, program: Uint8Array): Promise<Refusal | undefined>;
}

export interface JobLibraryParts {
  /** Signs as the operator, whose key opens private jobs. Without it they are declined. */
  readonly client?: Client | undefined;
  readonly storages: Pick<StorageClients, "reader">;
  /** Keeps what is fetched of jobs whose results may have to be defended. */
  readonly jobData: Pick<JobDataCache, "keeping">;
  /** Runs the programs that none of `runtimes` accepts. */
  readonly pool: ProgramPool;
  readonly runtimes?: readonly WorkerRuntime[] | undefined;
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
  readonly #wasm: PoolRuntime;
  readonly #recent = new RecentPrograms();

  constructor(parts: JobLibraryParts) {
    this.#parts = parts;
    this.#wasm = new PoolRuntime(parts.pool, parts.timeoutMs);
  }

  /**
   * Fetches a job's manifest, program and inputs' index, and checks each but the program's id: digest, tasks root.
   *
   * @throws MaterialError, or the signal's reason.
   */
  async parts({ id, spec, hint }: MaterialJob, signal: AbortSignal): Promise<Parts> {
    const { storages, jobData, timeoutMs: timeout } = this.#parts;
    const { providers } = await attempt("manifest-unavailable", signal, async () => parseManifestUri(hint));
    const keeping = (from: Storage): Storage => (isProvable(spec) ? jobData.keeping(id, from) : from);
    const storage = keeping(storages.reader(providers));
    const lasting = { providers, timeout };
    const options = { ...lasting, signal };
    const manifest = await attempt("manifest-unavailable", signal, () =>
      fetchJobManifest(hint, spec, storage, options),
    );
    const privateJob = isPrivate(spec) ? await this.#openEnvelope(spec, manifest) : undefined;
    const program = await this.fetchProgram(manifest.program, { job: id, providers }, signal, keeping);
    const reader = await attempt("inputs-unavailable", signal, async () => {
      const index = await storage.get(manifest.inputs.cid, { ...lasting, maxBytes: MAX_INDEX_BYTES });
      const get: typeof storage.get = (cid, given) =>
        storage.get(cid, { ...given, timeout: timeoutFor(given?.maxBytes ?? 0, timeout) });
      return openInputs(index, spec.tasksRoot, Object.assign(Object.create(storage), { get }), lasting);
    });
    return { manifest, providers, program, reader, privateJob };
  }

  /** A large program comes from this worker's earlier jobs and from other workers too. @throws MaterialError */
  fetchProgram(
    stored: JobManifest["program"],
    { job, providers }: ProgramSource,
    signal: AbortSignal,
    keeping = (from: Storage): Storage => from,
  ): Promise<Uint8Array> {
    const { blocks, sharing, storages, log, timeoutMs } = this.#parts;
    const { cid, size } = stored;
    const tell = () =>
      log?.info(
        { job },
        `fetching the job's engine, which is not here yet: up to ${Math.ceil(size / 1e6)} MB; it is kept for other jobs`,
      );
    const { keepBlock } = blocks?.optionsFor(size, tell) ?? {};
    const shared = keepBlock && sharing?.optionsFor(providers, keepBlock, signal);
    const options = { providers, signal, keepBlock, ...shared, timeout: timeoutFor(size, timeoutMs) };
    const storage = keeping(this.#recent.sharing(cid, storages.reader(providers)));
    return attempt("program-unavailable", signal, () => fetchProgram(stored, storage, options));
  }

  /** @throws MaterialError */
  loadSandboxed(program: Uint8Array, source: ProgramSource, signal: AbortSignal): Promise<Executable> {
    return attempt("program-invalid", signal, () => this.load(this.#wasm, program, source, signal));
  }

  async #openEnvelope(spec: JobSpec, manifest: JobManifest): Promise<PrivateJob> {
    const { client } = this.#parts;
    if (client === undefined) throw new MaterialError(refuse("not-a-reader", "this process has no key"), undefined);
    return PrivateJob.open(client, spec, manifest).catch((error: unknown) => {
      const { code, message } = describeError(error);
      throw new MaterialError(
        refuse(code === "ENVELOPE_INVALID" ? "envelope-invalid" : "not-a-reader", message),
        error,
      );
    });
  }

  /**
   * The same with the program loaded and its id checked.
   *
   * @throws MaterialError, or the signal's reason.
   */
  async material(
    job: MaterialJob,
    signal: AbortSignal,
    { owner, onImageMissing }: MaterialOptions = {},
  ): Promise<Material> {
    const parts = await this.parts(job, signal);
    if (parts.manifest.exclude?.some((one) => sameAddress(one as Address, owner))) {
      throw new MaterialError(refuse("excluded", `owner ${owner}`), undefined);
    }
    const opened = await this.#open(job, parts, signal);
    const { program } = opened;
    const loading = attempt("program-invalid", signal, () => this.#load(job, program, parts, signal, onImageMissing));
    const executable = await (opened.isPrivate ? loading.catch(withoutProgramDetails) : loading);
    if (!opened.checkId(executable.id)) {
      executable[Symbol.dispose]();
      const detail = `the program in storage has the id ${executable.id}, the job names ${job.spec.programId}`;
      throw opened.isPrivate
        ? invalidPrivateProgram()
        : new MaterialError(refuse("program-invalid", detail), undefined);
    }
    let isDisposed = false;
    return {
      ...{ ...parts, program, executable, isPrivate: opened.isPrivate },
      inputs: (batch, stop) => inputsOf(job, parts.reader, opened, batch, stop),
      sealResult: (index, outcome) => opened.sealResult(index, outcome),
      [Symbol.dispose]: () => {
        if (!isDisposed) this.#recent.linger(program, executable);
        isDisposed = true;
      },
    };
  }

  async #open({ spec }: MaterialJob, { program, privateJob }: Parts, signal: AbortSignal): Promise<OpenedJob> {
    if (privateJob === undefined) return publicJob(spec, program);
    return attempt("content-wrong", signal, () => decryptedJob(privateJob, program));
  }

  async #load(
    job: MaterialJob,
    program: Uint8Array,
    { manifest, providers }: Parts,
    signal: AbortSignal,
    onImageMissing: MaterialOptions["onImageMissing"],
  ): Promise<Executable> {
    const runtime: WorkerRuntime = this.#parts.runtimes?.find((one) => one.accepts(program)) ?? this.#wasm;
    const refusal = await runtime.refusalOf?.(job.spec, program);
    if (refusal !== undefined) throw new MaterialError(refusal, undefined);
    using _hold = this.hold(job.spec.programId);
    const { storesFiles } = manifest.outputs;
    const source = { job: job.id, requester: job.spec.requester, providers, storesFiles, onImageMissing };
    return await this.load(runtime, program, source, signal);
  }

  /** Loads a program that its runtime has accepted. An image comes from other workers too. */
  async load(
    runtime: Pick<Runtime, "load">,
    program: Uint8Array,
    { job, ...source }: ProgramSource,
    signal: AbortSignal,
  ): Promise<Executable> {
    const { log, sharing, storages } = this.#parts;
    const { providers } = source;
    const onLongPin = (words: string) => log?.info({ job }, words);
    const onImage: WorkerLoadOptions["onImage"] = (stage, bytes) => {
      const message = stage === "loading" ? "downloading and loading the container image" : "container image is loaded";
      log?.info({ job, size: `${Math.ceil(bytes / 2 ** 20)} MiB` }, message);
    };
    const options: WorkerLoadOptions = { ...source, storage: storages.reader(providers), signal, onLongPin, onImage };
    const load = (getImageBlock?: WorkerLoadOptions["getImageBlock"]): Promise<Executable> =>
      runtime.load(program, { ...options, getImageBlock });
    if (sharing === undefined || !isContainerProgram(program)) return await load();
    const layers = decodeContainerProgram(program).layers.map(({ stored }) => stored);
    return await sharing.loadImage(layers, providers, signal, load);
  }

  /** Keeps a WebAssembly program from being unloaded: see {@link PoolRuntime.hold}. */
  hold(program: string): Disposable {
    return this.#wasm.hold(program);
  }
}

const invalidPrivateProgram = (): MaterialError =>
  new MaterialError(refuse("program-invalid", "the job is private, so the reason is not logged"), undefined);

/** The reason for refusing a program quotes it, and logs and alerts may leave this machine. */
function withoutProgramDetails(error: unknown): never {
  throw error instanceof MaterialError && error.refusal.reason === "program-invalid" ? invalidPrivateProgram() : error;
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
  opened: OpenedJob,
  batch: bigint,
  signal: AbortSignal,
): Promise<readonly Uint8Array[]> {
  const { firstTask, count } = batchRange(spec, batch);
  const first = Number(firstTask);
  const tasks = await attempt("inputs-unavailable", signal, () => reader.tasks(first, first + count, { signal }));
  const open = () => Promise.all(tasks.map(({ region }, i) => opened.openInput(firstTask + BigInt(i), region)));
  return attempt("content-wrong", signal, open);
}

/** Runs a step; what it throws becomes a MaterialError with the reason, unless the signal fired. */
async function attempt<T>(reason: RefusalReason, signal: AbortSignal, step: () => Promise<T>): Promise<T> {
  try {
    return await step();
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof MaterialError) throw error;
    if (error instanceof VmError && error.code.startsWith("host-")) {
      throw new MaterialError(refuse("host-failure", error.message), error);
    }
    const wrong =
      error instanceof StorageError && (error.code === "STORAGE_WRONG_ROOT" || error.code === "STORAGE_CORRUPT");
    const missing = reason === "program-invalid" && error instanceof StorageError ? "program-unavailable" : reason;
    const detail = error instanceof Error ? error.message : String(error);
    throw new MaterialError(refuse(wrong ? "content-wrong" : missing, detail), error);
  }
}

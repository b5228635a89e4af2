import type { Client } from "../../client/client.ts";
import type { PostedJob } from "../../client/events/jobs.ts";
import type { DisputeSource } from "../../dispute/source.ts";
import { cachedSource, storageSource } from "../../dispute/source.ts";
import { failure } from "../../errors/failure.ts";
import type { PrivateJob } from "../../private/private-job.ts";
import { isPrivate } from "../../private/spec.ts";
import { sameAddress } from "../../protocol/primitives.ts";
import { MAX_CONTAINER_PROGRAM_BYTES } from "../../runtimes/container-program.ts";
import { describeProgram, WASM_TRAITS } from "../../runtimes/describe.ts";
import type { Guarantee } from "../../runtimes/guarantee.ts";
import { guaranteeOf, mayRestOnPool } from "../../runtimes/guarantee.ts";
import type { ProgramTraits } from "../../runtimes/runtime.ts";
import type { JobManifest } from "../../storage/codec/manifest.ts";
import { parseManifestUri } from "../../storage/manifest-uri.ts";
import type { InputsReader } from "../../storage/read/inputs.ts";
import { openInputs } from "../../storage/read/inputs.ts";
import { fetchJobManifest } from "../../storage/read/objects.ts";
import type { AbortOptions } from "../../storage/storage.ts";
import type { Storages } from "../../storage/storages.ts";

/** What storage holds of a job: its manifest, program and inputs. Those of a private job are decrypted for its requester. */
export class JobData {
  readonly #client: Client;
  readonly #storages: Storages | undefined;
  readonly #job: Omit<PostedJob, "log">;
  readonly #run: NonNullable<DisputeSource["run"]>;
  #traits: ProgramTraits | undefined;
  #opened: PrivateJob | undefined;
  /** Program and inputs, which can be large: kept for the next question, unless memory is short. */
  #material: WeakRef<DisputeSource> | undefined;

  /** @param run Runs a task on this machine. */
  constructor(
    client: Client,
    storages: Storages | undefined,
    job: Omit<PostedJob, "log">,
    run: NonNullable<DisputeSource["run"]>,
  ) {
    this.#client = client;
    this.#storages = storages;
    this.#job = job;
    this.#run = run;
  }

  async manifest(options: AbortOptions = {}): Promise<JobManifest> {
    const { storage, providers } = this.storages();
    const { signal } = options;
    const manifest = await fetchJobManifest(this.#job.hint, this.#job.spec, storage, { providers, signal });
    if (!isPrivate(this.#job.spec) || !this.isRequester) return manifest;
    const { mediaType, ...labels } = (await this.keys(signal)).labels;
    return { ...manifest, ...labels, outputs: { ...manifest.outputs, mediaType } };
  }

  async guarantee(options: AbortOptions = {}): Promise<Guarantee> {
    const { spec } = this.#job;
    // This needs no key, so anyone can ask.
    if (mayRestOnPool(spec) && isPrivate(spec)) return guaranteeOf(spec, { ...WASM_TRAITS, isPrivate: true });
    return guaranteeOf(spec, await this.traits(options));
  }

  async traits(options: AbortOptions = {}): Promise<ProgramTraits> {
    if (!mayRestOnPool(this.#job.spec)) return WASM_TRAITS;
    if (this.#traits !== undefined) return this.#traits;
    const size = isPrivate(this.#job.spec)
      ? (await this.keys(options.signal)).programSize
      : (await this.manifest(options)).program.size;
    // A script's engine is large, and need not be downloaded for this.
    this.#traits =
      size > MAX_CONTAINER_PROGRAM_BYTES ? WASM_TRAITS : describeProgram(await this.program(options)).traits;
    return this.#traits;
  }

  async program(options: AbortOptions = {}): Promise<Uint8Array> {
    return (await this.source().job(this.#job.jobId, options)).program;
  }

  async inputs(options: AbortOptions = {}): Promise<InputsReader> {
    const { storage, providers } = this.inputStorages();
    const { inputs } = await this.manifest(options);
    const opened = isPrivate(this.#job.spec) ? await this.keys(options.signal) : undefined;
    const reader = await openInputs(inputs.cid, this.#job.spec.tasksRoot, storage, { providers });
    if (opened === undefined) return reader;
    return { taskCount: reader.taskCount, tasksRoot: reader.tasksRoot, ...opened.decryptInputs(reader) };
  }

  /** The keys of a private job. Throws `JOB_PRIVATE` unless the client's account is its requester. */
  async keys(signal?: AbortSignal): Promise<PrivateJob> {
    this.#opened ??= await (await import("../../private/index.ts")).openOwnJob(
      this.#client,
      this.storages(),
      this.#job,
      signal,
    );
    return this.#opened;
  }

  storages(): Storages {
    if (this.#storages === undefined)
      throw failure("STORAGE_MISSING", "Results are fetched from storage, and none is named.");
    return this.#storages;
  }

  /** The storages, with the places that the job's hint names. */
  inputStorages(): Storages {
    const { storage, providers } = this.storages();
    return { storage, providers: [...new Set([...parseManifestUri(this.#job.hint).providers, ...providers])] };
  }

  get isRequester(): boolean {
    return sameAddress(this.#client.address, this.#job.spec.requester);
  }

  source(): DisputeSource {
    const source: DisputeSource = this.#material?.deref() ?? {
      ...this.#storedSource(),
      run: this.#run,
    };
    this.#material = new WeakRef(source);
    return source;
  }

  #storedSource(): DisputeSource {
    const stored = storageSource(this.#client, this.storages());
    if (!isPrivate(this.#job.spec)) return stored;
    return cachedSource(async (jobId) => {
      const opened = await this.keys();
      const { program, inputs } = await stored.job(jobId);
      const plain = await opened.decryptProgram(program);
      return { spec: opened.plainSpec, program: plain, inputs: opened.decryptInputs(inputs) };
    });
  }
}

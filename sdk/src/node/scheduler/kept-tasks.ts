import { parseInputRegion, type TaskInput } from "@conun/vm";
import type { Client } from "../../client/client.ts";
import { failure } from "../../errors/failure.ts";
import { decryptBlob, wholeOf } from "../../private/blobs.ts";
import type { JobSummary } from "../../scheduler/job-list.ts";
import type { Resources } from "../../scheduler/messages.ts";
import { type Decoded, Payloads, storageUrlOf } from "../../scheduler/payloads.ts";
import { splitInput } from "../../scheduler/task-input.ts";
import { readKeptTasks, readRetryPage, readTaskReport } from "../../scheduler/task-list.ts";
import { httpStorage } from "../../storage/http/http-storage.ts";
import { fetchProgram } from "../../storage/read/objects.ts";
import type { Storage } from "../../storage/storage.ts";

type Job = Pick<JobSummary, "user" | "name" | "tasks" | "isPrivate">;

interface Opened {
  readonly payloads: Payloads;
  readonly description: Uint8Array;
}

/** What a retry or a replay needs of a scheduler's job: its program, and the tasks whose inputs the server keeps. */
export class KeptTasks {
  readonly #client: Client;
  readonly #validator: string;
  readonly #job: Job;
  readonly #signal: AbortSignal;
  readonly #storage: Storage;
  #opened: Promise<Opened> | undefined;

  constructor(client: Client, validator: string, job: Job, signal: AbortSignal) {
    this.#client = client;
    this.#validator = validator;
    this.#job = job;
    this.#signal = signal;
    this.#storage = httpStorage({ url: storageUrlOf(validator) });
  }

  /** The bytes are the program. @throws ConunError `JOB_PRIVATE`; StorageError. */
  async description(): Promise<Decoded<"job">> {
    const { payloads, description } = await this.#open();
    const decoded = await payloads.decode("job", description, this.#signal);
    const { sandbox } = decoded.head;
    if (sandbox === undefined) return decoded;
    const stored = await fetchProgram(sandbox.program, this.#storage, { signal: this.#signal });
    return { ...decoded, bytes: await wholeOf(decryptBlob(sandbox.secret, [stored])) };
  }

  /** By index. */
  async resources(): Promise<Map<number, Resources>> {
    const all = new Map<number, Resources>();
    for await (const { index, resources } of readKeptTasks(this.#validator, this.#job, this.#signal))
      all.set(index, resources);
    return all;
  }

  /** The inputs of some tasks in the order of their indexes, each with its seed. */
  async *inputs(wanted: ReadonlySet<number>): AsyncGenerator<TaskInput> {
    let found = 0;
    for await (const { index, input } of readKeptTasks(this.#validator, this.#job, this.#signal)) {
      if (!wanted.has(index)) continue;
      found++;
      yield parseInputRegion(await this.#regionOf(input));
    }
    if (found < wanted.size) throw failure("JOB_UNKNOWN", "The server has just deleted the inputs of these tasks.");
  }

  /** @throws ConunError `JOB_UNKNOWN` if the server has deleted its input. */
  async task(index: number): Promise<{ readonly region: Uint8Array; readonly resources: Resources }> {
    const { kept } = await readTaskReport(this.#validator, this.#job, index, this.#signal);
    if (kept !== undefined) return { region: await this.#regionOf(kept.input), resources: kept.resources };
    const hint = "The server deletes inputs together with the job's results.";
    throw failure("JOB_UNKNOWN", `The server no longer keeps the input of task ${index}.`, { hint });
  }

  async #regionOf(input: string): Promise<Uint8Array> {
    const { payloads } = await this.#open();
    const payload = await payloads.decode("input", Buffer.from(input, "base64"), this.#signal);
    const { description, region } = await splitInput(payload);
    if (description === undefined) return region;
    throw failure("ARGUMENT_INVALID", "The steps of a workflow cannot be retried or replayed with this command.", {
      hint: "Run the workflow again; it repeats only the missing steps.",
    });
  }

  #open(): Promise<Opened> {
    this.#opened ??= this.#readDescription();
    return this.#opened;
  }

  async #readDescription(): Promise<Opened> {
    const page = await readRetryPage(this.#validator, this.#job, this.#job.tasks, this.#signal);
    const plain = { payloads: new Payloads(this.#storage), description: Buffer.from(page.description, "base64") };
    if (!this.#job.isPrivate) return plain;
    const { bytes } = await plain.payloads.decode("envelope", plain.description, this.#signal);
    const { cipher, description } = await (await import("../../private/scheduled.ts")).openJobEnvelope(
      this.#client,
      bytes,
    );
    return { payloads: new Payloads(this.#storage, cipher), description };
  }
}

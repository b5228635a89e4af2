import { WASM_PAGE_BYTES } from "@conun/vm/internal";
import { recordAccount } from "../../access/account-set-up.ts";
import type { Client } from "../../client/client.ts";
import { signing } from "../../client/write.ts";
import { type DecodedResult, decodeResult } from "../../scheduler/decode-result.ts";
import type { TaskResult } from "../../scheduler/messages.ts";
import { keptUntil, type PayloadHead, Payloads, storageUrlOf } from "../../scheduler/payloads.ts";
import { type InputParts, joinInput } from "../../scheduler/task-input.ts";
import { httpStorage } from "../../storage/http/http-storage.ts";
import { publishProgram } from "../../storage/publish/objects.ts";
import type { Storage } from "../../storage/storage.ts";
import { JobUploads } from "./job-uploads.ts";
import { termsOf, type Work } from "./task-terms.ts";

interface JobCodecParts {
  readonly client: Client;
  readonly validator: string;
  readonly name: string;
  readonly isPrivate: boolean;
  readonly signal: AbortSignal;
}

type Sandbox = NonNullable<PayloadHead<"job">["sandbox"]>;

const NOTHING = new Uint8Array(0);

/** It takes long to load, and most jobs do not need it. */
const encryption = () => import("../../private/scheduled.ts");

/** Encodes the descriptions and inputs of a user's job, and decodes its results. For a private job, it encrypts too. */
export class JobCodec {
  readonly storage: Storage;
  readonly uploads: JobUploads;
  readonly #parts: JobCodecParts;
  readonly #programs = new WeakMap<Uint8Array, Pick<Sandbox, "program" | "secret">>();
  #payloads: Payloads | undefined;

  constructor(parts: JobCodecParts) {
    this.#parts = parts;
    this.storage = httpStorage({ url: storageUrlOf(parts.validator) });
    this.uploads = new JobUploads(this.storage, parts);
  }

  /** The description of the job itself. @throws ConunError `POOL_UNFIT` if no machine could read it; StorageError. */
  async describeJob(work: Work): Promise<Uint8Array> {
    const { client, name, isPrivate, signal } = this.#parts;
    await recordAccount(client, signal);
    if (!isPrivate) return this.describe(work);
    const content = { job: name, description: await this.describe(work), readers: work.readers };
    const envelope = await (await encryption()).createJobEnvelope(client, content, signal);
    return new Payloads(this.storage).encode({ type: "envelope" }, envelope, signal);
  }

  /** Stores a program, and describes it with its limits. @throws StorageError */
  async describe(work: Work): Promise<Uint8Array> {
    const { client, signal } = this.#parts;
    const { bytes, traits } = work.program;
    const { memoryBytes, outputBytes, storesFiles, steps, isLong } = termsOf(work);
    const { secret } = this.uploads;
    const requester = signing(client).address;
    const head = { type: "job", requester, secret, outputBytes, storesFiles, continues: work.continues } as const;
    const payloads = await this.#open();
    if (!traits.isDeterministic) {
      const program = await this.uploads.storeImage(work.program, signal);
      return payloads.encode(head, program, signal);
    }
    const sandbox = { ...(await this.#store(bytes)), pages: memoryBytes / WASM_PAGE_BYTES, steps, isLong };
    return payloads.encode({ ...head, sandbox }, NOTHING, signal);
  }

  /** @throws StorageError */
  async encodeInput(index: number, parts: InputParts): Promise<Uint8Array> {
    const { head, bytes } = joinInput(parts);
    return (await this.#open()).encode(head, bytes, this.#parts.signal, index);
  }

  /** As {@link decodeResult}. */
  async decodeResult(number: number, result: TaskResult, encoded: Uint8Array): Promise<DecodedResult> {
    const { validator, signal } = this.#parts;
    const source = { storage: this.storage, providers: [storageUrlOf(validator)] };
    return decodeResult(number, result, encoded, { payloads: await this.#open(), source, signal });
  }

  async #open(): Promise<Payloads> {
    const { client, name, isPrivate } = this.#parts;
    this.#payloads ??= new Payloads(
      this.storage,
      isPrivate ? await (await encryption()).cipherOfOwnJob(client, name) : undefined,
    );
    return this.#payloads;
  }

  async #store(bytes: Uint8Array): Promise<Pick<Sandbox, "program" | "secret">> {
    const { client, signal } = this.#parts;
    const known = this.#programs.get(bytes);
    if (known !== undefined) return known;
    const own =
      (await this.uploads.encryptProgram(bytes)) ?? (await (await encryption()).encryptOwnProgram(client, bytes));
    const { cid, size } = await publishProgram(own.encrypted, this.storage, { until: keptUntil(), signal });
    const stored = { program: { cid, size }, secret: { key: own.key, size: bytes.length } };
    this.#programs.set(bytes, stored);
    return stored;
  }
}

// Moves copies of checkpoints between a worker and a job's first storage service: docs/reference/storage.md, "Checkpoints of containers".
import { createHash, randomBytes } from "node:crypto";
import { createWriteStream } from "node:fs";
import { open } from "node:fs/promises";
import { pipeline } from "node:stream/promises";
import { type Hex, toHex } from "@conun/vm";
import { toBytes } from "@conun/vm/internal";
import type { Signer } from "ethers";
import * as z from "zod/mini";
import {
  CHECKPOINT_LIMITS,
  type CheckpointRecord,
  checkpointFreeMessage,
  checkpointMessage,
  checkpointPartsMessage,
  checkpointRecordSchema,
} from "../../checkpoints/protocol.ts";
import { logServicesOf } from "../../logs/http.ts";
import { decryptBlob, encryptBlob, encryptedBlobSize } from "../../private/blobs.ts";
import { deriveKey } from "../../private/cipher.ts";
import type { CheckpointRequest, LocalCheckpoint } from "../../runtimes/checkpoint-store.ts";
import { storageError } from "../../storage/errors.ts";
import { type HttpRequest, readBytes, send } from "../../storage/http/requests.ts";
import { SIGNATURE_HEADER } from "../../storage/outputs/push.ts";
import { within } from "../../storage/signals.ts";
import { noteStreamed } from "../garbage.ts";

const { partBytes } = CHECKPOINT_LIMITS;
const TIMEOUT_MS = { list: 10_000, other: 300_000 } as const;
const listSchema = z.object({ copies: z.array(checkpointRecordSchema) });

type Request = Omit<HttpRequest, "signal"> & { readonly signal: AbortSignal | undefined };

/** A job of the market, or one of a lab's scheduler, of which the chain says nothing. */
type CheckpointJob =
  | { readonly id: string; readonly hint: string; readonly postedBlock: number }
  | { readonly id: string; readonly url: string; readonly requester: string };

const keyOf = async (secret: string, id: string): Promise<Hex> =>
  toHex(await deriveKey(toBytes(secret as Hex), `checkpoint/${id}`));

/** All methods throw StorageError. */
export class CheckpointService {
  readonly #job: CheckpointJob;
  readonly #operator: Signer;

  constructor(job: CheckpointJob, operator: Signer) {
    this.#job = job;
    this.#operator = operator;
  }

  /** The copies with this name, of any job, the newest first. Their signatures are not verified. */
  async list(name: string, signal: AbortSignal | undefined): Promise<CheckpointRecord[]> {
    const answer = await this.#ask({ path: `checkpoints/${name}`, signal }, TIMEOUT_MS.list);
    const { copies } = listSchema.parse(JSON.parse(Buffer.from(answer).toString()));
    return copies.filter((copy) => copy.name === name).sort((a, b) => b.progress - a.progress);
  }

  async upload(task: number, { name, secret, path, progress }: LocalCheckpoint, signal: AbortSignal): Promise<void> {
    const { id: job } = this.#job;
    await using file = await open(path);
    const { size } = await file.stat();
    const id = randomBytes(16).toString("hex");
    const storedSize = secret === undefined ? size : encryptedBlobSize(size);
    const headers = await this.#signed(checkpointPartsMessage(job, id));
    const plain = file.createReadStream({ highWaterMark: partBytes, autoClose: false });
    const hash = createHash("sha256");
    let at = 0;
    for await (const body of secret === undefined
      ? plain
      : encryptBlob({ key: await keyOf(secret, id), size }, plain)) {
      const query = `${this.#posting}&at=${at}&size=${storedSize}`;
      await this.#ask({ method: "PUT", path: `copies/${id}?${query}`, headers, body, signal });
      hash.update(body);
      noteStreamed(body.length);
      at += body.length;
    }
    const record = { id, name, job, task, progress, size, storedSize, sha256: hash.digest("hex") };
    const body = JSON.stringify({ ...record, signature: await this.#operator.signMessage(checkpointMessage(record)) });
    await this.#ask({ method: "POST", path: `checkpoints/${name}?${this.#posting}`, body, signal });
  }

  /** @throws StorageError `STORAGE_CORRUPT` if the bytes are not those that the record describes. */
  async download(record: CheckpointRecord, { secret, path, signal }: CheckpointRequest): Promise<void> {
    const stored = this.#partsOf(record, signal);
    const key = secret === undefined ? undefined : await keyOf(secret, record.id);
    await pipeline(
      key === undefined ? stored : decryptBlob({ key, size: record.size }, stored),
      createWriteStream(path),
    );
  }

  async free(name: string, signal: AbortSignal): Promise<void> {
    const headers = await this.#signed(checkpointFreeMessage(this.#job.id, name));
    await this.#ask({ method: "DELETE", path: `checkpoints/${name}?${this.#posting}`, headers, signal });
  }

  async *#partsOf(record: CheckpointRecord, signal: AbortSignal | undefined): AsyncGenerator<Uint8Array> {
    const hash = createHash("sha256");
    for (let at = 0; at < record.storedSize; at += partBytes) {
      const part = await this.#ask({ path: `copies/${record.id}?at=${at}`, signal });
      hash.update(part);
      noteStreamed(part.length);
      yield part;
    }
    if (hash.digest("hex") !== record.sha256) throw storageError("STORAGE_CORRUPT", "A checkpoint's copy is damaged.");
  }

  get #posting(): string {
    return "url" in this.#job ? `requester=${this.#job.requester}` : `block=${this.#job.postedBlock}`;
  }

  async #signed(message: string): Promise<Record<string, string>> {
    return { [SIGNATURE_HEADER]: await this.#operator.signMessage(message) };
  }

  #ask({ path, ...request }: Request, timeout: number = TIMEOUT_MS.other): Promise<Uint8Array> {
    const [url = ""] = "url" in this.#job ? [this.#job.url] : logServicesOf(this.#job);
    return within(url, timeout, request.signal, async (signal) =>
      readBytes(await send({ url }, { ...request, path: `v0/tasks/${this.#job.id}/${path}`, signal }), partBytes),
    );
  }
}

// What clients and machines put into the payloads of the scheduler's messages. The scheduler itself reads none of it.
import { type Hex, toHex } from "@conun/vm";
import { z } from "zod";
import { failure } from "../errors/failure.ts";
import { transferLimit } from "../outages/limit.ts";
import { throughOutage } from "../outages/retry.ts";
import { decryptBlob, encryptBlob, encryptedBlobSize, wholeOf } from "../private/blobs.ts";
import type { TaskCipher } from "../private/tasks.ts";
import { decodeMessage, encodeMessage } from "../protocol/framing.ts";
import { LEAF_BYTES } from "../storage/cid.ts";
import type { Storage, Stored } from "../storage/storage.ts";
import { SCHEDULER_LIMITS } from "./messages.ts";

/** Storage keeps large payloads and the files of tasks for this long. */
export const KEPT_SECONDS = 30 * 86_400;
const MAX_BYTES = 2 ** 31 - 1;
const TRANSFER_MS = 3_600_000;

/** The input files of a task travel in its payload if they are within these limits together. */
export const ENCLOSED = { files: 64, bytes: 48 * 1024 } as const;

const size = z.int().min(0).max(MAX_BYTES);

const count = z.int().nonnegative();
const hex = (digits: number) => z.templateLiteral(["0x", z.string().regex(new RegExp(`^[\\da-fA-F]{${digits}}$`))]);

const HEADS = {
  /** The bytes are a container's program. */
  job: z.object({
    type: z.literal("job"),
    /** The account that can free the tasks' files. */
    requester: hex(40),
    /** The keys of output files follow from it. Those of a private job follow from its image's key instead. */
    secret: hex(64).optional(),
    outputBytes: size,
    storesFiles: z.boolean(),
    /** Of a retry: the earlier jobs whose checkpoints its tasks go on from. */
    continues: z.array(z.string()).readonly().optional(),
    /** Set for WebAssembly, whose program is in storage, encrypted with its `secret`. */
    sandbox: z
      .object({
        program: z.object({ cid: z.string(), size }),
        secret: z.object({ key: hex(64), size }),
        pages: count,
        steps: count.optional(),
        /** Whether its tasks save checkpoints from their start. */
        isLong: z.boolean().optional(),
      })
      .optional(),
  }),
  /** The description of a private job. The bytes are an age file: see private/scheduled.ts. */
  envelope: z.object({ type: z.literal("envelope") }),
  /** The bytes end with the task's input region: see task-input.ts. */
  input: z.object({
    type: z.literal("input"),
    descriptionBytes: size.optional(),
    fileBytes: z.array(size).max(ENCLOSED.files).optional(),
  }),
  /** The bytes are the task's output. */
  result: z.object({
    type: z.literal("result"),
    kind: z.enum(["halted", "trapped"]),
    code: z.uint32(),
    steps: count,
    /** Set for WebAssembly: how many bytes at the end are of its log. A container's output has its own trailer. */
    logBytes: size.optional(),
    /** Set for WebAssembly that has continued from a checkpoint in storage. */
    resumed: z.literal(true).optional(),
    warnings: z.record(z.string(), z.string()).optional(),
  }),
};

const storedSchema = z.object({ type: z.literal("stored"), cid: z.string(), size, key: hex(64) });
/** `task` is the index that the task has in the job that it was first submitted to. */
const encryptedSchema = z.object({ type: z.literal("encrypted"), task: count });
const PURPOSES = { job: "blob", envelope: "blob", input: "input", result: "result" } as const;

type Kind = keyof typeof HEADS;
export type PayloadHead<Type extends Kind = Kind> = z.infer<(typeof HEADS)[Type]>;

export interface Decoded<Type extends Kind> {
  readonly head: PayloadHead<Type>;
  readonly bytes: Uint8Array;
  /** In a private job, the task that it was encrypted for. */
  readonly task?: number;
}

/** The storage service of the validator that runs a scheduler. */
export const storageUrlOf = (validator: string): string => `${validator}/storage`;

/** The Unix time until which storage keeps what a job stores now. */
export const keptUntil = (): number => Math.floor(Date.now() / 1000) + KEPT_SECONDS;

/** A resumed job must get the same description again. Its secret keeps others from guessing its hash. */
async function keyFor({ type }: PayloadHead, whole: Uint8Array<ArrayBuffer>): Promise<Hex> {
  if (type !== "job") return toHex(crypto.getRandomValues(new Uint8Array(32)));
  return toHex(new Uint8Array(await crypto.subtle.digest("SHA-256", whole)));
}

/** Encodes and decodes payloads. One that is too large for a message is encrypted and stored, and the message has its CID and key. */
export class Payloads {
  /** Set for a private job. */
  readonly cipher: TaskCipher | undefined;
  readonly #storage: Storage;

  constructor(storage: Storage, cipher?: TaskCipher) {
    this.#storage = storage;
    this.cipher = cipher;
  }

  /** @param task The one whose input or result it is. @throws StorageError */
  async encode(head: PayloadHead, bytes: Uint8Array, signal: AbortSignal, task = 0): Promise<Uint8Array> {
    const plain = encodeMessage(head, bytes);
    const encrypted = this.cipher && (await this.cipher.encrypt({ purpose: PURPOSES[head.type], index: task }, plain));
    const whole = encrypted ? encodeMessage({ type: "encrypted", task }, encrypted) : plain;
    if (whole.length <= SCHEDULER_LIMITS.payloadBytes) return whole;
    const blob = { size: whole.length, key: await keyFor(head, whole) };
    const put = async (): Promise<Stored> => {
      const content = encryptBlob(blob, [whole]);
      // One block is stored with one request, but only if it does not come as a stream.
      const isSmall = encryptedBlobSize(blob.size) <= LEAF_BYTES;
      return this.#storage.put(isSmall ? await wholeOf(content) : content, { until: keptUntil(), signal });
    };
    const { cid } = await this.#patiently(put, signal);
    return encodeMessage({ type: "stored", cid, ...blob });
  }

  /** @throws StorageError, ConunError `JOB_PRIVATE`, or another error if the payload is not of this kind. */
  async decode<Type extends Kind>(type: Type, encoded: Uint8Array, signal: AbortSignal): Promise<Decoded<Type>> {
    let message = decodeMessage(encoded);
    if (Object(message.said).type === "stored") {
      const { cid, ...blob } = storedSchema.parse(message.said);
      const maxBytes = encryptedBlobSize(blob.size);
      const get = (): Promise<Uint8Array> => this.#storage.get(cid, { maxBytes, timeout: TRANSFER_MS, signal });
      message = decodeMessage(await wholeOf(decryptBlob(blob, [await this.#patiently(get, signal)])));
    }
    const parse = ({ said, payload }: typeof message): Decoded<Type> => ({
      head: HEADS[type].parse(said) as PayloadHead<Type>,
      bytes: payload,
    });
    if (this.cipher === undefined) return parse(message);
    const { task } = encryptedSchema.parse(message.said);
    const plain = await this.cipher.decrypt({ purpose: PURPOSES[type], index: task }, message.payload);
    if (plain !== undefined) return { ...parse(decodeMessage(plain)), task };
    throw failure("JOB_PRIVATE", "The job is private, and was not encrypted with this account's key.");
  }

  #patiently<T>(action: () => Promise<T>, signal: AbortSignal): Promise<T> {
    return throughOutage(action, signal, { seconds: transferLimit([this.#storage.endpoint?.().url]) });
  }
}

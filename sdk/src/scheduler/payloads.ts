// What clients and machines put into the payloads of the scheduler's messages. The scheduler itself reads none of it.
import { z } from "zod";
import { transferLimit } from "../outages/limit.ts";
import { throughOutage } from "../outages/retry.ts";
import { decodeMessage, encodeMessage } from "../protocol/framing.ts";
import type { Storage } from "../storage/storage.ts";
import { SCHEDULER_LIMITS } from "./messages.ts";

/** Storage keeps large payloads and the files of tasks for this long. */
export const KEPT_SECONDS = 14 * 86_400;
const MAX_BYTES = 2 ** 31 - 1;
const TRANSFER_MS = 3_600_000;

/** The input files of a task travel in its payload if they are within these limits together. */
export const ENCLOSED = { files: 64, bytes: 48 * 1024 } as const;

const size = z.int().min(0).max(MAX_BYTES);

const HEADS = {
  /** The bytes are the program. */
  job: z.object({
    type: z.literal("job"),
    /** The account that can free the tasks' files. */
    requester: z.templateLiteral(["0x", z.string().regex(/^[\da-fA-F]{40}$/)]),
    outputBytes: size,
    storesFiles: z.boolean(),
  }),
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
    steps: z.int().nonnegative(),
    warnings: z.record(z.string(), z.string()).optional(),
  }),
};

const storedSchema = z.object({ type: z.literal("stored"), cid: z.string(), size });

type Kind = keyof typeof HEADS;
export type PayloadHead<Type extends Kind = Kind> = z.infer<(typeof HEADS)[Type]>;

/** The Unix time until which storage keeps what a job stores now. */
export const keptUntil = (): number => Math.floor(Date.now() / 1000) + KEPT_SECONDS;

/** Encodes and decodes payloads. One that is too large for a message goes through storage, and the message names it. */
export class Payloads {
  readonly #storage: Storage;

  constructor(storage: Storage) {
    this.#storage = storage;
  }

  /** @throws StorageError */
  async encode(head: PayloadHead, bytes: Uint8Array, signal: AbortSignal): Promise<Uint8Array> {
    const whole = encodeMessage(head, bytes);
    if (whole.length <= SCHEDULER_LIMITS.payloadBytes) return whole;
    const { cid, size } = await this.#patiently(() => this.#storage.put(whole, { until: keptUntil(), signal }), signal);
    return encodeMessage({ type: "stored", cid, size });
  }

  /** @throws StorageError, or another error if the payload is not of this kind. */
  async decode<Type extends Kind>(
    type: Type,
    encoded: Uint8Array,
    signal: AbortSignal,
  ): Promise<{ readonly head: PayloadHead<Type>; readonly bytes: Uint8Array }> {
    let message = decodeMessage(encoded);
    if (Object(message.said).type === "stored") {
      const { cid, size: maxBytes } = storedSchema.parse(message.said);
      const get = (): Promise<Uint8Array> => this.#storage.get(cid, { maxBytes, timeout: TRANSFER_MS, signal });
      message = decodeMessage(await this.#patiently(get, signal));
    }
    return { head: HEADS[type].parse(message.said) as PayloadHead<Type>, bytes: message.payload };
  }

  #patiently<T>(action: () => Promise<T>, signal: AbortSignal): Promise<T> {
    return throughOutage(action, signal, { seconds: transferLimit([this.#storage.endpoint?.().url]) });
  }
}

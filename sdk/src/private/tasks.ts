// Inputs and results of a private job's tasks: docs/design/formats.md, "Private jobs".
import type { Hex, TaskInput } from "@conun/vm";
import { INPUT_HEADER_BYTES, taskSeed, toBytes } from "@conun/vm/internal";
import { min } from "../protocol/amounts.ts";
import type { TaskLimits } from "../protocol/market.ts";
import type { TaskResult } from "../storage/codec/outputs-bundle.ts";
import { storageError } from "../storage/errors.ts";
import { CIPHER_OVERHEAD_BYTES, Cipher, type Context, paddedLength } from "./cipher.ts";
import { RESULT_OVERHEAD_BYTES, roundSteps } from "./spec.ts";

const LENGTH_BYTES = 4;
const RESULT_HEADER_BYTES = RESULT_OVERHEAD_BYTES - CIPHER_OVERHEAD_BYTES;
const KINDS = ["halted", "trapped"] as const;

const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);

/** Encrypts and decrypts what the tasks of one job read and write. `index` counts tasks within the job. */
export class TaskCipher {
  readonly #cipher: Cipher;

  private constructor(cipher: Cipher) {
    this.#cipher = cipher;
  }

  static async of(jobKey: Hex): Promise<TaskCipher> {
    return new TaskCipher(await Cipher.of(toBytes(jobKey)));
  }

  /** @internal Pads the bytes, so that their exact length stays secret. */
  encrypt(context: Context, bytes: Uint8Array): Promise<Uint8Array> {
    const header = new Uint8Array(LENGTH_BYTES);
    viewOf(header).setUint32(0, bytes.length, true);
    return this.#cipher.encrypt(context, [header, bytes], paddedLength(LENGTH_BYTES + bytes.length));
  }

  /** @internal Undefined unless {@link encrypt} has made the ciphertext for this context. */
  async decrypt(context: Context, ciphertext: Uint8Array): Promise<Uint8Array | undefined> {
    const plain = await this.#cipher.decrypt(context, ciphertext);
    if (plain === undefined || plain.length < LENGTH_BYTES) return undefined;
    const end = LENGTH_BYTES + viewOf(plain).getUint32(0, true);
    return end <= plain.length ? plain.subarray(LENGTH_BYTES, end) : undefined;
  }

  /** The task that is stored in place of an input region. */
  async encryptInput(index: number, region: Uint8Array): Promise<TaskInput> {
    return { stdin: await this.encrypt({ purpose: "input", index }, region), seed: taskSeed(index) };
  }

  /** The input region inside a stored one. @throws StorageError `STORAGE_CORRUPT` */
  async decryptInput(index: number, stored: Uint8Array): Promise<Uint8Array> {
    const region = await this.decrypt({ purpose: "input", index }, stored.subarray(INPUT_HEADER_BYTES));
    if (region !== undefined) return region;
    throw storageError("STORAGE_CORRUPT", `The input of task ${index} is not encrypted with the job's key.`);
  }

  /** @internal */
  encryptLog(index: number, plain: Uint8Array): Promise<Uint8Array> {
    return this.#cipher.encrypt({ purpose: "log", index }, [plain], paddedLength(plain.length));
  }

  /** @internal */
  decryptLog(index: number, stored: Uint8Array): Promise<Uint8Array | undefined> {
    return this.#cipher.decrypt({ purpose: "log", index }, stored);
  }

  /** The result that is published in place of a task's own. @param limits As in the job's specification. */
  async encryptResult(index: number, result: TaskResult, limits: TaskLimits): Promise<TaskResult> {
    const header = new Uint8Array(RESULT_HEADER_BYTES);
    const view = viewOf(header);
    view.setUint32(0, KINDS.indexOf(result.kind), true);
    view.setUint32(4, result.code, true);
    view.setBigUint64(8, result.steps, true);
    view.setBigUint64(16, BigInt(result.output.length), true);
    const room = Number(limits.outputBytes) - CIPHER_OVERHEAD_BYTES;
    const length = Math.min(room, paddedLength(RESULT_HEADER_BYTES + result.output.length));
    const output = await this.#cipher.encrypt({ purpose: "result", index }, [header, result.output], length);
    return { kind: "halted", code: 0, steps: billedSteps(result.steps, limits), output };
  }

  /** A task's own result; undefined if the published one does not decrypt, or bills other steps than it contains. */
  async decryptResult(index: number, published: TaskResult, limits: TaskLimits): Promise<TaskResult | undefined> {
    const plain = await this.#cipher.decrypt({ purpose: "result", index }, published.output);
    if (plain === undefined || plain.length < RESULT_HEADER_BYTES) return undefined;
    const view = viewOf(plain);
    const kind = KINDS[view.getUint32(0, true)];
    const steps = view.getBigUint64(8, true);
    const end = RESULT_HEADER_BYTES + Number(view.getBigUint64(16, true));
    if (kind === undefined || end > plain.length || published.steps !== billedSteps(steps, limits)) return undefined;
    return { kind, code: view.getUint32(4, true), steps, output: plain.subarray(RESULT_HEADER_BYTES, end) };
  }
}

const billedSteps = (steps: bigint, limits: TaskLimits): bigint => min(roundSteps(steps), limits.steps);

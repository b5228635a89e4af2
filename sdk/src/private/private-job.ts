import { type Hex, type ProgramId, toHex } from "@conun/vm";
import { toBytes } from "@conun/vm/internal";
import type { Client } from "../client/client.ts";
import { failure } from "../errors/failure.ts";
import { decodeExtension } from "../protocol/extension.ts";
import type { JobSpec } from "../protocol/market.ts";
import { NOBODY } from "../protocol/primitives.ts";
import type { JobManifest } from "../storage/codec/manifest.ts";
import type { TaskResult } from "../storage/codec/outputs-bundle.ts";
import type { InputsReader } from "../storage/read/inputs.ts";
import { accountKeyOf } from "./account-key.ts";
import { decryptBlob, wholeOf } from "./blobs.ts";
import { deriveKey } from "./cipher.ts";
import { boundJob, type JobLabels, type JobSecrets, openEnvelope } from "./envelope.ts";
import { PRIVATE_PROGRAM_PREFIX, RESULT_OVERHEAD_BYTES, taskLimitsOf } from "./spec.ts";
import { TaskCipher } from "./tasks.ts";

type TasksReader = Pick<InputsReader, "tasks" | "proof">;

/** The `programId` on chain of a program with this key. The program's own id would let anyone confirm a guess. */
export async function privateProgramId(programKey: Hex): Promise<ProgramId> {
  const digest = await deriveKey(toBytes(programKey), "program-id");
  return `${PRIVATE_PROGRAM_PREFIX}${toHex(digest.subarray(0, 16)).slice(2)}` as ProgramId;
}

/** A private job whose envelope is open. `index` counts tasks within the job. */
export class PrivateJob {
  /** The specification as the tasks run: with the program's own id, and the output limit before encryption. */
  readonly plainSpec: JobSpec;
  readonly #spec: JobSpec;
  readonly #secrets: JobSecrets;
  readonly #tasks: TaskCipher;

  private constructor(spec: JobSpec, secrets: JobSecrets, tasks: TaskCipher) {
    this.#spec = spec;
    this.#secrets = secrets;
    this.#tasks = tasks;
    this.plainSpec = { ...spec, programId: secrets.program.id, limits: taskLimitsOf(spec) };
  }

  /**
   * Opens a job of the client's market with the key of the client's account.
   *
   * @throws ConunError `JOB_PRIVATE` if the account is not among its readers; `ENVELOPE_INVALID` if no worker should run it.
   */
  static async open(client: Client, spec: JobSpec, { envelope }: Pick<JobManifest, "envelope">): Promise<PrivateJob> {
    const invalid = (why: string): Error => failure("ENVELOPE_INVALID", `The private job ${why}.`);
    if (typeof envelope !== "string") throw invalid("has no envelope in its manifest");
    if (spec.resolver !== NOBODY) throw invalid("names a resolver, which could force its data on chain");
    if (decodeExtension(spec).pool === 0) throw invalid("names no pool");
    if (spec.limits.outputBytes < RESULT_OVERHEAD_BYTES) throw invalid("has no room for an encrypted result");
    const secrets = await openEnvelope(boundJob(client, spec), envelope, await accountKeyOf(client));
    return new PrivateJob(spec, secrets, await TaskCipher.of(secrets.key));
  }

  /** What the manifest of a public job would say. */
  get labels(): JobLabels {
    const { key: _key, program: _program, ...labels } = this.#secrets;
    return labels;
  }

  /** Bytes of the program before encryption. */
  get programSize(): number {
    return this.#secrets.program.size;
  }

  /** The program as its author wrote it. Compare its id with that of {@link plainSpec}. Throws `STORAGE_CORRUPT`. */
  async decryptProgram(stored: Uint8Array): Promise<Uint8Array> {
    return wholeOf(decryptBlob(this.#secrets.program, [stored]));
  }

  /** The input region inside a stored one. Throws StorageError `STORAGE_CORRUPT`. */
  decryptInput(index: number, stored: Uint8Array): Promise<Uint8Array> {
    return this.#tasks.decryptInput(index, stored);
  }

  /** A reader whose tasks are decrypted. Its proofs remain those of the ciphertext. */
  decryptInputs(reader: TasksReader): TasksReader {
    return {
      proof: (index, options) => reader.proof(index, options),
      tasks: async (from, to, options) => {
        const stored = await reader.tasks(from, to, options);
        return Promise.all(
          stored.map(async ({ index, region }) => ({ index, region: await this.decryptInput(index, region) })),
        );
      },
    };
  }

  /** The stored form of an input region, which {@link decryptInput} reverses. */
  encryptInput(index: number, region: Uint8Array): ReturnType<TaskCipher["encryptInput"]> {
    return this.#tasks.encryptInput(index, region);
  }

  /** @internal The stored form of a piece of a task's log. */
  encryptLog(index: number, plain: Uint8Array): Promise<Uint8Array> {
    return this.#tasks.encryptLog(index, plain);
  }

  /** @internal The piece, padded with zeros; undefined if it is not of this task's log. */
  decryptLog(index: number, stored: Uint8Array): Promise<Uint8Array | undefined> {
    return this.#tasks.decryptLog(index, stored);
  }

  /** What a worker commits to and uploads for a task. Equal results give equal bytes. */
  encryptResult(index: number, result: TaskResult): Promise<TaskResult> {
    return this.#tasks.encryptResult(index, result, this.#spec.limits);
  }

  /** Undefined if a worker has published something else than an encrypted result of this task. */
  decryptResult(index: number, published: TaskResult): Promise<TaskResult | undefined> {
    return this.#tasks.decryptResult(index, published, this.#spec.limits);
  }
}

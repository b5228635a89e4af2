// Encrypts a job before it is stored.

import { type Hex, inputRegion, toHex } from "@conun/vm";
import type { Client } from "../client/client.ts";
import { failure } from "../errors/failure.ts";
import { lab } from "../extensions/requester.ts";
import { getPoolWorkers, type PoolWorker } from "../pools/workers.ts";
import type { JobSpec } from "../protocol/market.ts";
import type { ProgramId } from "../protocol/primitives.ts";
import { readTask } from "../requester/plan/inputs.ts";
import type { PublishedTask } from "../storage/publish/regions.ts";
import { type AccountKey, stableAccountKeyOf } from "./account-key.ts";
import { encryptBlob, wholeOf } from "./blobs.ts";
import { boundJob, createEnvelope, isPublicKey, type JobLabels, type JobSecrets } from "./envelope.ts";
import { privateProgramId } from "./private-job.ts";
import { TaskCipher } from "./tasks.ts";

/** With more, the envelope may not fit into the job's manifest. */
const MAX_READERS = 256;

/** A worker that can read a private job. The job's requester always can. */
export type JobReader = Pick<PoolWorker, "owner" | "operator"> & { readonly publicKey: string };

/** A program's bytes and id. */
export interface ProgramCode {
  readonly bytes: Uint8Array;
  readonly id: ProgramId;
}

/**
 * The workers to which a job of this pool is encrypted now: those of its members that have published a key.
 *
 * @throws ConunError `POOL_UNFIT` if there is none, or there are too many.
 */
export async function getJobReaders(client: Client, pool: number, signal?: AbortSignal): Promise<JobReader[]> {
  const readers: JobReader[] = [];
  const former = await lab.formerOwners(client, pool, signal);
  for (const { owner, operator, profile } of await getPoolWorkers(client, { pool, signal })) {
    if (former.includes(owner.toLowerCase())) continue;
    const { publicKey } = profile;
    if (publicKey !== undefined && (await isPublicKey(publicKey))) readers.push({ owner, operator, publicKey });
  }
  if (readers.length === 0) {
    const name = (await lab.names(client, signal)).pool(pool);
    throw failure("POOL_UNFIT", `No worker of pool ${name} has published a key, so none could read a private job.`, {
      hint: "Start an up-to-date worker of one of its members. It publishes its key once it has joined the pool.",
    });
  }
  if (readers.length > MAX_READERS) {
    const message = `Pool ${pool} has ${readers.length} workers; a private job can be encrypted to ${MAX_READERS}.`;
    throw failure("POOL_UNFIT", message, { hint: "Use a smaller pool, or run each owner's machines as a fleet." });
  }
  return readers;
}

/** The same account and program give the same key and bytes. */
export async function encryptProgram(
  account: AccountKey,
  bytes: Uint8Array,
): Promise<{ readonly key: Hex; readonly encrypted: Uint8Array }> {
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes as Uint8Array<ArrayBuffer>));
  const key = await account.blobKey(`sha256:${toHex(digest).slice(2)}`);
  return { key, encrypted: await wholeOf(encryptBlob({ key, size: bytes.length }, [bytes])) };
}

/** The keys of one private job that is being stored. */
export class PrivatePosting {
  readonly readers: readonly JobReader[];
  readonly #client: Client;
  readonly #account: AccountKey;
  readonly #jobKey: Hex = toHex(crypto.getRandomValues(new Uint8Array(32)));
  #program: JobSecrets["program"] | undefined;

  private constructor(client: Client, account: AccountKey, readers: readonly JobReader[]) {
    this.#client = client;
    this.#account = account;
    this.readers = readers;
  }

  /** @throws ConunError as {@link getJobReaders}, `ENCRYPTION_KEY_UNAVAILABLE`. */
  static async begin(client: Client, pool: number, signal?: AbortSignal): Promise<PrivatePosting> {
    const readers = await getJobReaders(client, pool, signal);
    return new PrivatePosting(client, await stableAccountKeyOf(client), readers);
  }

  /** The program as it is stored and named on chain. Both repeat when the same account posts the same program. */
  async encryptProgram({ bytes, id }: ProgramCode): Promise<ProgramCode> {
    const { key, encrypted } = await encryptProgram(this.#account, bytes);
    this.#program = { id, key, size: bytes.length };
    return { bytes: encrypted, id: await privateProgramId(key) };
  }

  /** @param tasks All of the job's, in order, each with its seed. */
  async *encryptTasks(tasks: Iterable<PublishedTask> | AsyncIterable<PublishedTask>): AsyncGenerator<PublishedTask> {
    const cipher = await TaskCipher.of(this.#jobKey);
    let index = 0;
    for await (const task of tasks) {
      yield await cipher.encryptInput(index++, inputRegion(await readTask(task)));
    }
  }

  /** The manifest's envelope, for the program that was encrypted last. Any later change of `spec` invalidates it. */
  async envelope(spec: JobSpec, labels: JobLabels): Promise<string> {
    if (this.#program === undefined) throw failure("UNEXPECTED", "The private job has no program.");
    const secrets = { key: this.#jobKey, program: this.#program, ...labels };
    const publicKeys = [this.#account, ...this.readers].map(({ publicKey }) => publicKey);
    return createEnvelope(boundJob(this.#client, spec), secrets, publicKeys);
  }
}

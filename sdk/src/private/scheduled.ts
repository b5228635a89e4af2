// The keys of a private job of a lab's scheduler: docs/design/scheduler.md, "Private jobs".
import { type Hex, toHex } from "@conun/vm";
import { concat, toBytes } from "@conun/vm/internal";
import type { Client } from "../client/client.ts";
import { failure } from "../errors/failure.ts";
import { networkPoolOf } from "../extensions/client.ts";
import { accountKeyOf, stableAccountKeyOf } from "./account-key.ts";
import { encryptTo } from "./envelope.ts";
import { encryptProgram, getJobReaders } from "./posting.ts";
import { TaskCipher } from "./tasks.ts";

interface EnvelopeContent {
  readonly job: string;
  readonly description: Uint8Array;
  readonly readers?: Readonly<Awaited<ReturnType<typeof getJobReaders>>> | undefined;
}

const KEY_BYTES = 32;

/** A digest of a text that only the client's account can compute. */
export const secretOf = async (client: Client, text: string): Promise<Hex> =>
  (await accountKeyOf(client)).blobKey(text);

/** A job's user derives its key again from the job's name, on any machine with the same wallet. */
const keyOf = (client: Client, job: string): Promise<Hex> => secretOf(client, `job:${job}`);

/** The cipher of a job of the client's account. Throws as `accountKeyOf`. */
export const cipherOfOwnJob = async (client: Client, job: string): Promise<TaskCipher> =>
  TaskCipher.of(await keyOf(client, job));

/** As `encryptProgram`, for the client's account. */
export const encryptOwnProgram = async (client: Client, bytes: Uint8Array): ReturnType<typeof encryptProgram> =>
  encryptProgram(await accountKeyOf(client), bytes);

/** An age file that gives the lab's machines, and its user for a retry, a job's key and its description. Throws as `PrivatePosting.begin`. */
export async function createJobEnvelope(
  client: Client,
  { job, description, readers: named }: EnvelopeContent,
  signal: AbortSignal,
): Promise<Uint8Array> {
  await stableAccountKeyOf(client);
  const readers = named ?? (await getJobReaders(client, (await networkPoolOf(client, signal))?.id ?? 0, signal));
  const publicKeys = new Set([...readers, await accountKeyOf(client)].map(({ publicKey }) => publicKey));
  return encryptTo([...publicKeys], concat([toBytes(await keyOf(client, job)), description]));
}

/** @param client Signs as a machine's operator, or as the job's user. @throws ConunError `JOB_PRIVATE` */
export async function openJobEnvelope(
  client: Client,
  envelope: Uint8Array,
): Promise<{ readonly cipher: TaskCipher; readonly description: Uint8Array }> {
  const content = await (await accountKeyOf(client)).decrypt(envelope);
  if (content === undefined) throw failure("JOB_PRIVATE", "The job is private, and was not encrypted to this machine.");
  return {
    cipher: await TaskCipher.of(toHex(content.subarray(0, KEY_BYTES))),
    description: content.subarray(KEY_BYTES),
  };
}

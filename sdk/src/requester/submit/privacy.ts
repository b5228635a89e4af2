// Where storing a job depends on whether it is private. The cryptography is loaded only for jobs that are.

import type { Client } from "../../client/client.ts";
import { failure } from "../../errors/failure.ts";
import type { PrivatePosting } from "../../private/posting.ts";
import { describeProgram } from "../../runtimes/describe.ts";
import type { JobSeed } from "../../storage/publish/seeds.ts";
import type { InputsCheckpoint } from "../../storage/publish/uploads.ts";
import type { MapOptions } from "../options.ts";
import { isSameSeed } from "../plan/job-seed.ts";
import type { LoadedProgram } from "../plan/program.ts";

/** @throws ConunError `ARGUMENT_INVALID` unless a program's image is encrypted exactly if its job is private. */
export function requireImagePrivacy({ bytes }: LoadedProgram, options: MapOptions): void {
  const isPrivate = options.private === true;
  const { hasEncryptedBlobs = isPrivate } = describeProgram(bytes);
  if (hasEncryptedBlobs !== isPrivate) {
    const message = isPrivate
      ? "The container's image was built without `private`, so it would be stored unencrypted."
      : "The container's image was built with `private`, and a public job would publish its keys.";
    throw failure("ARGUMENT_INVALID", message, { hint: "Give `private` both for the image and for the job." });
  }
}

/**
 * The keys of a new private job; undefined for a public one.
 *
 * @param options With the pool's number.
 * @throws ConunError `ARGUMENT_INVALID` if the program's image was built for the other kind of job, `POOL_UNFIT`,
 * `ENCRYPTION_KEY_UNAVAILABLE`.
 */
export async function beginEncryption(
  client: Client,
  program: LoadedProgram,
  options: MapOptions,
): Promise<PrivatePosting | undefined> {
  requireImagePrivacy(program, options);
  if (options.private !== true) return undefined;
  const { PrivatePosting } = await import("../../private/index.ts");
  return PrivatePosting.begin(client, Number(options.pool), options.signal);
}

/**
 * Where the upload of the inputs continues. No stored chunk is of use to a private job, which has a new key, or to a job whose
 * seed was drawn after the chunk was stored.
 */
export async function checkpointOf(
  options: MapOptions,
  programName: string,
  seed: JobSeed,
): Promise<InputsCheckpoint | undefined> {
  const { checkpoint, private: isPrivate, key } = options;
  if (typeof checkpoint === "function" && isPrivate === true) return undefined;
  const found = typeof checkpoint === "function" ? await checkpoint(programName, seed) : checkpoint;
  const hasSeed = (options.seed ?? key) !== undefined || isSameSeed(found?.seed, seed);
  if (found === undefined || (isPrivate !== true && hasSeed)) return found;
  return { chunkTasks: found.chunkTasks, stored: new Map(), onChunk: () => undefined };
}

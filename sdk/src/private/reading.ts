// How a requester reads its private job.
import type { Client } from "../client/client.ts";
import { failure } from "../errors/failure.ts";
import { isMisbilled } from "../protocol/billing.ts";
import type { JobSpec } from "../protocol/market.ts";
import { sameAddress } from "../protocol/primitives.ts";
import { type Candidate, type TaskResult, taskResults } from "../requester/track/outputs.ts";
import { fetchJobManifest } from "../storage/read/objects.ts";
import type { Storages } from "../storage/storages.ts";
import { PrivateJob } from "./private-job.ts";
import { UNDECRYPTABLE } from "./spec.ts";

/** The trap number of a result that does not decrypt; no runtime uses it. */
const UNDECRYPTABLE_CODE = 254;

/**
 * Opens a private job that the client's account has prepared. Other accounts are not asked for a signature.
 *
 * @throws ConunError `JOB_PRIVATE`, and as {@link PrivateJob.open}; StorageError if nobody serves the manifest.
 */
export async function openOwnJob(
  client: Client,
  { storage, providers }: Storages,
  { spec, hint }: { readonly spec: JobSpec; readonly hint: string },
  signal?: AbortSignal,
): Promise<PrivateJob> {
  if (!sameAddress(client.address, spec.requester)) {
    const message = `This job is private: only its requester, ${spec.requester}, and its pool's workers can read it.`;
    throw failure("JOB_PRIVATE", message);
  }
  return PrivateJob.open(
    client,
    spec,
    await fetchJobManifest(hint, spec.manifestDigest, storage, { providers, signal }),
  );
}

/**
 * A batch's results as its tasks gave them. One that does not decrypt is a failed task without output. So are all of them if the
 * batch bills other steps than its results add up to, which the market does not check.
 */
export async function decryptResults(
  job: PrivateJob,
  candidate: Candidate,
  published: readonly TaskResult[],
): Promise<TaskResult[]> {
  const billed = candidate.batch.assignments.findLast(({ resultRoot }) => resultRoot === candidate.root)?.totalSteps;
  const isRejected = isMisbilled(billed, published);
  const decrypted = await Promise.all(
    published.map((result) => (isRejected ? undefined : job.decryptResult(result.index, result))),
  );
  const failed = { kind: "trapped", code: UNDECRYPTABLE_CODE, steps: 0n, output: new Uint8Array(0) } as const;
  const reason =
    "Its worker published a result that is not encrypted with the job's key, or bills other steps than it ran.";
  return taskResults(
    candidate,
    decrypted.map((result) => result ?? failed),
  ).map((result, at) => (decrypted[at] === undefined ? { ...result, trap: UNDECRYPTABLE, reason } : result));
}

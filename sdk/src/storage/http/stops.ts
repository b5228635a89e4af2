/** A requester's signed request that workers abandon a job's running tasks. Closing the job alone lets them finish. */
import type { Hex } from "@conun/vm";
import { hashMessage, type Signer } from "ethers";
import type { JobSpec } from "../../protocol/market.ts";
import { isHttpAddress, parseManifestUri } from "../manifest-uri.ts";
import { signerOfDigest } from "../service/member-proof.ts";
import { within } from "../signals.ts";
import { type HttpRequest, readJson, send } from "./requests.ts";

const TIMEOUT_MS = 4_000;

interface StoppableJob {
  readonly id: Hex;
  readonly hint: string;
  readonly spec: Pick<JobSpec, "requester">;
}

const stopMessage = (jobId: Hex): string => `CONUN stop 1 ${jobId.toLowerCase()}`;

/** The signer in lower case; undefined if the signature is malformed. */
export const signerOfStop = (jobId: Hex, signature: string): Hex | undefined =>
  signerOfDigest(hashMessage(stopMessage(jobId)) as Hex, signature);

/** Sends a request to all services of a job. @returns Whether any answers with the requester's signature. */
async function askServices(
  { id, hint, spec }: StoppableJob,
  request: Omit<HttpRequest, "path" | "signal">,
  signal: AbortSignal | undefined,
): Promise<boolean> {
  const path = `v0/stops/${id}/${spec.requester}`;
  const isSignedAt = async (url: string, limited: AbortSignal): Promise<boolean> => {
    const { signature } = await readJson(await send({ url }, { ...request, path, signal: limited }));
    return signerOfStop(id, String(signature)) === spec.requester.toLowerCase();
  };
  const urls = parseManifestUri(hint).providers.filter(isHttpAddress);
  const answers = await Promise.all(
    urls.map((url) => within(url, TIMEOUT_MS, signal, (limited) => isSignedAt(url, limited)).catch(() => false)),
  );
  signal?.throwIfAborted();
  return answers.includes(true);
}

/** @returns Whether any of the job's storage services has taken the request. */
export async function sendStopRequest(job: StoppableJob, requester: Signer, signal?: AbortSignal): Promise<boolean> {
  const body = JSON.stringify({ signature: await requester.signMessage(stopMessage(job.id)) });
  return askServices(job, { method: "PUT", headers: { "content-type": "application/json" }, body }, signal);
}

export const hasStopRequest = (job: StoppableJob, signal?: AbortSignal): Promise<boolean> =>
  askServices(job, {}, signal);

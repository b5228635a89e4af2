/** The requests that store and read logs: docs/reference/storage.md, "Logs". */
import type { Hex } from "@conun/vm";
import { hashMessage, type Signer, sha256 } from "ethers";
import * as z from "zod/mini";
import { listOf } from "../storage/codec/json.ts";
import { readBytes, send } from "../storage/http/requests.ts";
import { isHttpAddress, parseManifestUri } from "../storage/manifest-uri.ts";
import { SIGNATURE_HEADER } from "../storage/outputs/push.ts";
import { signerOfDigest } from "../storage/service/member-proof.ts";
import { within } from "../storage/signals.ts";
import type { LogChunk } from "./chunk.ts";

/** Limits of one upload. A page of an answer has as many bytes at most. */
export const LOG_MESSAGE: { readonly bytes: number; readonly chunks: number } = { bytes: 2 * 2 ** 20, chunks: 2_000 };
const MAX_DATA_CHARACTERS = 128 * 1024;
const MAX_SERVICES = 4;
const TIMEOUT_MS = 15_000;

export interface LogUpload {
  /** A slot of the job that the signer holds or has held. A scheduler's machines have none. */
  readonly claim: {
    readonly chainId: number;
    readonly market: string;
    readonly batch: number;
    readonly slot: number;
  } | null;
  readonly chunks: readonly LogChunk[];
}

export interface StoredLogChunk extends LogChunk {
  /** Who has signed its upload, in lower case. */
  readonly operator: string;
}

export interface LogQuery {
  /** The `cursor` of the previous page, or 0. */
  readonly after: number;
  readonly task?: number | undefined;
  readonly onlyEnds: boolean;
}

export interface LogPage {
  readonly chunks: readonly StoredLogChunk[];
  readonly cursor: number;
  readonly hasMore: boolean;
}

const count = z.int().check(z.nonnegative());
const account = z.string().check(z.regex(/^0x[0-9a-f]{40}$/i));
const chunkFields = {
  task: count,
  run: z.string().check(z.regex(/^[0-9a-f]{16}$/)),
  index: count,
  isEnd: z.boolean(),
  data: z.string().check(z.maxLength(MAX_DATA_CHARACTERS), z.regex(/^[A-Za-z0-9+/=]*$/)),
};
export const logUploadSchema: z.ZodMiniType<LogUpload> = z.object({
  claim: z.nullable(z.object({ chainId: count, market: account, batch: count, slot: count.check(z.lte(255)) })),
  chunks: listOf(z.object(chunkFields)).check(
    z.refine(({ length }) => length <= LOG_MESSAGE.chunks, "too many chunks"),
  ),
});
const pageSchema = z.object({
  chunks: listOf(z.object({ ...chunkFields, operator: account })),
  cursor: count,
  hasMore: z.boolean(),
});

const uploadMessage = (jobId: string, body: Uint8Array): string => `CONUN logs 1 ${jobId} ${sha256(body)}`;

/** The signer in lower case; undefined if the signature is malformed. */
export const signerOfLogs = (jobId: Hex, body: Uint8Array, signature: string): Hex | undefined =>
  signerOfDigest(hashMessage(uploadMessage(jobId, body)) as Hex, signature);

/** The storage services that keep a job's logs. Each gets all of them. */
export const logServicesOf = ({ hint }: { readonly hint: string }): string[] =>
  parseManifestUri(hint).providers.filter(isHttpAddress).slice(0, MAX_SERVICES);

/** A job of the market, whose hint names its storage services, or one whose logs a scheduler keeps. */
export type LoggedJob = { readonly id: Hex } & ({ readonly hint: string } | { readonly logService: string });

export const logPlacesOf = (job: LoggedJob): string[] => ("hint" in job ? logServicesOf(job) : [job.logService]);

/** Below this path a scheduler serves the logs of each user's jobs, as a storage service does. */
export const SCHEDULER_LOGS_PATH = "/scheduler/logs/";

export const scheduledLogsOf = (
  validator: string,
  job: { readonly user: string; readonly name: string },
): LoggedJob => ({
  id: job.name as Hex,
  logService: validator + SCHEDULER_LOGS_PATH + encodeURIComponent(job.user),
});

/** Resolves as soon as one of the job's services has stored the upload. @throws AggregateError of StorageErrors */
export async function sendLogs(
  job: LoggedJob,
  upload: LogUpload,
  operator: Signer,
  signal?: AbortSignal,
): Promise<void> {
  const body = new TextEncoder().encode(JSON.stringify(upload));
  const signature = await operator.signMessage(uploadMessage(job.id, body));
  const headers = { "content-type": "application/json", [SIGNATURE_HEADER]: signature };
  const request = { method: "POST", path: `v0/logs/${job.id}`, headers, body } as const;
  // The caller repeats a failed upload.
  const sendTo = (url: string): Promise<Response> =>
    within(url, TIMEOUT_MS, signal, (limited) =>
      send({ url }, { ...request, signal: limited }, Number.POSITIVE_INFINITY),
    );
  await Promise.any(logPlacesOf(job).map(sendTo));
}

/** @throws StorageError, with `STORAGE_NOT_FOUND` if the service keeps no logs at all. */
export function fetchLogPage(
  url: string,
  jobId: Hex,
  query: LogQuery,
  { signal, onAnswer }: { readonly signal?: AbortSignal; readonly onAnswer?: () => void } = {},
): Promise<LogPage> {
  const search = new URLSearchParams({ after: `${query.after}` });
  if (query.task !== undefined) search.set("task", `${query.task}`);
  if (query.onlyEnds) search.set("only", "ends");
  return within(url, TIMEOUT_MS, signal, async (limited, restart) => {
    const response = await send({ url }, { path: `v0/logs/${jobId}?${search}`, signal: limited });
    onAnswer?.();
    const body = await readBytes(response, LOG_MESSAGE.bytes, restart);
    return pageSchema.parse(JSON.parse(new TextDecoder().decode(body)));
  });
}

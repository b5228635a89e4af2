import type { Signer } from "ethers";
import * as z from "zod/mini";
import type { Address } from "../../protocol/primitives.ts";
import { storageError } from "../errors.ts";
import { ANNOUNCEMENT_LIMITS, type Announcement, announcementMessage } from "../service/announcements.ts";
import { readJson, send } from "./requests.ts";

const MAX_ANSWER_BYTES = 1_024 + ANNOUNCEMENT_LIMITS.segments * (128 + 48 * ANNOUNCEMENT_LIMITS.runners);

const operators = z.array(z.string().check(z.regex(/^0x[0-9a-f]{40}$/)));
const answerSchema = z.object({
  // A service must not choose any other text for an operator to sign.
  nonce: z.string().check(z.regex(/^[0-9a-f]{32}$/)),
  runners: z.record(z.string(), operators.check(z.maxLength(ANNOUNCEMENT_LIMITS.runners))),
});

export interface Runners {
  readonly nonce: string;
  /** By segment, the operators that have announced it, in lower case and the earliest first. */
  readonly runners: Readonly<Record<string, readonly Address[] | undefined>>;
}

async function post(url: string, body: object, signal: AbortSignal): Promise<Runners> {
  const headers = { "content-type": "application/json" };
  const request = {
    method: "POST",
    path: "v0/heartbeats/segments",
    headers,
    body: JSON.stringify(body),
    signal,
  } as const;
  // A busy service is not asked again: the worker starts without its answer.
  const response = await send({ url }, request, Number.POSITIVE_INFINITY);
  const { data, error } = answerSchema.safeParse(await readJson(response, MAX_ANSWER_BYTES));
  if (data === undefined) throw storageError("STORAGE_UNREACHABLE", `${url} sent no list of running segments.`, error);
  return data as Runners;
}

/** Asks a storage service who runs these segments. @throws StorageError */
export function fetchRunners(url: string, segments: readonly string[], signal: AbortSignal): Promise<Runners> {
  return post(url, { segments }, signal);
}

/** Announces segments, and returns who runs them after that. @param nonce From {@link fetchRunners}. */
export async function announceSegments(
  url: string,
  signer: Signer,
  { nonce, announcements }: { readonly nonce: string; readonly announcements: readonly Announcement[] },
  signal: AbortSignal,
): Promise<Runners> {
  const signature = await signer.signMessage(announcementMessage(nonce, announcements));
  const signed = { operator: await signer.getAddress(), nonce, signature, announcements };
  return post(url, { segments: announcements.map(({ segment }) => segment), signed }, signal);
}

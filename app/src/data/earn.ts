import { archiveFor, type Listed } from "../core/earn/files.ts";
import type { System } from "../core/earn/launchers.ts";
import { reader } from "./conun.ts";

const TIMEOUT_MS = 15_000;

/** A file that is there to be downloaded. */
export interface Download extends Listed {
  readonly url: string;
  /** Undefined where its server does not say. */
  readonly bytes: number | undefined;
}

/**
 * The archive for a system in a release's folder; `null` where that has none.
 *
 * @throws TypeError if the folder's list cannot be read, also where its server lets no other site's page read.
 */
export async function findDownload(folder: string, system: System, over: AbortSignal): Promise<Download | null> {
  const options = { cache: "no-cache", signal: AbortSignal.any([over, AbortSignal.timeout(TIMEOUT_MS)]) } as const;
  const sums = await fetch(`${folder}SHA256SUMS`, options);
  if (!sums.ok) throw new TypeError(`SHA256SUMS: ${sums.status}`);
  const listed = archiveFor(system, await sums.text());
  if (listed === undefined) return null;
  const url = folder + listed.name;
  const head = await fetch(url, { ...options, method: "HEAD" }).catch(() => undefined);
  if (head?.status === 404) return null;
  return { ...listed, url, bytes: (head?.ok && Number(head.headers.get("content-length"))) || undefined };
}

/** Millionths of a worker's pay that the protocol takes off now. */
export async function readProviderFee(signal: AbortSignal): Promise<number> {
  const [{ client }, { getTerms }] = await Promise.all([reader(), import("@conun/sdk")]);
  return (await getTerms(client, { signal })).providerFee;
}

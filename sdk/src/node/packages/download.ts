import { hash } from "node:crypto";
import { failure } from "../../errors/failure.ts";
import type { Mirror } from "./mirrors.ts";
import { type Following, megabytes } from "./progress.ts";
import { readFrom, redacted } from "./request.ts";

/** A file whose content is known before it is fetched. */
export interface KnownFile {
  readonly file: string;
  readonly sha256: string;
  readonly bytes: number;
}

/** Where a file is. */
export interface Location {
  readonly mirror: Mirror;
  readonly url: URL;
}

interface Origin {
  /** What the bar calls it. */
  readonly name: string;
  readonly locate: () => Location | Promise<Location>;
  /** What to do if it does not come. */
  readonly hint?: string;
}

/**
 * Fetches a file, and checks it by its digest.
 *
 * @throws ConunError `PACKAGE_MISSING`.
 */
export async function download(
  wanted: KnownFile,
  { name, locate, hint }: Origin,
  following: Following,
): Promise<Uint8Array> {
  const { onProgress, signal } = following;
  const onBytes = (length: number): void =>
    onProgress?.(`fetching ${name}: ${megabytes(length)} of ${megabytes(wanted.bytes)}`, length / wanted.bytes);
  try {
    const { mirror, url } = await locate();
    const { bytes } = await readFrom(mirror, url, { maxBytes: wanted.bytes, onBytes, signal });
    if (digestOf(bytes) !== wanted.sha256) throw new Error(`${redacted(url)} is not the expected file`);
    return bytes;
  } catch (cause) {
    signal?.throwIfAborted();
    throw failure("PACKAGE_MISSING", `${wanted.file} cannot be fetched: ${(cause as Error).message}.`, {
      cause,
      ...(hint && { hint }),
    });
  }
}

export const digestOf = (bytes: Uint8Array | string): string => hash("sha256", bytes);

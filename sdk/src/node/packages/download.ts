import { createHash } from "node:crypto";
import { failure } from "../../errors/failure.ts";
import { type Following, megabytes } from "./progress.ts";

/** Milliseconds without a byte after which a download is given up. */
const SILENCE_MS = 120_000;

/** A file whose content is known before it is fetched. */
export interface KnownFile {
  readonly file: string;
  readonly sha256: string;
  readonly bytes: number;
}

interface Origin {
  /** What the bar calls it. */
  readonly name: string;
  readonly address: (signal: AbortSignal) => URL | Promise<URL>;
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
  { name, address, hint }: Origin,
  following: Following,
): Promise<Uint8Array> {
  const silence = new AbortController();
  const timer = setTimeout(() => silence.abort(new Error("no data received for two minutes")), SILENCE_MS);
  const signal = AbortSignal.any([silence.signal, ...(following.signal ? [following.signal] : [])]);
  try {
    const response = await answered(await address(signal), signal);
    const bytes = new Uint8Array(wanted.bytes);
    let length = 0;
    for await (const chunk of response.body as AsyncIterable<Uint8Array>) {
      if (length + chunk.length > bytes.length) throw new Error(`${response.url} is longer than expected`);
      bytes.set(chunk, length);
      length += chunk.length;
      timer.refresh();
      following.onProgress?.(
        `fetching ${name}: ${megabytes(length)} of ${megabytes(bytes.length)}`,
        length / bytes.length,
      );
    }
    if (digestOf(bytes) !== wanted.sha256) throw new Error(`${response.url} is not the expected file`);
    return bytes;
  } catch (cause) {
    following.signal?.throwIfAborted();
    throw failure("PACKAGE_MISSING", `${wanted.file} cannot be fetched: ${(cause as Error).message}.`, {
      cause,
      ...(hint && { hint }),
    });
  } finally {
    clearTimeout(timer);
  }
}

export const digestOf = (bytes: Uint8Array | string): string => createHash("sha256").update(bytes).digest("hex");

export async function answered(address: URL, signal: AbortSignal): Promise<Response> {
  const response = await fetch(address, { signal, headers: { accept: "text/html, */*;q=0.1" } });
  if (!response.ok) throw new Error(`${address} answered ${response.status}`);
  return response;
}

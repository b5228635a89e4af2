import { createHash } from "node:crypto";
import { failure } from "../../errors/failure.ts";
import type { PypiFile } from "../../scripts/engines.ts";
import { type Following, megabytes } from "./progress.ts";

const INDEX = "https://pypi.org/simple";
/** Milliseconds without a byte after which a download is given up. */
const SILENCE_MS = 120_000;

/**
 * A file of a package, from PyPI or the index that `CONUN_PYPI_INDEX` names; checked by its digest.
 *
 * @throws ConunError `PACKAGE_MISSING`.
 */
export async function fetchFromPypi(wanted: PypiFile, following: Following): Promise<Uint8Array> {
  const silence = new AbortController();
  const timer = setTimeout(() => silence.abort(new Error("nothing has come for two minutes")), SILENCE_MS);
  const signal = AbortSignal.any([silence.signal, ...(following.signal ? [following.signal] : [])]);
  try {
    const response = await answered(await addressOf(wanted, signal), signal);
    const bytes = new Uint8Array(wanted.bytes);
    let length = 0;
    for await (const chunk of response.body as AsyncIterable<Uint8Array>) {
      if (length + chunk.length > bytes.length) throw new Error(`${response.url} is longer than expected`);
      bytes.set(chunk, length);
      length += chunk.length;
      timer.refresh();
      following.onProgress?.(
        `fetching ${wanted.package}: ${megabytes(length)} of ${megabytes(bytes.length)}`,
        length / bytes.length,
      );
    }
    if (digestOf(bytes) !== wanted.sha256) throw new Error(`${response.url} is another file than expected`);
    return bytes;
  } catch (cause) {
    following.signal?.throwIfAborted();
    throw failure("PACKAGE_MISSING", `${wanted.file} cannot be fetched: ${(cause as Error).message}.`, { cause });
  } finally {
    clearTimeout(timer);
  }
}

export const digestOf = (bytes: Uint8Array | string): string => createHash("sha256").update(bytes).digest("hex");

/** Every index has the page of links that pip reads. */
async function addressOf({ package: name, file }: PypiFile, signal: AbortSignal): Promise<URL> {
  const page = await answered(
    new URL(`${(process.env.CONUN_PYPI_INDEX || INDEX).replace(/\/+$/, "")}/${name}/`),
    signal,
  );
  const links = [...(await page.text()).matchAll(/href="([^"#]+)/g)].map(([, link = ""]) => link);
  const link = links.find((one) => one === file || one.endsWith(`/${file}`));
  if (link === undefined) throw new Error(`${page.url} does not list it`);
  return new URL(link, page.url);
}

async function answered(address: URL, signal: AbortSignal): Promise<Response> {
  const response = await fetch(address, { signal, headers: { accept: "text/html, */*;q=0.1" } });
  if (!response.ok) throw new Error(`${address} answered ${response.status}`);
  return response;
}

/** How `pipeline cancel` ends the commands that run the same file on this machine. Between two steps, no job could tell them. */
import { createHash, randomUUID } from "node:crypto";
import { readFile, realpath } from "node:fs/promises";
import { join, resolve } from "node:path";
import { sleep } from "@conun/sdk/internal";
import { writePrivate } from "@conun/sdk/internal/node";
import { conunPaths } from "@conun/sdk/node";

const POLL_MS = 200;

export async function requestFile(path: string): Promise<string> {
  const real = await realpath(path).catch(() => resolve(path));
  return join(conunPaths().data, "pipeline-stops", createHash("sha256").update(real).digest("hex"));
}

/** Resolves when those commands have had time to notice. */
export async function requestStop(path: string, signal: AbortSignal): Promise<void> {
  await writePrivate(await requestFile(path), randomUUID(), true);
  await sleep(5 * POLL_MS, signal);
}

/** Its signal aborts at the next request. */
export async function watchForStop(path: string): Promise<Disposable & { readonly signal: AbortSignal }> {
  const file = await requestFile(path);
  const read = (): Promise<string | undefined> => readFile(file, "utf8").catch(() => undefined);
  const before = await read();
  const stop = new AbortController();
  const timer = setInterval(async () => {
    if (((await read()) ?? before) !== before) stop.abort();
  }, POLL_MS);
  return { signal: stop.signal, [Symbol.dispose]: () => clearInterval(timer) };
}

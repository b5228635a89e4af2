/** Empty files by which the commands that share a folder see each other. That of a killed command does not count. */
import { createHash, randomBytes } from "node:crypto";
import { readdir, rm, stat, utimes, writeFile } from "node:fs/promises";
import { hostname, uptime } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { isRunning } from "@conun/sdk/internal/node";
import { writing } from "../../../files.ts";

const HEARTBEAT_MS = 10_000;
/** A lock, or a command on another machine, counts as dead after this time without a heartbeat. */
const SILENCE_MS = 120_000;
const HOST = createHash("sha256").update(hostname()).digest("hex").slice(0, 8);

type Role = "lock" | "writer" | `seed-${string}`;

export async function announce(folder: string, role: Role): Promise<AsyncDisposable> {
  const path = join(folder, [role, HOST, process.pid, randomBytes(4).toString("hex")].join("."));
  await writing(path, writeFile(path, ""));
  const beat = (): void => void utimes(path, new Date(), new Date()).catch(() => undefined);
  const timer = setInterval(beat, HEARTBEAT_MS).unref();
  return {
    [Symbol.asyncDispose]: () => {
      clearInterval(timer);
      return rm(path, { force: true });
    },
  };
}

/** The files of the running commands with a role. Those of dead ones are removed. */
export async function present(folder: string, role: Role): Promise<string[]> {
  const found: string[] = [];
  for (const name of await readdir(folder)) {
    const [kind, host, pid] = name.split(".");
    if (kind !== role) continue;
    const path = join(folder, name);
    const age = Date.now() - ((await stat(path).catch(() => undefined))?.mtimeMs ?? 0);
    // A suspended writer has no heartbeat. Locks are waited for, so they must expire even if their process id is reused.
    const maxAge = host === HOST && role !== "lock" ? uptime() * 1000 : SILENCE_MS;
    const isAlive = age < maxAge && (host !== HOST || isRunning(Number(pid)));
    if (isAlive) found.push(path);
    else await rm(path, { force: true });
  }
  return found;
}

export async function lockFolder(folder: string, signal: AbortSignal): Promise<AsyncDisposable> {
  for (;;) {
    const own = await announce(folder, "lock");
    if ((await present(folder, "lock")).length <= 1) return own;
    await own[Symbol.asyncDispose]();
    await sleep(Math.random() * 100, undefined, { signal });
  }
}

import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { replace } from "../services/status/status-file.ts";
import { isLocked, lockHolder, lockOperator } from "../store/lock.ts";

const FILE = "page.json";
/** Somebody who clicks twice starts the second one before the first one listens. */
const LISTENS_MS = 20_000;
const LOOK_MS = 200;

/** The first page of a state directory, which later ones find. */
export interface Presence {
  tell(url: string): void;
  end(): void;
}

/** Undefined where there is a page already, or nothing can be written. */
export function takePresence(stateDir: string): Presence | undefined {
  try {
    const lock = lockOperator(stateDir, "page");
    return {
      tell: (url) => replace(stateDir, FILE, JSON.stringify({ url, pid: process.pid }), 0o600),
      end: () => {
        rmSync(join(stateDir, FILE), { force: true });
        lock.release();
      },
    };
  } catch {
    return undefined;
  }
}

/** The address of the page that runs; undefined if none does. */
export async function runningPage(stateDir: string, signal: AbortSignal): Promise<string | undefined> {
  for (const until = Date.now() + LISTENS_MS; isLocked(stateDir, "page") && Date.now() < until;) {
    const told = read(stateDir);
    // A page that was killed has left its address, where anybody may listen now.
    if (told !== undefined && told.pid === lockHolder(stateDir, "page")) return told.url;
    await sleep(LOOK_MS, undefined, { signal });
  }
  return undefined;
}

function read(stateDir: string): { readonly url: string; readonly pid: number } | undefined {
  try {
    return JSON.parse(readFileSync(join(stateDir, FILE), "utf8"));
  } catch {
    return undefined;
  }
}

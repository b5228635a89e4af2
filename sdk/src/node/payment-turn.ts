import { mkdir, open, readFile, rm, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { sleep } from "../abort.ts";
import type { Client } from "../client/client.ts";
import type { TakeTurn } from "../requester/submit/turns.ts";
import { conunPaths } from "./paths.ts";

/** Milliseconds between two looks whether it is one's turn. */
const LOOK_MS = 50;
/** A payment that takes longer is stuck: others go on, and repeat what gets into its way. */
const LONGEST_MS = 120_000;

/**
 * The turns that programs on this machine take to pay from one account: whoever has made the account's file has the turn. A
 * turn saves gas, no more: payments from elsewhere get into each other's way all the same, and are repeated. So it is done
 * without one where the file cannot be made.
 *
 * @param folder Where the files are.
 */
export function paymentTurn(
  { chainId, address }: Pick<Client, "chainId" | "address">,
  folder = join(conunPaths().data, "paying"),
): TakeTurn {
  const path = join(folder, `${chainId}-${address?.toLowerCase()}`);
  return async (signal) => {
    for (const start = performance.now(); performance.now() - start < LONGEST_MS; await sleep(LOOK_MS, signal)) {
      const isOurs = await make(path).catch(() => undefined);
      if (isOurs === undefined) break;
      if (isOurs) return () => rm(path, { force: true });
      if (await isLeft(path)) await rm(path, { force: true });
    }
    return async () => undefined;
  };
}

/** False if somebody else has it. */
async function make(path: string): Promise<boolean> {
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  try {
    const file = await open(path, "wx", 0o600);
    await file.writeFile(String(process.pid)).finally(() => file.close());
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EEXIST") return false;
    throw error;
  }
}

/** Whether the program that made it has ended without removing it, or is stuck. */
async function isLeft(path: string): Promise<boolean> {
  try {
    const [{ mtimeMs }, pid] = await Promise.all([stat(path), readFile(path, "utf8")]);
    if (Date.now() - mtimeMs > LONGEST_MS) return true;
    if (pid === "") return false; // it is being written
    process.kill(Number(pid), 0);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ESRCH";
  }
}

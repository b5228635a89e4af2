/** Keeps the process of a streamed map for its reader's next one, with its program packed, pinned and compiled. */
import { stat } from "node:fs/promises";
import { isDeepStrictEqual } from "node:util";
import type { LoadedProgram, NamedProgram } from "@conun/sdk";
import type { BuildOptions } from "@conun/sdk/node";
import type { Signer } from "ethers";

/** The reader ends an idle process much sooner, unless it has died and a fork of it holds the pipe. */
const MAX_IDLE_MS = 600_000;

let built: { readonly script: unknown; readonly bytes: Uint8Array } | undefined;
let loaded: LoadedProgram | undefined;
let unlocked: { readonly stamp: string; readonly signer: Signer } | undefined;
let isOffered = false;

/** Whether the reader can send a further command. */
export const mayStay = (): boolean => process.env.CONUN_RESIDENT === "1" || staysAfterPoolList();

/** Python asks for the pools before a native or private job, which then needs no second process. */
export const staysAfterPoolList = (): boolean => process.env.CONUN_RESIDENT === "pools";

/** Packs a script unless it equals the last one. Nothing in this process changes the bytes. */
export const reuse: NonNullable<BuildOptions["reuse"]> = async (script, pack) => {
  if (built === undefined || !isDeepStrictEqual(built.script, script)) built = { script, bytes: await pack() };
  return built.bytes;
};

/** Loads a program of {@link reuse} once. The last one is held while the next is loaded, so that they share their code. */
export async function loadOnce(
  program: NamedProgram | string,
  load: () => Promise<LoadedProgram>,
): Promise<LoadedProgram> {
  if (typeof program === "string" || program.bytes !== built?.bytes) return load();
  if (loaded?.bytes !== program.bytes) loaded = await load();
  return loaded;
}

/** Unlocking takes a second by design, so a process that stays does it again only if the keystore has changed. */
export async function unlockOnce(keystore: string, unlock: () => Promise<Signer>): Promise<Signer> {
  const stats = mayStay() ? await stat(keystore, { bigint: true }).catch(() => undefined) : undefined;
  if (stats === undefined) return unlock();
  const stamp = [keystore, stats.ino, stats.size, stats.ctimeNs].join();
  if (unlocked?.stamp !== stamp) unlocked = { stamp, signer: await unlock() };
  return unlocked.signer;
}

/** Called when a command after which the process may stay is complete. */
export function offerToStay(): void {
  isOffered = mayStay();
}

/** The arguments of the next command, which come as a line of JSON. Undefined if the process is to end. */
export async function nextCommand(): Promise<string[] | undefined> {
  if (!isOffered || !process.stdin.readable) return undefined;
  isOffered = false;
  for (const stream of [process.stderr, process.stdout]) stream.write('{"event":"idle"}\n');
  const line = await readLine();
  try {
    const words: unknown = JSON.parse(line);
    return Array.isArray(words) && words.every((word) => typeof word === "string") ? words : undefined;
  } catch {
    return undefined;
  }
}

/** Empty if none comes. What follows the line stays unread, unlike with `readline`: it cancels the command. */
function readLine(): Promise<string> {
  const { stdin } = process;
  return new Promise((resolve) => {
    let read = Buffer.alloc(0);
    const finish = (line: string): void => {
      clearTimeout(timer);
      stdin.off("data", take).off("end", giveUp).off("error", giveUp).pause();
      resolve(line);
    };
    const giveUp = (): void => finish("");
    const take = (data: Buffer): void => {
      read = Buffer.concat([read, data]);
      const end = read.indexOf("\n");
      if (end < 0) return;
      finish(read.toString("utf8", 0, end));
      if (end + 1 < read.length) stdin.unshift(read.subarray(end + 1));
    };
    const timer = setTimeout(giveUp, MAX_IDLE_MS);
    stdin.on("data", take).on("end", giveUp).on("error", giveUp).resume();
  });
}

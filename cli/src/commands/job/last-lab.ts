/** Keeps the connection and the program of a resident process's last scheduled job, for a next one with the same program. */

import { isDeepStrictEqual } from "node:util";
import type { LoadedProgram } from "@conun/sdk";
import type { Measurement } from "@conun/sdk/internal";
import type { Names } from "@conun/sdk/internal/status";
import type { Conun } from "@conun/sdk/node";
import type { Context } from "../../globals.ts";
import type { MapInputs } from "./inputs/inputs.ts";
import { type FileOptions, sendsFiles } from "./inputs/sends-files.ts";

export interface Lab {
  readonly conun: Conun;
  readonly names: Names;
  /** The one with the scheduler. */
  readonly validator: string;
  readonly program: LoadedProgram;
  /** What the trial of a WebAssembly program has found. */
  readonly measured?: Measurement | undefined;
  /** The files that its script imports from the user's folder. */
  readonly imports?: readonly string[];
}

export interface KeyedOptions extends FileOptions {
  /** The reader's digest of all files that the program is built from. */
  readonly programKey?: string | undefined;
  readonly ownProcess?: true;
}

interface Kept {
  readonly lab: Lab;
  readonly config: Context["config"];
  readonly shared: unknown;
  readonly until: number;
}

/** After this time the program is built and stored again, which renews its place in storage. */
const KEPT_MS = 600_000;
/** The key covers the files that these options name, and the others do not change the program. */
const OF_ONE_JOB = ["append", "functionFile", "jsonl", "name", "requirements", "saveFiles", "seed"];

let kept: Kept | undefined;
/** It runs while no job uses the kept connection. */
let idleTimer: NodeJS.Timeout | undefined;

const sharedPartOf = (options: KeyedOptions): unknown =>
  Object.entries(options).filter(([name]) => !OF_ONE_JOB.includes(name));

/** Whether the command's network is that of the last job, and so is known to have a pool. */
export const isInLastLab = ({ config }: Context): boolean =>
  kept !== undefined && Date.now() < kept.until && isDeepStrictEqual(kept.config, config);

/** Whether the key stands for the job's program. It covers neither the files that a job sends nor its own process. */
export const isKeyed = (inputs: Pick<MapInputs, "namesFiles">, options: KeyedOptions): boolean =>
  options.programKey !== undefined && !options.ownProcess && !sendsFiles(inputs, options);

/**
 * The lab of the last job, if this one has the same program and settings. Otherwise its connection is closed.
 * The connection stays open at least until the result is disposed.
 */
export async function lastLab(
  context: Context,
  inputs: Pick<MapInputs, "namesFiles">,
  options: KeyedOptions,
): Promise<(Lab & Disposable) | undefined> {
  clearTimeout(idleTimer);
  const last = kept;
  if (last && isInLastLab(context) && isKeyed(inputs, options) && isDeepStrictEqual(last.shared, sharedPartOf(options)))
    return { ...last.lab, [Symbol.dispose]: () => closeAt(last.until) };
  await close();
  return undefined;
}

/** Takes over the lab's connection. */
export function keepLab({ config }: Context, options: KeyedOptions, lab: Lab): void {
  kept = { lab, config, shared: sharedPartOf(options), until: Date.now() + KEPT_MS };
  closeAt(kept.until);
}

function closeAt(time: number): void {
  // No command runs then that could report a failure.
  idleTimer = setTimeout(() => close().catch(() => undefined), Math.max(0, time - Date.now())).unref();
}

async function close(): Promise<void> {
  const conun = kept?.lab.conun;
  kept = undefined;
  await conun?.[Symbol.asyncDispose]();
}

import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { inputRegion } from "@conun/vm";
import type { Pool } from "@conun/vm/internal/pool";
import { createPool } from "@conun/vm/pool";
import { z } from "zod";
import { readIfThere, writeWhole } from "../store/whole-file.ts";
import { VERSION } from "../version.ts";
import { measurePower } from "./power.ts";
import { PROGRAMS } from "./programs.ts";

const FILE = "speed.json";
const TIMEOUT_MS = 60_000;
const LIMITS = { steps: 10n ** 12n, pages: 4096, outputBytes: 1024 };
/** How long the machine is looked at before it has anything to do. */
const IDLE_MS = 500;

const speedSchema = z.object({
  version: z.string(),
  cores: z.number(),
  /** Of one core while all of them work: the mean over different programs. */
  stepsPerSecond: z.number().positive(),
  /** Watts that the processor drew more than before; where that cannot be measured, what somebody said of the machine. */
  watts: z.number().positive().optional(),
  /** Unix milliseconds. */
  measuredAt: z.number(),
});

/** How fast a machine is, and what that takes. */
export type Speed = z.infer<typeof speedSchema>;

/** The machine's speed with so many tasks at a time: as it was measured once, or measured now, which takes some seconds. */
export async function speedOf(
  stateDir: string,
  cores: number,
  signal: AbortSignal,
  onMeasure: () => void = () => undefined,
): Promise<Speed> {
  const path = join(stateDir, FILE);
  const known = await readSpeed(path);
  if (known?.cores === cores && known.version === VERSION) return known;
  onMeasure();
  const speed = await measure(cores, signal);
  await keepSpeed(stateDir, speed);
  return speed;
}

/** Keeps what is known of a machine. Somebody who may not write there is asked and measured again next time. */
export async function keepSpeed(stateDir: string, speed: Speed): Promise<void> {
  await writeWhole(join(stateDir, FILE), Buffer.from(JSON.stringify(speed))).catch(() => undefined);
}

/** The speed that was measured last, with whatever cores; undefined if none was. */
export function knownSpeed(stateDir: string): Promise<Speed | undefined> {
  return readSpeed(join(stateDir, FILE));
}

async function readSpeed(path: string): Promise<Speed | undefined> {
  const bytes = await readIfThere(path);
  if (bytes === undefined) return undefined;
  try {
    return speedSchema.parse(JSON.parse(Buffer.from(bytes).toString("utf8")));
  } catch {
    return undefined;
  }
}

async function measure(cores: number, signal: AbortSignal): Promise<Speed> {
  await using pool = createPool({ size: cores, taskTimeoutMs: TIMEOUT_MS });
  await pool.start();
  const idle = await measurePower();
  if (idle !== undefined) await sleep(IDLE_MS, undefined, { signal });
  const idleWatts = await idle?.();
  const loaded = await measurePower();
  const speeds: number[] = [];
  for (const program of Object.values(PROGRAMS)) speeds.push(await runEverywhere(pool, program, cores, signal));
  const loadedWatts = await loaded?.();
  const stepsPerSecond = Math.exp(speeds.reduce((sum, speed) => sum + Math.log(speed), 0) / speeds.length);
  const more = (loadedWatts ?? 0) - (idleWatts ?? 0);
  return { version: VERSION, cores, stepsPerSecond, ...(more > 0 ? { watts: more } : {}), measuredAt: Date.now() };
}

/** Steps a second of a core while all cores run the same program. */
async function runEverywhere(pool: Pool, program: string, cores: number, signal: AbortSignal): Promise<number> {
  const { programId } = await pool.load(Buffer.from(program, "base64"), { signal });
  const region = inputRegion({ stdin: new Uint8Array() });
  const one = async () => {
    const began = performance.now();
    const { steps } = await pool.run(programId, region, LIMITS, { signal });
    return (Number(steps) * 1000) / (performance.now() - began);
  };
  const speeds = await Promise.all(Array.from({ length: cores }, one));
  return speeds.reduce((sum, speed) => sum + speed, 0) / cores;
}

import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";

/** Where Linux counts the energy of processors. Mostly only root can read it. */
const COUNTERS = "/sys/class/powercap";
/** Zones at the top; what is below them is part of them. */
const ZONE = /^intel-rapl:\d+$/;
/** The name of a processor's. Many laptops have `psys` beside it: the whole platform, the processor once more. */
const PROCESSOR = /^package-/;

interface Counter {
  readonly microjoules: number;
  /** Where it begins again from zero. */
  readonly range: number;
}

/** Begins to measure; the function that it gives says the average watts since then. Undefined where nothing tells. */
export async function measurePower(
  folder = COUNTERS,
  clock = () => performance.now(),
): Promise<(() => Promise<number | undefined>) | undefined> {
  const before = await readCounters(folder);
  const began = clock();
  if (before === undefined) return undefined;
  return async () => {
    const after = await readCounters(folder);
    const seconds = (clock() - began) / 1000;
    if (after?.length !== before.length || seconds <= 0) return undefined;
    const joules = after.reduce((sum, { microjoules, range }, i) => {
      const used = microjoules - (before[i]?.microjoules ?? 0);
      return sum + (used < 0 ? used + range : used) / 1e6;
    }, 0);
    return joules / seconds;
  };
}

async function readCounters(folder: string): Promise<readonly Counter[] | undefined> {
  try {
    const counters: Counter[] = [];
    for (const zone of (await readdir(folder)).filter((name) => ZONE.test(name)).sort()) {
      const read = (file: string) => readFile(join(folder, zone, file), "utf8");
      if (!PROCESSOR.test(await read("name"))) continue;
      counters.push({ microjoules: Number(await read("energy_uj")), range: Number(await read("max_energy_range_uj")) });
    }
    return counters.length === 0 ? undefined : counters;
  } catch {
    return undefined;
  }
}

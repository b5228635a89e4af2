import { ownSeconds } from "../lib/processes.ts";

const LOOK_MS = 50;

/** The CPU time that some processes use during some work. It looks often, because processes start and end meanwhile. */
export async function cpuSecondsDuring<T>(
  pids: () => readonly number[],
  work: () => Promise<T>,
): Promise<{ readonly seconds: number; readonly result: T }> {
  const used = new Map<number, number>();
  const look = (): number => {
    for (const pid of pids()) used.set(pid, Math.max(used.get(pid) ?? 0, ownSeconds(pid)));
    return [...used.values()].reduce((sum, seconds) => sum + seconds, 0);
  };
  const before = look();
  const looking = setInterval(look, LOOK_MS);
  const result = await work().finally(() => clearInterval(looking));
  return { seconds: look() - before, result };
}

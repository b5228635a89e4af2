/** What the machines of a closed network really use: `docs/reference/storage.md`, "Heartbeats". */
import * as z from "zod/mini";

/** How far back a storage service keeps each machine's load. */
export const LOAD_HISTORY_SECONDS = 3_600;

/** The use of a whole machine, by all of its programs. */
export interface MachineLoad {
  /** The mean of all threads since the heartbeat before, from 0 to 100. */
  readonly cpuPercent: number;
  readonly threads: number;
  readonly usedMib: number;
  readonly totalMib: number;
}

/** `age` is in seconds. */
export type LoadSample = readonly [age: number, cpuPercent: number, usedMib: number];

export interface LoadHistory extends Pick<MachineLoad, "threads" | "totalMib"> {
  /** The oldest first. */
  readonly samples: readonly LoadSample[];
}

const size = z.int().check(z.positive());
const load = z
  .object({
    cpuPercent: z.int().check(z.gte(0), z.lte(100)),
    threads: size,
    usedMib: z.int().check(z.gte(0)),
    totalMib: size,
  })
  .check(z.refine(({ usedMib, totalMib }) => usedMib <= totalMib));
const reportSchema = z.object({ load });

/** The load in a heartbeat's report; undefined if it has none, or a malformed one. */
export function loadIn(report: string): MachineLoad | undefined {
  try {
    return reportSchema.safeParse(JSON.parse(report)).data?.load;
  } catch {
    return undefined;
  }
}

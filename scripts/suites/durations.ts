// test/durations.json: what each job costs, and when it last passed. It is committed.
import { readFileSync, renameSync, writeFileSync } from "node:fs";
import { at } from "../lib/workspace.ts";
import type { TestJob } from "./jobs.ts";
import type { Tier } from "./tiers.ts";

const FILE = at("test", "durations.json");
/** Assumed for a job without a record. A long one that starts last leaves cores idle; a short one that starts early does not. */
const UNRECORDED_SECONDS: Readonly<Record<Tier, number>> = { unit: 0, integration: 0, e2e: 200, soak: 200 };

/** A job's last recorded pass. Times are scaled to the reference machine. */
export interface Duration {
  /** From start to end, beside other jobs. */
  readonly seconds: number;
  /** CPU seconds of all its processes. Only Linux reports them. */
  readonly cpu?: number | undefined;
  /** The commit that was checked out. */
  readonly passed?: string;
  /** The digest of its inputs, if the job can be skipped while they are unchanged. */
  readonly inputs?: string | undefined;
}

export type Durations = Readonly<Record<string, Duration>>;

export const readDurations = (file = FILE): Durations => JSON.parse(readFileSync(file, "utf8")) as Durations;

/** One line per job, so that branches merge. The file is replaced in one step, because a run may be stopped at any time. */
export function writeDurations(durations: Durations, file = FILE): void {
  const lines = Object.keys(durations)
    .sort()
    .map((name) => `  ${JSON.stringify(name)}: ${JSON.stringify(durations[name])}`);
  writeFileSync(`${file}.new`, `{\n${lines.join(",\n")}\n}\n`);
  renameSync(`${file}.new`, file);
}

export function longestFirst<T extends Pick<TestJob, "name" | "tier">>(jobs: readonly T[], durations: Durations): T[] {
  const secondsOf = ({ name, tier }: T): number => durations[name]?.seconds ?? UNRECORDED_SECONDS[tier];
  return jobs.toSorted((a, b) => secondsOf(b) - secondsOf(a));
}

import { readFileSync, writeFileSync } from "node:fs";
import { at } from "../lib/workspace.ts";
import type { TestJob } from "./jobs.ts";
import type { Tier } from "./tiers.ts";

/** Seconds per test job. It is committed, so that a fresh clone schedules well; it decides only the order. */
const FILE = at("test", "durations.json");
/** The order of shorter jobs does not matter. */
const MIN_SECONDS = 10;
/** Assumed for a job without a record. A long one that starts last leaves cores idle; a short one that starts early does not. */
const UNRECORDED_SECONDS: Readonly<Record<Tier, number>> = { unit: 0, integration: 0, e2e: 200, soak: 200 };

export type Durations = Readonly<Record<string, number>>;

export const readDurations = (): Durations => JSON.parse(readFileSync(FILE, "utf8")) as Durations;

export function recordDurations(measured: Durations): void {
  const entries = Object.entries({ ...readDurations(), ...measured })
    .filter(([, seconds]) => seconds >= MIN_SECONDS)
    .map(([name, seconds]) => [name, Math.round(seconds)]);
  writeFileSync(FILE, `${JSON.stringify(Object.fromEntries(entries.sort()), undefined, 2)}\n`);
}

export function longestFirst<T extends Pick<TestJob, "name" | "tier">>(jobs: readonly T[], durations: Durations): T[] {
  const secondsOf = ({ name, tier }: T): number => durations[name] ?? UNRECORDED_SECONDS[tier];
  return jobs.toSorted((a, b) => secondsOf(b) - secondsOf(a));
}

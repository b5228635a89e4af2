import { readFileSync, writeFileSync } from "node:fs";
import { at } from "../lib/workspace.ts";

/** Seconds per test job. It is committed, so that a fresh clone schedules well; it decides only the order. */
const FILE = at("test", "durations.json");
/** The order of shorter jobs does not matter. */
const MIN_SECONDS = 10;

export type Durations = Readonly<Record<string, number>>;

export const readDurations = (): Durations => JSON.parse(readFileSync(FILE, "utf8")) as Durations;

export function recordDurations(measured: Durations): void {
  const entries = Object.entries({ ...readDurations(), ...measured })
    .filter(([, seconds]) => seconds >= MIN_SECONDS)
    .map(([name, seconds]) => [name, Math.round(seconds)]);
  writeFileSync(FILE, `${JSON.stringify(Object.fromEntries(entries.sort()), undefined, 2)}\n`);
}

export const longestFirst = <T extends { readonly name: string }>(jobs: readonly T[], durations: Durations): T[] =>
  jobs.toSorted((a, b) => (durations[b.name] ?? 0) - (durations[a.name] ?? 0));

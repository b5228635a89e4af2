import { readdirSync, readFileSync } from "node:fs";
import type { Saved, SavedRow } from "../../../bench/lib/report.ts";
import { at } from "../../lib/workspace.ts";

/** The names of all benchmarks that have saved results. */
export const savedBenchmarks = (): string[] =>
  readdirSync(at("bench/results")).flatMap((file) => (file.endsWith(".json") ? [file.slice(0, -5)] : []));

/** A benchmark's saved results. A row with several values becomes one row for each, named `row@condition`. */
export function resultsOf(name: string): Saved {
  const { conditions, rows } = JSON.parse(readFileSync(at("bench/results", `${name}.json`), "utf8")) as Saved;
  return { conditions, rows: rows.flatMap(byCondition) };
}

function byCondition({ values, ...row }: SavedRow): SavedRow[] {
  if (values === undefined) return [row];
  return Object.entries(values).map(([condition, value]) => ({ ...row, name: `${row.name}@${condition}`, value }));
}

import { readdirSync, readFileSync } from "node:fs";
import type { Conditions, Row } from "../../../bench/lib/report.ts";
import { at } from "../../lib/workspace.ts";

/** A saved figure. It has a date if it was measured in another run than the file's latest. */
export type Figure = Row & { readonly date?: string };

/** A file of bench/results. */
export interface Results {
  readonly conditions: Conditions;
  readonly rows: readonly Figure[];
}

/** The names of all benchmarks that have saved results. */
export const savedBenchmarks = (): string[] =>
  readdirSync(at("bench/results")).flatMap((file) => (file.endsWith(".json") ? [file.slice(0, -5)] : []));

/** A benchmark's saved results. A row with several values becomes one row for each, named `row@condition`. */
export function resultsOf(name: string): Results {
  const { conditions, rows } = JSON.parse(readFileSync(at("bench/results", `${name}.json`), "utf8")) as Results;
  return { conditions, rows: rows.flatMap(byCondition) };
}

function byCondition({ values, ...row }: Figure): Figure[] {
  if (values === undefined) return [row];
  return Object.entries(values).map(([condition, value], i) => {
    // `goal` is that of the first condition. A note names the goals of others.
    const noted = row.note?.match(`^goal by ${condition}: ([\\d,]+)$`)?.[1]?.replaceAll(",", "");
    const other = noted === undefined ? null : Number(noted);
    return { ...row, name: `${row.name}@${condition}`, value, goal: i === 0 ? row.goal : other };
  });
}

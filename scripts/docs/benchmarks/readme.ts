import { readFileSync } from "node:fs";
import { at } from "../../lib/workspace.ts";
import { type Page, table } from "../page.ts";
import { resultsOf } from "./results.ts";

const FILE = "README.md";
const TABLE = /^\| Job \| Compared with \| Time \|\n(\|.*\n)+/m;

/** At most eight rows of benchmarks. Each must be a ratio of the medians of three runs, as the README says. */
const HEADLINES: readonly (readonly [job: string, peer: string, benchmark: string, row: string])[] = [
  ["32 tasks that wait 20 s, or 100 s on the slow machine of a lab", "HyperQueue", "lab", "uneven_over_hyperqueue"],
  ["160 tasks that wait 20 s, on a lab's 16 threads", "HyperQueue", "lab", "over_hyperqueue"],
  ["400 tasks that wait 0.2 s, on the same", "HyperQueue", "lab", "short_over_hyperqueue"],
  ["200 native Python tasks that compute for 0.5 s, in a lab", "Dask", "python", "native_over_dask"],
  ["64 sandboxed Python tasks that compute for 0.3 s, in a lab", "Dask", "python", "lab_map_over_dask"],
  ["One tiny Python call in a lab, until its result", "Dask", "python", "call_over_dask"],
  ["64 sandboxed scikit-learn fits of 0.5 s, on a local market", "Dask", "python", "sklearn_over_dask"],
  [
    "A Snakemake workflow over 1 GB of reads, in a lab",
    "Snakemake on the same cores",
    "workflows",
    "workflow_over_local",
  ],
];

function ratioOf(benchmark: string, name: string): string {
  const row = resultsOf(benchmark).rows.find((saved) => saved.name === name);
  if (row === undefined) throw new Error(`${FILE} needs the row ${name} of the benchmark ${benchmark}`);
  return `${row.value.toFixed(2)}×`;
}

/** The README, with its table of figures rewritten from the saved results. */
export const readmePage: Page = {
  file: FILE,
  make: () => {
    const readme = readFileSync(at(FILE), "utf8");
    if (!TABLE.test(readme)) throw new Error(`${FILE} has no table of measurements`);
    const lines = HEADLINES.map(([job, peer, benchmark, row]) => [job, peer, ratioOf(benchmark, row)]);
    return readme.replace(TABLE, () => table(["Job", "Compared with", "Time"], lines));
  },
};

// Prints the time of each stage and CI's last line: `summary.ts EXIT_CODE SECONDS STAGE ...`, in the folder of the stages.
import { readFileSync } from "node:fs";
import { type Counts, formatCounts, readResult, stageLine } from "./results.ts";

type Stages = Readonly<Record<string, { readonly dependencies?: readonly (string | { readonly script: string })[] }>>;

const [status, seconds, ...requested] = process.argv.slice(2);
const { wireit } = JSON.parse(readFileSync("package.json", "utf8")) as { wireit: Stages };
const names = new Set(requested);
for (const name of names) {
  for (const one of wireit[name]?.dependencies ?? []) names.add(typeof one === "string" ? one : one.script);
}

const runBegan = Date.now() - (Number(seconds) + 1) * 1000;
const hasPassed = status === "0";
// After a failure, an older result may belong to a stage that this run never reached.
const results = [...names]
  .flatMap((name) => readResult(name) ?? [])
  .filter(({ began }) => hasPassed || began >= runBegan)
  .sort((a, b) => a.began - b.began);
const sum = (key: keyof Counts): number => results.reduce((total, result) => total + result[key], 0);
const total = { passed: sum("passed"), failed: Math.max(sum("failed"), hasPassed ? 0 : 1), skipped: sum("skipped") };
const lines = results.map((result) => stageLine(result) + (result.began < runBegan ? "  (inputs unchanged)" : ""));
process.stdout.write(["", ...lines, `Took ${seconds} s`, formatCounts(total), ""].join("\n"));
process.exitCode = total.failed === 0 ? 0 : 1;

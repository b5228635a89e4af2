// Tiny Snakemake jobs through a lab's scheduler, with two machines of one thread. They take turns with a local run.
import { execFile } from "node:child_process";
import { mkdtemp } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { at } from "../../scripts/lib/workspace.ts";
import { pythonWithRequirements, SAVES_BYTECODE } from "../../test/lib/python-requirements.ts";
import { withDesktops } from "../lab/desktops.ts";
import { median, round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { repeat, secondsRow } from "../python/lab.ts";

const LOCAL = ["--cores", "2"];
const IN_LAB = ["--executor", "conun", "--jobs", "100"];
const CASES = [
  { workflow: "wide", goal: 2 },
  { workflow: "deep", goal: 1.5 },
] as const;

const execute = promisify(execFile);

export async function snakemakeRows(context: BenchContext): Promise<Row[]> {
  const { signal } = context;
  const python = await pythonWithRequirements();
  const measure: Parameters<typeof withDesktops<Row[]>>[1] = async ({ lab }) => {
    const user = await lab.user("student");
    const commands = { CONUN_COMMAND: at("bin", "conun"), PYTHONPATH: at("python", "src") };
    const env = { ...process.env, ...SAVES_BYTECODE, ...user.env, ...commands };
    const time = async (workflow: string, flags: readonly string[]): Promise<number> => {
      const cwd = await mkdtemp(join(user.folder, `${workflow}-`));
      const snakefile = at("bench", "breadth", "workflows", `${workflow}.smk`);
      const start = performance.now();
      await execute(python, ["-m", "snakemake", "--snakefile", snakefile, ...flags], { cwd, env, signal });
      return (performance.now() - start) / 1000;
    };
    // Both machines load the image.
    await time("wide", IN_LAB);
    const rows: Row[] = [];
    for (const { workflow, goal } of CASES) {
      const name = `snakemake_${workflow}`;
      context.log(name);
      const { local, own } = await repeat(context, async () => ({
        local: await time(workflow, LOCAL),
        own: await time(workflow, IN_LAB),
      }));
      const ratio = { name: `${name}_over_local`, value: round(median(own) / median(local)), unit: "x local", goal };
      rows.push(ratio, secondsRow(name, own), secondsRow(`${name}_local`, local, "Snakemake with two cores"));
    }
    return rows;
  };
  return withDesktops(signal, measure, { machines: 2, threads: 1 });
}

// Snakemake's own test workflows, locally and in a lab. SNAKEMAKE_TESTS names the folder `tests` of its repository.
import { cpSync, existsSync, readdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { at } from "../../scripts/lib/workspace.ts";
import { startLab } from "../../test/lib/lab.ts";
import { startDesktop, startPython, succeeded } from "../../test/lib/snakemake.ts";
import type { BenchContext, Row } from "../lib/report.ts";

interface Outcome {
  readonly test: string;
  readonly hasPassed: boolean;
  readonly expectsFailure: boolean;
  readonly log: string;
}

/** What Snakemake's tests say once a workflow has succeeded. */
const OTHER_FILES = /^E +AssertionError: (wrong result produced|expected file .* not produced)/m;
const REFUSED = /cannot run on CONUN|cannot be sent|CONUN supports neither|Add --conun-private|can run this job/;

function outcomesIn(folder: string): Outcome[] {
  const read = (name: string): string => readFileSync(join(folder, name), "utf8");
  return readdirSync(folder)
    .filter((name) => name.endsWith(".json"))
    .map((name) => ({ ...JSON.parse(read(name)), log: read(name.replace(/json$/, "log")) }));
}

const namesOf = (outcomes: readonly Outcome[]): string => outcomes.map(({ test }) => test.split("::")[1]).join(", ");

export async function testRows({ log }: BenchContext): Promise<Row[]> {
  const tests = process.env.SNAKEMAKE_TESTS ?? "";
  if (!existsSync(join(tests, "common.py")))
    throw new Error("SNAKEMAKE_TESTS must name the folder `tests` in a clone of Snakemake's repository");
  await using lab = await startLab("conun network start lab --closed --trusted");
  for (const name of ["pc1", "pc2"]) await startDesktop(lab, name);
  const laptop = await lab.user("student");
  const folder = join(laptop.folder, "snakemake");
  cpSync(tests, join(folder, "tests"), { recursive: true, verbatimSymlinks: true });
  // The tests set PYTHONPATH to their working folder.
  for (const name of ["conun", "snakemake_executor_plugin_conun"])
    symlinkSync(at("python/src", name), join(folder, name));
  const runWith = async (executor: string, chosen: readonly Outcome[]): Promise<Outcome[]> => {
    const args = [at("bench/workflows/snakemake_tests.py"), executor, folder, ...chosen.map(({ test }) => test)];
    await succeeded(startPython(laptop, folder, args));
    return outcomesIn(join(folder, `results-${executor}`));
  };

  const local = await runWith("local", []);
  const chosen = local.filter((one) => one.hasPassed && !one.expectsFailure && one.log.includes("Finished job"));
  if (chosen.length === 0) throw new Error("none of Snakemake's tests passes locally");
  log(`${chosen.length} of ${local.length} tests run a workflow that succeeds locally`);
  const failed = (await runWith("conun", chosen)).filter(({ hasPassed }) => !hasPassed);
  const silent = failed.filter((one) => OTHER_FILES.test(one.log));
  const refused = failed.filter((one) => !silent.includes(one) && REFUSED.test(one.log));
  const others = failed.filter((one) => !silent.includes(one) && !refused.includes(one));
  log(`refused: ${namesOf(refused)}`);
  const same = chosen.length - failed.length;
  const note = `${same} of ${chosen.length}; ${refused.length} were refused`;
  return [
    { name: "workflows_same_share", value: same / chosen.length, unit: "of workflows", goal: 0.9, note },
    { name: "workflows_silent", value: silent.length, unit: "workflows", goal: 0, note: namesOf(silent) },
    { name: "workflows_failed", value: others.length, unit: "workflows", goal: null, note: namesOf(others) },
  ];
}

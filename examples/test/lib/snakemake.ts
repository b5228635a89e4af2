import { spawnSync } from "node:child_process";
import { cpSync, readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { at } from "../../../scripts/lib/workspace.ts";
import { startLab } from "../../../test/lib/lab.ts";
import { jobThatLogs, ON_CONUN, postedBy, startDesktop, startPython, succeeded } from "../../../test/lib/snakemake.ts";
import { hostChannel } from "./host-channel.ts";

/** Keeps a task running on the doomed worker, so that the kill hits it at any speed. */
const HOLD = 'shell.suffix("; if [ -e /mnt/share/doomed ]; then echo holding; sleep 86400; fi")\n';

/**
 * Runs the example locally, then in a lab that loses a worker during a task, and checks that the results are equal.
 *
 * @returns The milliseconds of each run.
 */
export async function compareWithLocalRun(
  megabytes: number,
  samples: number,
): Promise<{ localMs: number; labMs: number }> {
  const channel = await hostChannel(["minimap2", "samtools"]);
  await using lab = await startLab();
  const laptop = await lab.user("student");
  const path = (name: string): string => join(laptop.folder, "workflow", name);
  const read = (name: string): string => readFileSync(path(name), "utf8");
  const python = (...args: string[]) => startPython(laptop, path(""), args);
  for (const name of ["Snakefile", "environment.yml", "envs", "generate.py", "scripts"]) {
    cpSync(at(`examples/snakemake/${name}`), path(name), { recursive: true });
  }
  writeFileSync(path("environment.yml"), read("environment.yml").replace("bioconda", channel));
  await succeeded(python("generate.py", `--megabytes=${megabytes}`, `--samples=${samples}`));
  const localStart = performance.now();
  await succeeded(python("-m", "snakemake", "--cores", "2"));
  const localMs = performance.now() - localStart;
  renameSync(path("results"), path("local"));

  writeFileSync(path("Snakefile"), HOLD + read("Snakefile"));
  const doomed = await startDesktop(lab, "doomed");
  const labStart = performance.now();
  const snakemake = await python(...ON_CONUN);
  await jobThatLogs(laptop, snakemake, "holding");
  await startDesktop(lab, "survivor");
  await doomed.end("SIGKILL");
  await succeeded(snakemake);
  const labMs = performance.now() - labStart;

  expect(postedBy(snakemake)).to.have.length(2 * samples + 1);
  expect(readdirSync(path("results"))).to.have.length(2 * samples + 1);
  const diff = spawnSync("diff", ["-r", path("local"), path("results")], { encoding: "utf8" });
  expect(diff.status, diff.stdout).to.equal(0);
  expect(read("results/summary.csv").match(/^s(\d),.*,chr\1$/gm)).to.have.length(samples);
  expect(read("logs/s1.txt")).to.contain("CMD: minimap2");
  return { localMs, labMs };
}

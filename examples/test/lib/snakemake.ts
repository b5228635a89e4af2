import { spawnSync } from "node:child_process";
import { cpSync, readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { at } from "../../../scripts/lib/workspace.ts";
import { type Computer, startLab } from "../../../test/lib/lab.ts";
import type { Program } from "../../../test/lib/process.ts";
import { jobThatLogs, ON_CONUN, postedBy, startDesktop, startPython, succeeded } from "../../../test/lib/snakemake.ts";
import { hostChannel } from "./host-channel.ts";

/** Keeps a task running on the doomed worker, so that the kill hits it at any speed. */
const HOLD = 'shell.suffix("; if [ -e /mnt/share/doomed ]; then echo holding; sleep 86400; fi")\n';

/** The example in a folder on a user's computer. */
export class Example {
  readonly #laptop: Computer;

  constructor(laptop: Computer) {
    this.#laptop = laptop;
  }

  path(name: string): string {
    return join(this.#laptop.folder, "workflow", name);
  }

  read(name: string): string {
    return readFileSync(this.path(name), "utf8");
  }

  python(...args: string[]): Promise<Program> {
    return startPython(this.#laptop, this.path(""), args);
  }

  async generate(megabytes: number, samples: number): Promise<void> {
    const channel = await hostChannel(["minimap2", "samtools"]);
    for (const name of ["Snakefile", "environment.yml", "envs", "generate.py", "scripts"]) {
      cpSync(at(`examples/snakemake/${name}`), this.path(name), { recursive: true });
    }
    writeFileSync(this.path("environment.yml"), this.read("environment.yml").replace("bioconda", channel));
    await succeeded(this.python("generate.py", `--megabytes=${megabytes}`, `--samples=${samples}`));
  }

  /** Leaves its results in the folder `local`. */
  async runLocally(): Promise<void> {
    await succeeded(this.python("-m", "snakemake", "--cores", "2"));
    renameSync(this.path("results"), this.path("local"));
  }

  expectLocalResults(): void {
    const diff = spawnSync("diff", ["-r", this.path("local"), this.path("results")], { encoding: "utf8" });
    expect(diff.status, diff.stdout).to.equal(0);
  }
}

/** Runs the example locally, then in a lab that loses a worker during a task, and checks that the results are equal. */
export async function compareWithLocalRun(megabytes: number, samples: number): Promise<void> {
  await using lab = await startLab();
  const laptop = await lab.user("student");
  const example = new Example(laptop);
  await example.generate(megabytes, samples);
  await example.runLocally();

  writeFileSync(example.path("Snakefile"), HOLD + example.read("Snakefile"));
  const doomed = await startDesktop(lab, "doomed");
  const snakemake = await example.python(...ON_CONUN);
  await jobThatLogs(laptop, snakemake, "holding");
  await startDesktop(lab, "survivor");
  await doomed.end("SIGKILL");
  await succeeded(snakemake);

  expect(postedBy(snakemake)).to.have.length(2 * samples + 1);
  expect(readdirSync(example.path("results"))).to.have.length(2 * samples + 1);
  example.expectLocalResults();
  expect(example.read("results/summary.csv").match(/^s(\d),.*,chr\1$/gm)).to.have.length(samples);
  expect(example.read("logs/s1.txt")).to.contain("CMD: minimap2");
}

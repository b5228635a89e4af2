// Snakemake with the plugin, on a user's computer in a lab.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { at } from "../../scripts/lib/workspace.ts";
import { scriptOf } from "./command.ts";
import type { Computer, Lab } from "./lab.ts";
import { type Program, startCommand } from "./process.ts";
import { pythonWithRequirements, SAVES_BYTECODE } from "./python-requirements.ts";
import { until } from "./until.ts";

export const ON_CONUN = ["-m", "snakemake", "--executor", "conun", "--jobs", "50"];

/** Starts Python with this machine's variables, which may name mirrors for the packages of an image. */
export async function startPython(laptop: Computer, cwd: string, args: readonly string[]): Promise<Program> {
  const command = join(laptop.folder, "conun");
  const script = `#!/bin/sh\nexec "${process.execPath}" --conditions=conun-source "${scriptOf("cli/src/main.ts")}" "$@"\n`;
  writeFileSync(command, script, { mode: 0o700 });
  const env = {
    ...process.env,
    ...SAVES_BYTECODE,
    ...laptop.env,
    PYTHONPATH: at("python/src"),
    CONUN_COMMAND: command,
  };
  return startCommand(await pythonWithRequirements(), args, { name: "python", folder: laptop.folder, cwd, env });
}

export async function succeeded(started: Program | Promise<Program>): Promise<Program> {
  const program = await started;
  if ((await program.ended) !== 0) throw new Error(`${program.out}${program.log}`);
  return program;
}

/** A worker with two threads, whose /mnt/share has an empty file with the worker's name. */
export async function startDesktop(lab: Lab, name: string): Promise<Program> {
  const share = lab.computer(`${name}-share`).folder;
  writeFileSync(join(share, name), "");
  const env = { CONUN_WORK_CORES: "2", CONUN_CONTAINERS_MOUNTS: `share=${share}` };
  return lab.desktop(name, await lab.invite(`${name} --worker --machines 1`), { env });
}

/** The CONUN job of each Snakemake job. */
export const postedBy = (snakemake: Program): string[] =>
  snakemake.log.match(/(?<=is (task \d+ of )?CONUN job )0x\w+/g) ?? [];

/** Waits until a task of the workflow has logged a text, and returns its job. */
export async function jobThatLogs(laptop: Computer, snakemake: Program, text: string): Promise<string> {
  const followers = new Map<string, Program>();
  let hasEnded = false;
  void snakemake.ended.then(() => {
    hasEnded = true;
  });
  const find = (): string | undefined => {
    if (hasEnded) throw new Error(`Snakemake has ended:\n${snakemake.log}`);
    for (const id of postedBy(snakemake)) {
      if (!followers.has(id)) followers.set(id, laptop.start(`conun job logs ${id} -f`));
    }
    return [...followers].find(([, follower]) => follower.out.includes(text))?.[0];
  };
  const jobId = await until(`a task logs "${text}"`, find, { seconds: 900, context: () => snakemake.log });
  await Promise.all(followers.values().map((follower) => follower.end()));
  return jobId;
}

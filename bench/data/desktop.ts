// A closed network with a real validator, one desktop and one user, all on this machine.
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { startLab } from "../../test/lib/lab.ts";
import { testImage } from "../../test/lib/podman.ts";
import type { Program } from "../../test/lib/process.ts";

export const GB = 1e9;

export interface OneDesktop {
  /** The user's working directory. */
  readonly folder: string;
  readonly validator: Program;
  readonly worker: Program;
  /** Starts a job that runs a shell script on each file of the folder `inputs`, with its results in `INPUTS-out`. */
  map(inputs: string, script: string, ...options: string[]): Program;
  /** The tasks of all the user's jobs on the chain, including trials and checks. */
  postedTasks(): Promise<number>;
}

/** Runs a script that must succeed, and returns its output. */
export async function shell(script: string, cwd: string, signal: AbortSignal): Promise<string> {
  return (await promisify(execFile)("sh", ["-ec", script], { cwd, signal })).stdout.trim();
}

/** A script that writes `FOLDER/data`, which does not compress. */
export const randomInput = (folder: string, bytes: number): string =>
  `mkdir ${folder}; head -c ${bytes} /dev/zero | openssl enc -aes-128-ctr -pbkdf2 -nosalt -k ${folder} > ${folder}/data; sync ${folder}/data`;

export async function succeeded(command: Program): Promise<void> {
  if ((await command.ended) !== 0) throw new Error(`the job has failed:\n${command.log}`);
}

export async function withDesktop<T>(signal: AbortSignal, work: (desktop: OneDesktop) => Promise<T>): Promise<T> {
  await using lab = await startLab();
  signal.addEventListener("abort", () => void lab[Symbol.asyncDispose](), { once: true });
  const worker = await lab.desktop("desktop", await lab.invite("desktops --worker --machines 1"));
  const user = await lab.user("student");
  const image = await testImage(join(lab.server.folder, "image"), ["sh", "cat", "head", "seq", "cksum"]);
  const command = ["conun", "job", "map", "--image", image, "--final", "--yes"];
  const map = (inputs: string, script: string, ...options: string[]): Program =>
    user.start([...command, inputs, "--out", `${inputs}-out`, ...options, "--", "sh", "-c", script]);
  const postedTasks = async (): Promise<number> => {
    const { jobs } = JSON.parse((await user.run("conun job list --output json")).out) as { jobs: { tasks: number }[] };
    return jobs.reduce((sum, { tasks }) => sum + tasks, 0);
  };
  return await work({ folder: user.folder, validator: lab.validator, worker, map, postedTasks });
}

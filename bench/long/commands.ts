// The commands of this checkout, as a user runs them.
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import type { JobId, LongRun } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import { at } from "../../scripts/lib/workspace.ts";

export type Variables = Readonly<Record<string, string>>;

const execute = promisify(execFile);

/** Runs a command to its end, and returns the last line of its output as JSON. */
export async function command<T>(
  name: "conun" | "conun-worker",
  args: readonly string[],
  env: Variables,
  input = "",
): Promise<T> {
  const running = execute(at("bin", name), [...args, "--yes", "--output", "json"], { env: { ...process.env, ...env } });
  running.child.stdin?.end(input);
  return JSON.parse((await running).stdout.trimEnd().split("\n").at(-1) ?? "") as T;
}

/** Posts one task with a budget of 5 CON. The requester's process has ended when this returns. */
export async function submitTask(program: string, input: string, env: Variables, ...more: string[]): Promise<JobId> {
  const args = ["job", "map", program, "--lines", "-", "--budget", "5", "--no-wait", ...more];
  return (await command<{ jobId: JobId }>("conun", args, env, input)).jobId;
}

/** A handle that is only read: the relay drives the run. */
export async function observe(conun: Conun, jobId: JobId): Promise<LongRun> {
  const run = await conun.longRun(await conun.attach(jobId));
  if (run === undefined) throw new Error(`job ${jobId} has no checkpoints`);
  return run;
}

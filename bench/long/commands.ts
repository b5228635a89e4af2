// The commands of this checkout, as a user runs them.
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import type { JobId, LongRun } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import { at } from "../../scripts/lib/workspace.ts";

type Variables = Readonly<Record<string, string>>;

const execute = promisify(execFile);

/** Posts one task with a budget of 5 CON. The requester's process has ended when this returns. */
export async function submitTask(program: string, input: string, env: Variables, ...more: string[]): Promise<JobId> {
  const args = ["job", "map", program, "--lines", "-", "--budget", "5", "--no-wait", ...more];
  const running = execute(at("bin", "conun"), [...args, "--yes", "--output", "json"], {
    env: { ...process.env, ...env },
  });
  running.child.stdin?.end(input);
  const lastLine = (await running).stdout.trimEnd().split("\n").at(-1) ?? "";
  return (JSON.parse(lastLine) as { jobId: JobId }).jobId;
}

/** A handle that is only read: the relay drives the run. */
export async function observe(conun: Conun, jobId: JobId): Promise<LongRun> {
  const run = await conun.longRun(await conun.attach(jobId));
  if (run === undefined) throw new Error(`job ${jobId} has no checkpoints`);
  return run;
}

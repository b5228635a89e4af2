// Jobs that make the CLI write every file that it keeps per job.
import { mkdirSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Release, Running } from "../../../scripts/released/release.ts";
import { until } from "../../lib/until.ts";

const INPUTS = { "small.txt": "10", "large.txt": "1000" } as const;
const INPUT_TIME = new Date("2020-01-01T00:00:00Z");
const AGREED = ["--budget", "100", "--yes"];

/** The CLI finds an interrupted map by a hash of its command. With standard input and no `--out`, that covers no path. */
export const INTERRUPTED = {
  args: ["job", "map", "primes.wasm", "--lines", "-", "--resolver", "proofs", "--window", "3600", ...AGREED],
  input: "100\n",
} as const;

/** The CLI recognises unchanged inputs by their modification times, which an archive does not keep. */
export function resetInputTimes(home: string): void {
  for (const name of Object.keys(INPUTS)) utimesSync(join(home, "inputs", name), INPUT_TIME, INPUT_TIME);
}

/** The id of the job that a running command posts. */
export const postedBy = (command: Running): Promise<string> =>
  until("the job is posted", () => /job (0x[0-9a-f]{64})/i.exec(command.log)?.[1], { context: () => command.log });

/** Posts a job with named inputs and a result table, and cancels it. No worker may be running. */
export async function postAndCancel(release: Release, home: string): Promise<string> {
  mkdirSync(join(home, "inputs"));
  for (const [name, text] of Object.entries(INPUTS)) writeFileSync(join(home, "inputs", name), text);
  resetInputTimes(home);
  const map = ["job", "map", "primes.wasm", "inputs", "--join", "table.csv", "--votes", "--no-wait", ...AGREED];
  const jobId = String((await release.run("conun", map, home)).jobId);
  await release.run("conun", ["job", "cancel", jobId, "--yes"], home);
  return jobId;
}

/** Retries the cancelled job and marks a worker as dishonest in the retry. @returns The retry's job id. */
export async function recordRetry(release: Release, home: string, jobId: string, owner: string): Promise<string> {
  await release.run("conun", ["job", "retry", jobId, "--out", "retried", ...AGREED], home);
  const { jobs } = await release.run("conun", ["job", "list", "--limit", "1"], home);
  const [{ jobId: retry }] = jobs as [{ jobId: string }];
  // A really dishonest worker would also claim the other recorded jobs, so the release's writer is called directly.
  const writer = await release.module<{ rememberLiars(job: string, owners: string[]): Promise<void> }>(
    "cli/src/commands/job/liars.ts",
  );
  process.env.CONUN_DATA_DIR = join(home, "data");
  await writer.rememberLiars(retry, [owner]);
  return retry;
}

/** Interrupts a map without a key while it waits for results. @returns Its job id. */
export async function recordInterrupted(release: Release, home: string): Promise<string> {
  const command = release.start("conun", INTERRUPTED.args, home, INTERRUPTED.input);
  const jobId = await postedBy(command);
  await command.end("SIGINT");
  return jobId;
}

/** Decides the seed of the job that a command posts or comes back to. */
import type { LoadedProgram } from "@conun/sdk";
import { seedOfKey } from "@conun/sdk/internal/request";
import type { Conun } from "@conun/sdk/node";
import type { Context } from "../../../globals.ts";
import type { MapInputs } from "../inputs/inputs.ts";
import { readRecord } from "../record/record.ts";
import { parseSeed, type Seed } from "../record/seed.ts";
import { ResultsFolder } from "../results/folder.ts";
import { scheduledIdOf } from "../scheduler/key.ts";
import { fixedSeed, type HeldSeed, holdSeed } from "./drawn-seed.ts";
import type { PostingCommand } from "./unfinished.ts";

interface SeededCommand extends PostingCommand {
  readonly program: LoadedProgram;
  readonly inputs: Pick<MapInputs, "place" | "read">;
}

/** @param results The folder whose results the job may reuse. */
export async function chooseSeed(
  { signal }: Pick<Context, "signal">,
  conun: Conun,
  command: SeededCommand,
  results?: string,
): Promise<HeldSeed> {
  const { seed, key } = command.options;
  const known =
    seed ??
    (await seedOfKeyedJob(conun, command, signal)) ??
    (results === undefined ? undefined : await new ResultsFolder(results).seed(signal)) ??
    (key === undefined ? undefined : seedOfKey(conun.address, key));
  return known === undefined ? holdSeed(conun.client, command) : fixedSeed(known);
}

/** Undefined unless the command's key has posted a job. Jobs of earlier releases have the seed 0, or are seeded by index. */
async function seedOfKeyedJob(
  conun: Conun,
  { program, inputs, options: { key } }: SeededCommand,
  signal: AbortSignal,
): Promise<Seed | undefined> {
  if (key === undefined) return undefined;
  const scheduled = await scheduledIdOf(conun, key, signal);
  const recorded = scheduled && (await readRecord(scheduled)).seed;
  if (scheduled !== undefined) return recorded === undefined ? undefined : parseSeed(recorded);
  const job = await conun.find(key, { signal });
  if (job === undefined) return undefined;
  const { seed, command } = await readRecord(job.id);
  if (seed !== undefined) return parseSeed(seed);
  if (command !== undefined) return parseSeed(command.seed ?? "0");
  for (const one of [seedOfKey(conun.address, key), "index"] as const) {
    if (await conun.isSameWork(job, program, inputs.read(), { seed: one, signal })) return one;
  }
  return 0n;
}

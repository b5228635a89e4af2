/** The seed of a pipeline's steps that name none. Each results folder has its own, so that each holds another sample. */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { writeAtomic, writePrivate } from "@conun/sdk/internal/node";
import { drawSeed } from "@conun/sdk/internal/request";
import { type Conun, conunPaths } from "@conun/sdk/node";
import { cliError } from "../../errors.ts";
import { makeFolder, writing } from "../../files.ts";
import { readRecord } from "../job/record/record.ts";
import { INDEX, RECORD_FOLDER } from "../job/results/names.ts";
import type { LoadedStep } from "./file.ts";

/** With this seed, steps stay without one, and get the default of the pipeline's key. */
const OF_KEY = 0n;

export interface SeededSteps {
  readonly steps: readonly LoadedStep[];
  readonly key: string;
  readonly out: string | undefined;
}

const nameOf = (key: string): string => `${key.replace(" ", "-")}.seed`;
const inFolder = (out: string, key: string): string => join(out, RECORD_FOLDER, nameOf(key));
const onMachine = (key: string): string => join(conunPaths().data, "seeds", nameOf(key));
const isUnseeded = ({ seed }: LoadedStep): boolean => seed === undefined;

const withSeed = (steps: readonly LoadedStep[], seed: bigint): readonly LoadedStep[] =>
  seed === OF_KEY ? steps : steps.map((step) => (isUnseeded(step) ? { ...step, seed } : step));

/** The steps of the run that this machine has started last, or else of the run in the results folder. */
export async function latestSteps({ steps, key, out }: SeededSteps): Promise<readonly LoadedStep[]> {
  const seed = (await readSeed(onMachine(key))) ?? (out === undefined ? undefined : await readSeed(inFolder(out, key)));
  return withSeed(steps, seed ?? OF_KEY);
}

/** The steps of the run that belongs in a results folder. Without a folder, the latest run continues. */
export async function stepsForRun(
  conun: Pick<Conun, "pipelineJobs">,
  pipeline: SeededSteps,
  signal: AbortSignal,
): Promise<{ readonly steps: readonly LoadedStep[]; readonly save: () => Promise<void> }> {
  const { steps, key, out } = pipeline;
  if (out === undefined || !steps.some(isUnseeded))
    return { steps: await latestSteps(pipeline), save: async () => undefined };
  const path = inFolder(out, key);
  const seed = (await readSeed(path)) ?? ((await continuesRun(conun, pipeline, out, signal)) ? OF_KEY : drawSeed());
  const save = async (): Promise<void> => {
    await writing(path, makeFolder(dirname(path)));
    if (!existsSync(path)) await writing(path, writeAtomic(path, String(seed), { replace: false }));
    if ((await readSeed(path)) !== seed) {
      const hint = "Repeat this command to follow that run, or choose another folder with --out.";
      throw cliError("OUTPUT_EXISTS", `Another command has started this pipeline in ${out} meanwhile.`, { hint });
    }
    await writePrivate(onMachine(key), String(seed), true);
  };
  return { steps: withSeed(steps, seed), save };
}

/** Whether a run without a recorded seed, as of an earlier release, has filled this folder or none so far. */
async function continuesRun(
  conun: Pick<Conun, "pipelineJobs">,
  { steps, key }: SeededSteps,
  out: string,
  signal: AbortSignal,
): Promise<boolean> {
  const posted = await conun.pipelineJobs(steps, { key, signal });
  const jobs = steps.flatMap((step, place) => (isUnseeded(step) ? (posted[place] ?? []) : []));
  if (jobs.length === 0) return false;
  if (existsSync(join(out, INDEX))) return true;
  const records = await Promise.all(posted.flat().map(({ id }) => readRecord(id)));
  const folders = records.flatMap(({ folder }) => folder ?? []);
  if (folders.length > 0) return folders.some((folder) => dirname(folder) === resolve(out) && existsSync(folder));
  return (await readSeed(onMachine(key))) === undefined;
}

async function readSeed(path: string): Promise<bigint | undefined> {
  const text = await readFile(path, "utf8").catch((error: NodeJS.ErrnoException) =>
    error.code === "ENOENT" ? undefined : Promise.reject(error),
  );
  if (text === undefined || /^\d{1,77}$/.test(text)) return text === undefined ? undefined : BigInt(text);
  const hint = "Delete that file to start a new run, with new random numbers.";
  throw cliError("JOB_RECORD_UNREADABLE", `${path} is damaged.`, { hint });
}

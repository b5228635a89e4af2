/** What `job retry` takes from a job and from its own options, whoever runs the job. */
import { createHash } from "node:crypto";
import type { LoadedProgram } from "@conun/sdk";
import { featuresOf } from "@conun/sdk/internal/request";
import type { Conun } from "@conun/sdk/node";
import { decodeContainerProgram } from "@conun/sdk/runtimes";
import { withoutCheckpoints } from "@conun/vm/internal";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { doing } from "../../output/activity.ts";
import { count } from "../../output/output.ts";
import type { SourceOptions } from "../program/source.ts";
import type { ContainerOptions } from "./containers/options.ts";
import { jobProgram, withAskedResources } from "./containers/program.ts";
import { checkedOptions } from "./containers/settings.ts";
import { fitToTasks } from "./inputs/stage.ts";
import { folderOf } from "./map.ts";
import type { JobOptions, WaitingOptions } from "./options.ts";
import { requireWholeCommands } from "./placeholders/retry.ts";
import { loadTold } from "./plan/preparing.ts";
import { programName } from "./record/program-name.ts";
import { readRecord, updateRecord } from "./record/record.ts";
import { programIdentity, withProcessors } from "./reuse/identity.ts";
import type { JobOrder } from "./submit/post.ts";

export interface RetryOptions extends JobOptions, WaitingOptions, SourceOptions, ContainerOptions {
  /** Whether tasks that ended with a trap or an exit code are posted too, and not only those without a result. */
  readonly failed?: boolean;
  readonly out?: string;
}

interface OriginalJob {
  readonly id: string;
  readonly isPrivate: boolean;
  readonly traits: Pick<LoadedProgram["traits"], "isDeterministic" | "mounts">;
  readonly pool: number | undefined;
  program(): Promise<Uint8Array>;
}

export interface Retry {
  readonly options: RetryOptions;
  /** The results folder. */
  readonly out: string;
  announce(some: number, all: number): void;
  /** The fixed program, or the original one with the resources that the options name. */
  program(conun: Conun, read: JobOrder["inputs"]["read"]): Promise<LoadedProgram>;
  /** Writes the record of the new job. */
  remember(id: string, order: Pick<JobOrder, "program" | "options">, name: string | undefined): Promise<void>;
}

/** @param mended A fixed program. Throws as {@link checkedOptions}. */
export async function prepareRetry(
  context: Context,
  job: OriginalJob,
  mended: string | undefined,
  asked: RetryOptions,
): Promise<Retry> {
  const options = await inheritedOptions(context, job, mended, asked);
  const record = await readRecord(job.id);
  const out = options.out ?? record.folder ?? record.postedFor ?? folderOf(job.id);
  const load =
    mended === undefined ? undefined : await jobProgram(context, mended, { ...options, out, join: record.table?.path });
  const original = async (): Promise<Uint8Array> =>
    withAskedResources(withoutCheckpoints(await job.program()), options);
  return {
    options,
    out,
    announce(some, all) {
      const which =
        load === undefined ? ", with the original program; to use a fixed one, give it after the job id" : "";
      context.out.note(`posting ${some} of ${count(all, "task")} again${which}`);
    },
    async program(conun, read) {
      if (load !== undefined) return (await fitToTasks(context, conun, await load(conun), read, options)).program;
      return loadTold(context, conun, await doing(context.out, "fetching the program", false, original));
    },
    remember(id, { program, options: chosen }, name) {
      const first = record.command?.program;
      const kept = first === undefined || program.traits.isDeterministic ? first : withProcessors(first, program.bytes);
      return updateRecord(id, {
        program: mended === undefined ? record.program : programName(mended, asked),
        name,
        seed: record.seed,
        programIdentity: mended === undefined && asked.mount === undefined ? kept : programIdentity(program, chosen),
      });
    },
  };
}

/** What tells a retry's inputs from those of other commands, so that an interrupted one is resumed. */
export async function retryInputs(
  jobId: string,
  tasks: readonly number[],
): Promise<Pick<JobOrder["inputs"], "count" | "place" | "stamp">> {
  return {
    count: tasks.length,
    place: `retry ${((await readRecord(jobId)).retries?.length ?? 0) + 1} of ${jobId}`,
    stamp: (first, some) =>
      createHash("sha256")
        .update(tasks.slice(first, first + some).join())
        .digest("base64url"),
  };
}

export function nothingToRetry(failed: number, failure: Error | undefined): string {
  const advice = `every task has a result; --failed posts the ${count(failed, "task")} that failed`;
  return `nothing is posted: ${failure === undefined ? "all tasks succeeded" : advice}`;
}

/** A retry stays in the job's pool, keeps its mounts and models, and is private if the job is. */
async function inheritedOptions(
  context: Context,
  job: OriginalJob,
  mended: string | undefined,
  asked: RetryOptions,
): Promise<RetryOptions> {
  const { isPrivate } = job;
  const { isDeterministic, mounts } = job.traits;
  const isContainer = !isDeterministic;
  if (isContainer && mended !== undefined && !featuresOf(asked).container) {
    const hint = "Add --native, or give an image with --image.";
    throw cliError("USAGE", `The job ran in containers, and ${mended} would run as WebAssembly.`, { hint });
  }
  if (isContainer && mended === undefined && asked.models !== undefined) {
    const hint = "Name the script with --native, or the command with --env or --image.";
    throw cliError("USAGE", "--models changes the image, so the retry needs the program again.", { hint });
  }
  const replaced = isContainer && mended !== undefined ? await job.program() : undefined;
  if (replaced !== undefined) requireWholeCommands(replaced, asked);
  const earlierModels = replaced && decodeContainerProgram(replaced).environment.CONUN_MODELS;
  const mount = mounts ? [...mounts, asked.mount ?? []].flat().join(",") : asked.mount;
  const pool = asked.pool ?? job.pool;
  const kept = mended === undefined ? { container: isContainer } : {};
  const inherited = { pool, mount, earlierModels, ...(isPrivate && { private: true }) };
  return checkedOptions(context, mended, { ...asked, ...inherited }, kept);
}

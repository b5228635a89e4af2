/** Runs tasks of a pool's job on the requester's machine. */
import { HostFailure } from "@conun/vm";
import { ConunError } from "../../errors/error.ts";
import { type ResultRoot, ZERO_HASH } from "../../protocol/primitives.ts";
import { batchOf } from "../../protocol/spec.ts";
import type { Executable } from "../../runtimes/runtime.ts";
import { sameTasks } from "../children/same.ts";
import { runTask, runtimeOf } from "../local/runtime.ts";
import { type TaskResult, taskResults } from "../track/outputs.ts";
import type { CheckOptions } from "../verify/options.ts";
import { withDetails } from "./details.ts";
import type { PoolJob } from "./job.ts";

function unable(error: unknown): undefined {
  const isMissing = error instanceof ConunError && error.code === "RUNTIME_MISSING";
  if (!isMissing && !(error instanceof HostFailure)) throw error;
}

export class LocalRuns {
  readonly #pool: PoolJob;
  readonly #options: CheckOptions;
  readonly #signal: AbortSignal | undefined;
  #executable: Promise<Executable | undefined> | undefined;

  constructor(pool: PoolJob, options: CheckOptions, signal: AbortSignal | undefined) {
    this.#pool = pool;
    this.#options = options;
    this.#signal = signal;
  }

  /** Tasks that this machine cannot run have no result. */
  async run(tasks: readonly number[], onResult: (result: TaskResult) => void): Promise<void> {
    const { job, source, load, files } = this.#pool;
    const signal = this.#signal;
    const { spec, program } = await source.job(job.id, { signal });
    this.#executable ??= load(program, signal).catch(unable);
    const executable = await this.#executable;
    if (executable === undefined) return;
    // A native task may fill this machine.
    const lanes = executable.traits.isDeterministic ? runtimeOf(job.client).threads : 1;
    const inputs = sameTasks(job, tasks, signal);
    const lane = async (): Promise<void> => {
      for await (const { index, region } of inputs) {
        this.#options.onRecompute?.(index);
        const ended = await runTask(executable, spec, region, signal).catch(unable);
        if (ended === undefined) return;
        const place = {
          batch: { batch: batchOf(job.spec, index), firstTask: BigInt(index) },
          root: ZERO_HASH as ResultRoot,
          final: true,
        };
        for (const result of taskResults(place, [ended])) onResult(withDetails(result, executable.traits, files));
      }
    };
    await Promise.all(Array.from({ length: lanes }, lane));
  }

  /** Releases the program, if it was loaded. */
  close(): void {
    this.#executable?.then((executable) => executable?.[Symbol.dispose]()).catch(() => undefined);
  }
}

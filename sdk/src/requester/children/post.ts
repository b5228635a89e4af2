/** Posts child jobs: reposts, checks, backups and trials. */

import type { MapOptions } from "../options.ts";
import type { TaskInputs } from "../plan/inputs.ts";
import type { LoadedProgram } from "../plan/program.ts";
import type { JobView } from "../types/job-view.ts";
import type { ChildPoster, Connection } from "./connection.ts";
import { childrenOf } from "./find.ts";
import { checksKey } from "./keys.ts";
import { sameInputs } from "./same.ts";

/** Gives a child's options with its budget; undefined if it is not to be posted. */
export type ChildPlan = (program: LoadedProgram) => Promise<MapOptions | undefined>;

export async function programOf(
  conun: ChildPoster,
  job: JobView,
  signal: AbortSignal | undefined,
): Promise<LoadedProgram> {
  return conun.load(await job.program({ signal }), signal);
}

/** The signal does not interrupt the payment: a job that is on its way must be known, so that it is closed. */
export async function postChild(
  conun: ChildPoster,
  program: LoadedProgram,
  inputs: TaskInputs,
  options: MapOptions & { readonly key: string },
): Promise<JobView> {
  const { prepaid, maxFeePerGas } = options;
  return conun.submit(await conun.prepare(program, inputs, options), { prepaid, maxFeePerGas });
}

const postings = new WeakMap<Connection, Map<string, Promise<JobView>>>();

/** The child with a fixed key, which another reader or a process that was killed may have posted already. */
export function findOrPost(
  conun: Connection,
  key: string,
  post: () => Promise<JobView>,
  signal: AbortSignal | undefined,
): Promise<JobView> {
  const running = postings.get(conun) ?? new Map<string, Promise<JobView>>();
  const start = async (): Promise<JobView> => (await conun.find(key, { signal })) ?? post();
  const posting = running.get(key) ?? start().finally(() => running.delete(key));
  postings.set(conun, running.set(key, posting));
  return posting;
}

/** Posts checks and backups of one job, with the same program, inputs and seeds. */
export class ChildJobs {
  readonly #conun: ChildPoster;
  readonly #parent: JobView;
  #program: LoadedProgram | undefined;
  #turn: Promise<unknown> = Promise.resolve();

  constructor(conun: ChildPoster, parent: JobView) {
    this.#conun = conun;
    this.#parent = parent;
  }

  /** Postings take turns, so that no two plans count on the same money or get the same key. */
  post(tasks: readonly number[], plan: ChildPlan, signal: AbortSignal | undefined): Promise<JobView | undefined> {
    const parent = this.#parent;
    const posting = this.#turn.then(async () => {
      this.#program ??= await programOf(this.#conun, parent, signal);
      const options = await plan(this.#program);
      if (options === undefined) return undefined;
      const key = checksKey(parent, (await childrenOf(parent, signal)).length);
      return postChild(this.#conun, this.#program, sameInputs(parent, tasks, signal), { ...options, key, signal });
    });
    this.#turn = posting.catch(() => undefined);
    return posting;
  }

  /** Waits for the postings that have begun. */
  async idle(): Promise<void> {
    await this.#turn;
  }
}

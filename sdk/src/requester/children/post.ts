/** Posts child jobs: reposts, checks and backups. */

import type { MapOptions } from "../options.ts";
import { SEARCHED } from "../plan/input-secrets.ts";
import type { TaskInputs } from "../plan/inputs.ts";
import type { LoadedProgram } from "../plan/program.ts";
import type { JobView } from "../types/job-view.ts";
import type { ChildPoster, Connection } from "./connection.ts";
import { childrenOf } from "./find.ts";
import { checksKey } from "./keys.ts";
import { sameInputs } from "./same.ts";
import { DEPENDENT_ROLES } from "./tree.ts";

/** Gives a child's options with its budget; undefined if it is not to be posted. */
export type ChildPlan = (program: LoadedProgram) => Promise<MapOptions | undefined>;

export async function programOf(
  conun: ChildPoster,
  job: JobView,
  signal: AbortSignal | undefined,
): Promise<LoadedProgram> {
  return conun.load(await job.program({ signal }), signal);
}

/** No signal interrupts it: a job that is on its way must be known, so that it is closed. */
type Payment = () => Promise<JobView>;
type Attempt = <T>(action: () => Promise<T>, signal: AbortSignal | undefined) => Promise<T>;

/** Stores a child's data. */
async function prepareChild(
  conun: ChildPoster,
  program: LoadedProgram,
  inputs: TaskInputs,
  options: MapOptions & { readonly key: string },
): Promise<Payment> {
  const { prepaid, maxFeePerGas } = options;
  const prepared = await conun.prepare(program, inputs, { ...options, ...SEARCHED });
  return () => conun.submit(prepared, { prepaid, maxFeePerGas });
}

export async function postChild(...child: Parameters<typeof prepareChild>): Promise<JobView> {
  return (await prepareChild(...child))();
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

  /**
   * Postings take turns, so that no two plans count on the same money or get the same key.
   *
   * @param attempt Runs all that comes before the payment, and may repeat it.
   */
  post(
    tasks: readonly number[],
    plan: ChildPlan,
    signal: AbortSignal | undefined,
    attempt: Attempt = (action) => action(),
  ): Promise<JobView | undefined> {
    const [conun, parent] = [this.#conun, this.#parent];
    const prepare = async (): Promise<Payment | undefined> => {
      this.#program ??= await programOf(conun, parent, signal);
      const [options, earlier] = await Promise.all([plan(this.#program), childrenOf(parent, DEPENDENT_ROLES, signal)]);
      if (options === undefined) return undefined;
      const key = checksKey(parent, earlier.length);
      return prepareChild(conun, this.#program, sameInputs(parent, tasks, signal), { ...options, key, signal });
    };
    const posting = this.#turn.then(async () => (await attempt(prepare, signal))?.());
    this.#turn = posting.catch(() => undefined);
    return posting;
  }

  /** Waits for the postings that have begun. */
  async idle(): Promise<void> {
    await this.#turn;
  }
}

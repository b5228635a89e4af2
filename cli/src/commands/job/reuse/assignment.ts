import { resolve } from "node:path";
import type { Context } from "../../../globals.ts";
import { type JobRecord, updateRecord } from "../record/record.ts";
import { earlierText } from "../results/earlier.ts";
import { ResultsFolder } from "../results/folder.ts";
import type { RerunPlan } from "./rerun.ts";
import { postedOf } from "./select.ts";

/** Records which job computes a plan's tasks, and then keeps other commands from changing the folder. */
export class Assignment implements AsyncDisposable {
  readonly #plan: RerunPlan | undefined;
  readonly #context: Context;
  #id: string | undefined;
  #writing: AsyncDisposable | undefined;

  constructor(plan: RerunPlan | undefined, context: Context) {
    this.#plan = plan;
    this.#context = context;
  }

  /** Call it before the job is paid. @throws CliError OUTPUT_EXISTS if the folder has changed since the plan was made. */
  async assign(id: string): Promise<void> {
    const plan = this.#plan;
    if (plan === undefined || id === this.#id) return;
    const { out, command } = plan;
    await updateRecord(id, ({ postedFor = out && resolve(out) }) => ({ ...jobRecordOf(plan), postedFor }));
    this.#id = id;
    if (out === undefined) return;
    const assigned = await new ResultsFolder(out).assign({ id, command }, plan, this.#context.signal);
    this.#writing = assigned;
    if (assigned.earlier !== undefined) this.#context.out.note(earlierText(assigned.earlier));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#writing?.[Symbol.asyncDispose]();
  }
}

/** What `job get` needs to write the results to any folder. */
function jobRecordOf({ command, tasks }: RerunPlan): JobRecord {
  const posted = tasks.filter(({ reused }) => reused === undefined);
  if (posted.length === 0) return {};
  const namesOf = (some: typeof tasks): string[] | undefined =>
    tasks[0]?.input === undefined ? undefined : some.flatMap(({ input }) => input ?? []);
  const seedIndexes = posted.map(({ seedIndex }) => seedIndex);
  const part = { total: tasks.length, names: namesOf(tasks), indexes: postedOf(tasks), seedIndexes };
  return {
    command,
    keys: posted.map(({ key }) => key),
    names: namesOf(posted),
    part: posted.length < tasks.length ? part : undefined,
  };
}

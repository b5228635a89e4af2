import { resolve } from "node:path";
import { cliError } from "../../../errors.ts";
import { beginWriting, requireNoWriter, withFolderState } from "../record/folder-record.ts";
import { latestRun } from "../record/folder-state.ts";
import { type JobRecord, updateRecord } from "../record/record.ts";
import { rearrange } from "./rearrange.ts";
import type { RerunPlan } from "./rerun.ts";
import { postedOf } from "./select.ts";

/** Records which job computes a plan's tasks, and then keeps other commands from changing the folder. */
export class Assignment implements AsyncDisposable {
  readonly #plan: RerunPlan | undefined;
  readonly #signal: AbortSignal;
  #id: string | undefined;
  #writing: AsyncDisposable | undefined;

  constructor(plan: RerunPlan | undefined, signal: AbortSignal) {
    this.#plan = plan;
    this.#signal = signal;
  }

  /** Call it before the job is paid. @throws CliError OUTPUT_EXISTS if the folder has changed since the plan was made. */
  async assign(id: string): Promise<void> {
    const plan = this.#plan;
    if (plan === undefined || id === this.#id) return;
    const { out, command } = plan;
    await updateRecord(id, ({ postedFor = out && resolve(out) }) => ({ ...jobRecordOf(plan), postedFor }));
    this.#id = id;
    if (out === undefined) return;
    await withFolderState(out, this.#signal, async (state) => {
      const latest = state && latestRun(state);
      // The same command may have come first.
      if (latest?.id !== id || latest.command?.work !== command.work) {
        if (latest?.id !== (plan.state && latestRun(plan.state).id)) {
          const hint = "Repeat this command when that one has ended, or choose another folder with --out.";
          throw cliError("OUTPUT_EXISTS", `Another command has changed ${out} meanwhile.`, { hint });
        }
        await requireNoWriter(out);
        await rearrange(out, state, plan, { id, command }, this.#signal);
      }
      this.#writing = await beginWriting(out);
    });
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

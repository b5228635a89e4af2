import type { LogEntry } from "@conun/sdk";

type RunEnd = Extract<LogEntry, { kind: "end" }>;

/** One run of a task, with the end of its log. */
export interface RunLog extends Pick<LogEntry, "task" | "run" | "purpose" | "operator"> {
  /** A number stands for so many bytes that the worker or the storage has dropped. */
  readonly lines: (string | number)[];
  characters: number;
  /** Whether the page has dropped earlier lines. */
  isCut: boolean;
  /** The unfinished last line, such as a progress bar. */
  partial: string | undefined;
  end: RunEnd | undefined;
  /** Whether it has no end although its task has one, as when its machine was switched off. */
  readonly isSuperseded?: boolean;
}

/** What a page keeps. `conun job logs` prints everything. */
export const KEPT = { runs: 100, lines: 1_000, characters: 100_000 } as const;

export const hasFailed = ({ end }: RunLog): boolean =>
  !end?.isDiscarded && (end?.exceeded !== undefined || (end?.exitCode ?? 0) !== 0);

/** The command that shows the standard error of a WebAssembly task. */
export const replayCommand = (job: string, task: number | undefined): string =>
  `conun job explain ${job.slice(0, 10)} ${task ?? "TASK"} --replay`;

const rankOf = (run: RunLog): number => (hasFailed(run) ? 0 : run.end === undefined && !run.isSuperseded ? 1 : 2);

function append(run: RunLog, line: string | number): void {
  run.partial = undefined;
  run.lines.push(line);
  run.characters += String(line).length;
  while (run.lines.length > KEPT.lines || run.characters > KEPT.characters) {
    run.characters -= String(run.lines.shift()).length;
    run.isCut = true;
  }
}

/** Collects a job's log entries by run, within `KEPT`. */
export class RunLogs {
  readonly #runs = new Map<string, RunLog>();
  readonly #dropped = new Set<string>();

  get omitted(): number {
    return this.#dropped.size;
  }

  /** Copies, so that components see a change. Failed runs come first, then unfinished ones. */
  get runs(): RunLog[] {
    const all = [...this.#runs.values()];
    const isOwn = ({ purpose }: RunLog): boolean => purpose === "task" || purpose === "backup";
    const ended = new Set(all.filter((run) => isOwn(run) && run.end?.seconds !== undefined).map(({ task }) => task));
    const copies = all.map((run) => ({ ...run, isSuperseded: isOwn(run) && !run.end && ended.has(run.task) }));
    return copies.sort((a, b) => rankOf(a) - rankOf(b) || a.task - b.task || a.run - b.run);
  }

  add(entry: LogEntry): void {
    const run = this.#runOf(entry);
    if (entry.kind === "end") run.end = entry;
    else if (entry.kind === "gap") append(run, entry.bytes);
    else if (entry.isPartial) run.partial = entry.text;
    else append(run, entry.text);
  }

  #runOf({ task, run, purpose, operator }: LogEntry): RunLog {
    const key = `${task} ${run}`;
    const known = this.#runs.get(key);
    if (known !== undefined) return known;
    if (this.#runs.size >= KEPT.runs) this.#dropOne();
    const isCut = this.#dropped.delete(key);
    const begun: RunLog = {
      task,
      run,
      purpose,
      operator,
      lines: [],
      characters: 0,
      isCut,
      partial: undefined,
      end: undefined,
    };
    this.#runs.set(key, begun);
    return begun;
  }

  /** The oldest successful run, or else the last in the list: the runs that are shown then keep their lines. */
  #dropOne(): void {
    const { runs } = this;
    const { task, run } = runs.find((one) => rankOf(one) === 2) ?? (runs.at(-1) as RunLog);
    this.#runs.delete(`${task} ${run}`);
    this.#dropped.add(`${task} ${run}`);
  }
}

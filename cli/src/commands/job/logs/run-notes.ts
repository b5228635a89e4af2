/** Says once of each run of a task where it ran, and how it ended. */
import type { LogEntry } from "@conun/sdk";
import type { Names } from "@conun/sdk/internal/status";
import { endText, wasInterrupted } from "./text.ts";

export class RunNotes {
  readonly #names: Names;
  /** By job and task: its newest run, with a note that is due if that run reports no end. */
  readonly #newest = new Map<string, { readonly run: number; readonly note: string | undefined }>();
  /** The runs that were named without their end. */
  readonly #named = new Set<string>();

  constructor(names: Names) {
    this.#names = names;
  }

  /** A dead machine reports no end, so the start of the task's next run names it. */
  notesOf(entry: LogEntry, label: string): string[] {
    const { jobId, task, run, operator } = entry;
    const key = `${jobId} ${task}`;
    const notes: string[] = [];
    const last = this.#newest.get(key);
    if (last?.note !== undefined && last.run < run) {
      notes.push(last.note);
      this.#named.add(`${key} ${last.run}`);
    }
    if (last === undefined || last.run <= run) {
      const note = entry.kind === "end" ? undefined : `task ${label} ran on ${this.#names.label(operator)}`;
      this.#newest.set(key, { run, note });
    }
    if (entry.kind === "end" && !(wasInterrupted(entry) && this.#named.has(`${key} ${run}`)))
      notes.push(`task ${label} ${endText(entry, this.#names)}`);
    return notes;
  }
}

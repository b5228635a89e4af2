import { go, place } from "../../../browser/place.ts";

interface ChosenTask {
  /** Undefined if the address names none of the job's tasks. */
  readonly task: number | undefined;
  readonly open: (task: number) => void;
  readonly close: () => void;
}

/** The task that the page's address opens above a job of so many tasks. */
export function chosenTask(total: number): ChosenTask {
  const { path, query } = place.value;
  const task = /^\d+$/.test(query.get("task") ?? "") ? Number(query.get("task")) : total;
  return {
    task: task < total ? task : undefined,
    open: (chosen) => go(path, { task: String(chosen) }, true),
    close: () => go(path, {}, true),
  };
}

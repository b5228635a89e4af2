import { useRef } from "preact/hooks";
import { go, place } from "../../browser/place.ts";

interface ChosenTask {
  /** Undefined if the address names none of the job's tasks. */
  readonly task: number | undefined;
  readonly open: (task: number) => void;
  readonly close: () => void;
}

/** The task that the page's address opens above a job of so many tasks. The browser's back button closes it. */
export function useChosenTask(total: number): ChosenTask {
  const { path, query } = place.value;
  const named = /^\d+$/.test(query.get("task") ?? "") ? Number(query.get("task")) : total;
  const task = named < total ? named : undefined;
  const isOpenedHere = useRef(false);
  const open = (chosen: number): void => {
    isOpenedHere.current ||= task === undefined;
    go(path, { task: String(chosen) }, task !== undefined);
  };
  const close = (): void => {
    if (isOpenedHere.current) history.back();
    else go(path, {}, true);
    isOpenedHere.current = false;
  };
  return { task, open, close };
}

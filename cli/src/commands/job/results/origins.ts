import { rowText } from "@conun/sdk/tables";
import { excerpt, type InputRows } from "../inputs/reading.ts";

/** Tasks that a person is told of one by one. */
export const NAMED_TASKS = 10;

/** How a person finds the inputs of the first of some tasks, as `line 24: 23,tall,170`, by their numbers. */
export async function originsOf(rows: InputRows, tasks: readonly number[]): Promise<ReadonlyMap<number, string>> {
  const wanted = new Set(tasks.slice(0, NAMED_TASKS));
  const found = new Map<number, string>();
  if (wanted.size === 0) return found;
  let [task, where] = [0, ""];
  const onLine = (line: number): void => {
    where = `line ${line}: `;
  };
  for await (const cells of rows.read(onLine)) {
    if (wanted.has(task)) found.set(task, where + excerpt(cells.length === 1 ? cells.join() : rowText(cells)));
    if (found.size === wanted.size) break;
    task++;
  }
  return found;
}

import { open } from "node:fs/promises";
import { join } from "node:path";
import { batchOf, formatCon, type JobState, taskCost } from "@conun/sdk";
import { csvLine } from "@conun/sdk/tables";
import { cliError } from "../../../errors.ts";
import { EARLIER_HEAD } from "./earlier.ts";
import { INDEX } from "./names.ts";
import { outcome, type ResultWriter } from "./results.ts";

const COLUMNS = ["input", "output", "exit code", "steps", "cost"];
/** Spreadsheets know the encoding by this mark. */
const HEAD = `\uFEFF${COLUMNS.join(",")}\n`;
/** Results without fraud proofs or votes say so in one more column. */
const POOL_HEAD = HEAD.replace("\n", ",guarantee\n");
const ROWS_AT_ONCE = 1_000;

/** The first line of a folder's index.csv, cut at the length of ours; undefined if it cannot be read. */
async function headOf(folder: string): Promise<string | undefined> {
  try {
    await using file = await open(join(folder, INDEX));
    const { buffer, bytesRead } = await file.read(Buffer.alloc(Buffer.byteLength(POOL_HEAD)));
    return buffer.toString("utf8", 0, bytesRead).replace(/\n.*/s, "\n");
  } catch {
    return undefined;
  }
}

/** Whether a folder has an index.csv that lists results. */
export const hasOwnIndex = async (folder: string): Promise<boolean> =>
  [HEAD, POOL_HEAD, EARLIER_HEAD].includes((await headOf(folder)) ?? "");

/** Refuses to write over a table that is not one of ours. An empty file holds nothing to lose. Throws CliError OUTPUT_EXISTS. */
export async function requireOwnIndex(folder: string): Promise<void> {
  if ([undefined, "", HEAD, POOL_HEAD].includes(await headOf(folder))) return;
  throw cliError("OUTPUT_EXISTS", `${join(folder, INDEX)} exists and is not an index of results.`);
}

/** Wei that a task of a job has cost; undefined if that is not known yet. */
export type CostOf = (task: number, steps: bigint) => bigint | undefined;

/** On the market, a task's cost is known once its batch is settled. */
export const costsIn =
  ({ spec, batches }: JobState): CostOf =>
  (task, steps) =>
    taskCost(spec, batches.get(batchOf(spec, task)), steps);

/**
 * Lists which output belongs to which input, how each task ended, and what it cost in CON, as far as that is known.
 *
 * @param costOfTask Undefined if no job was posted.
 * @param ownTrust The guarantee of a job that rests on trust in a pool.
 */
export function* indexText(
  names: readonly string[],
  results: ResultWriter,
  costOfTask?: CostOf,
  ownTrust?: string,
): Generator<string> {
  const { recorder, reused } = results;
  const trust = ownTrust ?? reused.values().find((one) => one.trust !== undefined)?.trust;
  const costOf = (index: number, steps: bigint): bigint | undefined => {
    if (reused.has(index)) return reused.get(index)?.cost;
    return costOfTask === undefined ? 0n : costOfTask(recorder?.state.entries[index]?.task ?? index, steps);
  };
  const rowOf = (name: string, task: number): readonly unknown[] => {
    const result = results.written(task);
    if (result === undefined) return [name, "", "no result", "", ""];
    const { output = "", kind, code, steps } = result;
    const cost = costOf(task, steps);
    return [name, output, kind === "halted" ? code : outcome(result), steps, cost === undefined ? "" : formatCon(cost)];
  };
  const cellsOf = (name: string, task: number): readonly string[] => {
    const own = results.written(task)?.unverified ? "unverified" : (reused.get(task)?.trust ?? trust);
    const guarantee = trust === undefined ? [] : [own];
    return [...rowOf(name, task), ...guarantee].map((cell) => String(cell ?? ""));
  };
  yield trust === undefined ? HEAD : POOL_HEAD;
  for (let from = 0; from < names.length; from += ROWS_AT_ONCE) {
    const rows = names.slice(from, from + ROWS_AT_ONCE).map((name, i) => cellsOf(name, from + i));
    yield rows.map((row) => `${csvLine(row)}\n`).join("");
  }
}

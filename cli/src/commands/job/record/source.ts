/** Where a job's inputs came from, kept on this machine: a table of its results can be asked for afterwards. */

import { stat } from "node:fs/promises";
import { resolve } from "node:path";
import { withoutCredentials } from "@conun/sdk/internal";
import { cliError } from "../../../errors.ts";
import { COMMAND } from "../../../name.ts";
import { argumentText } from "../../../output/words.ts";
import { VERBATIM } from "../inputs/csv.ts";
import { type InputSource, type MapInputs, type OpenInputsOptions, openInputs } from "../inputs/inputs.ts";
import { shortId } from "../job-id.ts";
import { checkTable, rememberTable } from "../results/joined.ts";
import { originsOf } from "../results/origins.ts";
import { isEditedTable } from "../results/table-file.ts";
import { type JobRecord, readRecord } from "./record.ts";

type Source = InputSource & Pick<OpenInputsOptions, "program" | "out" | "join">;

const PLACES = ["folder", "inputs", "lines", "csv", "jsonl"] as const;

export async function describeInputs(given: Source, inputs: MapInputs): Promise<JobRecord["inputs"]> {
  const { program, out, join, encoding, rows, headerLine, allRows, arg, excludeFiles } = given;
  const kind = PLACES.find((one) => given[one] !== undefined) ?? "folder";
  const path = resolve(given[kind] ?? "");
  const found = given[kind] === "-" ? undefined : await stat(path).catch(() => undefined);
  const source = {
    [kind]: path,
    program: withoutCredentials(program),
    out: out && resolve(out),
    join: join && resolve(join),
    encoding,
    rows,
    headerLine,
    allRows,
    arg,
    excludeFiles,
    baseFolder: excludeFiles && resolve(),
  };
  const stays = found?.isFile() === true || found?.isDirectory() === true;
  return { ...(stays && { source }), stamp: inputs.stamp(0, inputs.count) };
}

/** The job is posted, so its table's header and totals are no longer in doubt, and nothing is uploaded. */
const reopen = (source: Source, signal: AbortSignal): Promise<MapInputs> =>
  openInputs(source, {
    ...source,
    allowsFiles: true,
    allowSecret: "*",
    isHeader: () => true,
    skipsTotals: true,
    signal,
  });

/** Whether the inputs have the same cells as when a job got this stamp, in whatever form its tasks read them. */
const isUnchanged = (inputs: MapInputs, stamp = ""): boolean =>
  inputs.stamp(0, inputs.count).replace(` ${VERBATIM}`, "") === stamp.replace(` ${VERBATIM}`, "");

/** As {@link originsOf}, of a job that is posted; nothing unless its inputs lie where they were, unchanged. */
export async function recallOrigins(
  jobId: string,
  tasks: readonly number[],
  signal: AbortSignal,
): Promise<ReadonlyMap<number, string> | undefined> {
  const { source, stamp } = (await readRecord(jobId)).inputs ?? {};
  if (source === undefined || tasks.length === 0) return undefined;
  const inputs = await reopen(source, signal).catch(() => undefined);
  try {
    return inputs !== undefined && isUnchanged(inputs, stamp) ? await originsOf(inputs.rows, tasks) : undefined;
  } finally {
    await inputs?.close();
  }
}

/** How to get a job's results as one table; undefined if it was posted elsewhere. */
export async function joinHint(jobId: string, out: string): Promise<string | undefined> {
  const kept = (await readRecord(jobId)).inputs;
  if (kept === undefined) return undefined;
  const get = `${COMMAND} job get ${shortId(jobId)} --out ${argumentText(out)} --join results.csv`;
  return `for inputs and results in one table: ${kept.source === undefined ? "next time add --join results.csv" : get}`;
}

/**
 * Has a table written of a job that is posted already: its inputs are read again.
 *
 * @param digests Of tables that may be replaced.
 * @throws CliError USAGE if they are not what they were; as {@link checkTable} and {@link openInputs}.
 */
export async function joinLater(
  jobId: string,
  path: string,
  signal: AbortSignal,
  digests: readonly string[] = [],
): Promise<void> {
  if ((await readRecord(jobId)).table?.path === resolve(path)) return;
  await checkTable(path, !(await isEditedTable(path, digests)));
  const { source, stamp } = (await readRecord(jobId)).inputs ?? {};
  const hint = "Omit --join: each result is written to its own file.";
  if (source === undefined) {
    throw cliError(
      "USAGE",
      "--join needs the job's inputs, but the job was not posted from a file or folder on this machine.",
      {
        hint,
      },
    );
  }
  const inputs = await reopen(source, signal);
  try {
    if (!isUnchanged(inputs, stamp)) {
      throw cliError("USAGE", "--join needs the job's inputs, but they have changed since it was posted.", { hint });
    }
    await rememberTable(jobId, path, inputs.rows);
  } finally {
    await inputs.close();
  }
}

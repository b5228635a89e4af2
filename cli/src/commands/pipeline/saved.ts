import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { Job, PipelineOptions } from "@conun/sdk";
import Papa from "papaparse";
import { INDEX } from "../job/results/names.ts";

type Saved = NonNullable<PipelineOptions["saved"]>;

/**
 * Finds results that an earlier run has written into folders, by the tables that stand beside them. Whether they are those
 * of the job is for the reader to check.
 *
 * @param foldersOf Where results of a step may be.
 */
export function savedResults(foldersOf: (job: Job, step: number) => readonly string[]): Saved {
  const tables = new Map<string, Promise<readonly (readonly string[])[]>>();
  const tableOf = (folder: string) => {
    const table = tables.get(folder) ?? readTable(join(folder, INDEX));
    tables.set(folder, table);
    return table;
  };
  return async (job, step, task) => {
    for (const folder of foldersOf(job, step)) {
      const [, file = "", code = "", steps = ""] = (await tableOf(folder))[task + 1] ?? [];
      if (!/^\d+$/.test(code) || !/^\d+$/.test(steps)) continue;
      // A task that failed has no file: most of them have printed nothing.
      const output = file === "" ? new Uint8Array(0) : await readFile(join(folder, file)).catch(() => undefined);
      if (output !== undefined) return { kind: "halted", code: Number(code), steps: BigInt(steps), output };
    }
    return undefined;
  };
}

async function readTable(path: string): Promise<readonly (readonly string[])[]> {
  const text = await readFile(path, "utf8").catch(() => "");
  return Papa.parse<string[]>(text).data;
}

/** Lists the files of recorded results that move aside. */
import { join, relative } from "node:path";
import { type Entry, entryId, type FolderState, isHidden, latestRun } from "../record/folder-state.ts";
import { inputTexts } from "../record/input-texts.ts";
import type { Moved } from "./earlier.ts";
import { logPath } from "./names.ts";
import { trapOf } from "./outcomes.ts";
import { outcome } from "./results.ts";

/** The name that a result has in a folder of earlier results. */
export const earlierName = (entry: Entry): string => (isHidden(entry) ? `${entryId(entry)}.out` : entry.name);

function statusOf({ result }: Entry): string {
  if (result === undefined) return "no result";
  const doubt = result.unverified ? "unverified: " : result.status === undefined ? "not checked: " : "";
  return doubt + outcome({ ...result, trap: trapOf(result) });
}

/** The results of some entries, and the logs and failed outputs of all that the folder has now. */
export async function outdatedFiles(out: string, state: FolderState, outdated: readonly Entry[]): Promise<Moved[]> {
  const hasRemarks = ({ result }: Entry): boolean => (result?.log ?? result?.failedOutput) !== undefined;
  if (outdated.length === 0 && !state.entries.some(hasRemarks)) return [];
  const texts = await inputTexts(latestRun(state).id);
  const indexes = new Map(state.entries.map((entry, index) => [entry, index]));
  const movedOf = (entry: Entry, path: string, name: string): Moved => {
    const input = entry.input ?? texts[indexes.get(entry) ?? -1];
    return { path, name, input, status: statusOf(entry), job: state.runs[entry.run ?? -1]?.id };
  };
  const remarks = state.entries.flatMap((entry, index) => {
    const { log, failedOutput } = entry.result ?? {};
    const paths = [log && logPath(out, index), failedOutput && join(out, failedOutput.name)];
    return paths.flatMap((path) => (path ? movedOf(entry, path, relative(out, path)) : []));
  });
  return [...outdated.map((entry) => movedOf(entry, join(out, entry.name), earlierName(entry))), ...remarks];
}

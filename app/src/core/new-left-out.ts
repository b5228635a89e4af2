import { isResultsMarker } from "@conun/sdk/internal";
import { isJunk } from "@conun/sdk/scripts";
import type { Brought } from "./new-draft.ts";

/** The files of a chosen folder that are sent: not its version history, system files, or the results folders in it. */
export function withoutLeftOut(files: readonly Brought[]): Brought[] {
  const results = new Set(
    files.flatMap(({ path }) => {
      const names = path.split("/");
      const marker = names.findIndex(isResultsMarker);
      return marker > 0 ? `${names.slice(0, marker).join("/")}/` : [];
    }),
  );
  const kept = files.filter(({ path }) => !path.split("/").some(isJunk));
  const others = kept.filter(({ path }) => ![...results].some((folder) => path.startsWith(folder)));
  // A folder that holds nothing but folders of results was chosen for them.
  return others.length > 0 ? others : kept;
}

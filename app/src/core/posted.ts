import type { TriedTask } from "@conun/sdk";
import type { RowForm } from "@conun/sdk/internal";
import type { Inputs } from "./new-draft.ts";
import { columnsOf } from "./new-table.ts";

/** What only the browser that posted a job knows of it: names of files and of columns are not published. */
export interface Posted {
  /** Paths of the files that were its inputs, by task. */
  readonly paths?: readonly string[];
  /** Where its inputs were rows of a table: the names of the columns, if it had any. */
  readonly columns?: readonly string[];
  /** What stands between the cells of those rows. The default is a comma. */
  readonly separator?: string;
  /** How its tasks read those rows. The default is as cells. */
  readonly rows?: RowForm;
  /** What the tasks gave that were tried before it was posted. */
  readonly tried?: readonly TriedTask[] | undefined;
}

/** What tasks do not tell of the inputs that they were made of. */
export async function namesIn(inputs: Inputs): Promise<Posted> {
  if (inputs.from === "files") return { paths: inputs.files.map(({ path }) => path) };
  if (inputs.from !== "table") return {};
  return { ...(await columnsOf(inputs)), ...(inputs.rows && { rows: inputs.rows }) };
}

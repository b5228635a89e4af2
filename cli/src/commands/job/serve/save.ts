import type { Context } from "../../../globals.ts";
import { ResultsFolder } from "../results/folder.ts";
import type { ResultWriter } from "../results/results.ts";

/** Writes the result of a request's only task into its folder. */
export async function saveResult(
  { out, signal }: Context,
  folder: string,
  result: Parameters<ResultWriter["write"]>[0],
): Promise<void> {
  const writer = await new ResultsFolder(folder).openWriter(1);
  writer.downloads = { signal };
  await writer.write(result, true);
  if (writer.unreadable !== undefined) out.note(`warning: ${writer.unreadable}`);
  if (writer.renamed.warning !== undefined) out.note(writer.renamed.warning);
}

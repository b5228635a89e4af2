import { withoutCredentials } from "@conun/sdk/internal";
import { isInside } from "@conun/sdk/internal/node";
import { featuresOf, type JobRequest } from "@conun/sdk/internal/request";
import type { Context } from "../../../globals.ts";
import { type CommandOptions, namesColumn } from "../placeholders/command.ts";
import { formlessNotes } from "../plan/row-form.ts";
import { inputsBar } from "../submit/inputs-bar.ts";
import { type InputSource, type MapInputs, openInputs } from "./inputs.ts";

/** Opens inputs, shows how far that is, and lets go of them in the end. */
export async function withInputs<T>(
  context: Context,
  program: string,
  options: InputSource &
    CommandOptions &
    JobRequest & { readonly out?: string; readonly join?: string; readonly files?: string | undefined },
  use: (inputs: MapInputs, bar: ReturnType<typeof inputsBar>) => Promise<T>,
): Promise<T> {
  const bar = inputsBar(context);
  const { out, join, files } = options;
  const opening = openInputs(options, {
    program: withoutCredentials(program),
    out,
    join,
    allowsFiles: featuresOf(options).container,
    isHeader: (cells) => namesColumn(options, cells),
    signal: context.signal,
    onRead: bar.reading,
  });
  const inputs = await opening.finally(bar.end);
  try {
    for (const note of formlessNotes(inputs)) context.out.note(note);
    if (files !== undefined && out !== undefined && isInside(files, out)) {
      context.out.note(
        `warning: ${out} is inside --files ${files}: the next run packs these results with the program, and posts a new job instead of resuming this one`,
      );
    }
    return await use(inputs, bar);
  } finally {
    await inputs.close();
  }
}

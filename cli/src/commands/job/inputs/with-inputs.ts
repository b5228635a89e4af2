import { withoutCredentials } from "@conun/sdk/internal";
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
  options: InputSource & CommandOptions & JobRequest,
  use: (inputs: MapInputs, bar: ReturnType<typeof inputsBar>) => Promise<T>,
): Promise<T> {
  const bar = inputsBar(context);
  const { out, join, allowSecret } = options;
  const opening = openInputs(options, {
    program: withoutCredentials(program),
    out,
    join,
    allowSecret,
    allowsFiles: featuresOf(options).container,
    isHeader: (cells) => namesColumn(options, cells),
    signal: context.signal,
    onRead: bar.reading,
  });
  const inputs = await opening.finally(bar.end);
  try {
    for (const note of formlessNotes(inputs)) context.out.note(note);
    return await use(inputs, bar);
  } finally {
    await inputs.close();
  }
}

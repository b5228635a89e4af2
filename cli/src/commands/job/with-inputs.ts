import type { Context } from "../../globals.ts";
import { type InputSource, type MapInputs, openInputs } from "./inputs.ts";
import { inputsBar } from "./inputs-bar.ts";
import { formlessNotes } from "./row-form.ts";

/** Opens inputs, shows how far that is, and lets go of them in the end. */
export async function withInputs(
  context: Context,
  program: string,
  options: InputSource & { readonly out?: string },
  use: (inputs: MapInputs, bar: ReturnType<typeof inputsBar>) => Promise<void>,
): Promise<void> {
  const bar = inputsBar(context);
  const opening = openInputs(options, { program, out: options.out, signal: context.signal, onRead: bar.reading });
  const inputs = await opening.finally(bar.end);
  try {
    for (const note of formlessNotes(inputs)) context.out.note(note);
    await use(inputs, bar);
  } finally {
    await inputs.close();
  }
}

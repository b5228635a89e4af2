import { validate } from "@conun/vm/internal";
import { cliError } from "../../errors.ts";
import { writeNamed } from "../../files.ts";
import type { Context } from "../../globals.ts";
import { pairs } from "../../output/output.ts";
import { readProgram, type SourceOptions } from "./source.ts";

/** `conun program pack PROGRAM --out FILE`: one file that any runtime for WASI runs. */
export async function packCommand(
  context: Context,
  place: string,
  { out, ...options }: SourceOptions & { readonly out: string },
): Promise<void> {
  const { bytes } = await readProgram(context, place, { ...options, out });
  const { problems } = validate(bytes);
  const [first] = problems;
  if (first !== undefined) {
    throw cliError("PROGRAM_REFUSED", `${place} cannot run on CONUN: ${first.what}.`, {
      hint: first.hint,
      details: { problems },
    });
  }
  await writeNamed(out, bytes);
  context.out.result(
    { ok: true, out, size: bytes.length },
    pairs([
      ["program", out],
      ["size", `${bytes.length} bytes`],
    ]),
  );
}

import type { BuildSnapshotOptions } from "@conun/sdk/internal/node";
import { buildSnapshot } from "@conun/sdk/node";
import { languageOf } from "@conun/sdk/scripts";
import { VmError } from "@conun/vm/internal";
import { PreparationFailed } from "@conun/vm/internal/pack";
import { cliError } from "../../errors.ts";
import { writeNamed } from "../../files.ts";
import type { Context } from "../../globals.ts";
import { pairs } from "../../output/output.ts";
import { quoted } from "../../output/words.ts";
import { following } from "./following.ts";
import { packCommand } from "./pack.ts";
import { type UploadFlags, uploadOptionsOf } from "./upload-options.ts";

type Options = Pick<BuildSnapshotOptions, "prepare" | "start"> & UploadFlags & { readonly out: string };

/** `conun program snapshot PROGRAM --out FILE`: runs a program's preparation, and writes what it is then. */
export async function snapshotCommand(context: Context, place: string, { out, ...options }: Options): Promise<void> {
  const language = languageOf(place);
  if (language !== undefined) {
    if (language !== "ruby" && (options.prepare ?? options.start) === undefined)
      return packCommand(context, place, { ...options, out });
    const hint = "Python and JavaScript scripts are snapshotted automatically after their imports.";
    throw cliError("USAGE", `${place} has no functions to use for initialization.`, { hint });
  }
  using shown = following(context);
  const { program, steps, printed } = await buildSnapshot(place, {
    ...options,
    ...uploadOptionsOf({ ...options, out }),
    ...shown,
  }).catch((cause: unknown) => {
    if (!(cause instanceof VmError)) throw cause;
    const hasRun = cause instanceof PreparationFailed;
    if (hasRun && cause.log.length > 0) context.out.note(quoted(cause.log));
    throw cliError(hasRun ? "PROGRAM_FAILED" : "PROGRAM_REFUSED", cause.message, { cause, hint: cause.hint });
  });
  if (printed.length > 0)
    context.out.note(`initialization printed output that tasks will not repeat:\n${quoted(printed)}`);
  await writeNamed(out, program);
  context.out.result(
    { ok: true, out, size: program.length, preparationSteps: steps },
    pairs([
      ["program", out],
      ["size", `${program.length} bytes`],
      ["prepared", `${steps} steps, done once for all tasks`],
    ]),
  );
}

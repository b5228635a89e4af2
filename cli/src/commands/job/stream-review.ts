/** `--review`: the reader of `--stream` sees the results of the local trial, and approves the job. */
import type { Measurement } from "@conun/sdk/internal";
import { splitOutput } from "@conun/vm/internal/pack";
import type { Context } from "../../globals.ts";
import { trapOf } from "./results/outcomes.ts";
import { resultFields, tell } from "./stream-events.ts";
import { base64Of } from "./stream-output.ts";
import type { Reader } from "./stream-reader.ts";

interface Trial {
  readonly tried: NonNullable<Measurement["results"]>;
  /** The tasks that have not ended. */
  readonly running?: readonly number[] | undefined;
  /** Whether the files that the job's tasks write will be saved. */
  readonly saves: boolean;
}

export async function reviewTrial(context: Context, reader: Reader, { tried, running, saves }: Trial): Promise<void> {
  const written = tried.flatMap((one) => [...splitOutput(one.output).files.keys()].map((name) => [one.task, name]));
  const results = tried.map((one) => ({
    ...resultFields(one.task, { ...one, trap: trapOf(one) }),
    stdoutBase64: base64Of(splitOutput(one.output).stdout),
  }));
  await Promise.all([
    reader.approval(context.signal),
    tell(context, { event: "trial", results, running, unsaved: saves ? [] : written }),
  ]);
}

import type { JobOptions } from "@conun/sdk/internal";
import type { Context } from "../../../globals.ts";
import { mibText } from "../../../output/output.ts";
import { progressBar } from "../../../output/progress.ts";

type Stored = Parameters<NonNullable<JobOptions["onStored"]>>[0];

/** Shows how far the inputs of a map are: read, hashed and stored. */
export type InputsBar = ReturnType<typeof inputsBar>;

/** Milliseconds between lines where nobody watches. */
const LINE_EVERY = 10_000;

/** A bar in a terminal, a line now and then otherwise; nothing where it takes no time. */
export function inputsBar(context: Context) {
  const { tell, end } = progressBar(context.out, LINE_EVERY);
  return {
    reading: (count: number) => tell(0, `reading, ${number(count)} inputs so far`),
    storing: ({ hashed, tasks, bytes }: Stored, of: number) => {
      tell(tasks / of, `hashed ${number(hashed)}, stored ${number(tasks)} of ${number(of)} inputs, ${mibText(bytes)}`);
    },
    end,
  };
}

const number = (value: number): string => value.toLocaleString("en");

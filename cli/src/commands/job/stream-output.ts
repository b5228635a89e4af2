/** What a task printed, as the events of `--stream` carry it. A line of JSON cannot hold every output. */

import type { TaskResult } from "@conun/sdk";
import { isLost, UNDELIVERED } from "@conun/sdk/internal/node";
import { splitOutput } from "@conun/vm/internal/pack";

/** The most that one event carries. */
const WHOLE_BYTES = { stored: 256 * 2 ** 20, inMemory: 380 * 2 ** 20 } as const;
const PIECE_BYTES = 4 * 2 ** 20;

export const base64Of = (bytes: Uint8Array): string =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("base64");

/** The fields of a `result` event that depend on its output. */
export interface OutputFields {
  readonly stdoutBase64: string;
  readonly pieces?: number;
  readonly outcome?: string;
  readonly log?: string;
}

export const LOST_OUTPUT: OutputFields = {
  stdoutBase64: "",
  outcome: `trap: ${UNDELIVERED}`,
  log: "Its output is not in storage: it has expired or was freed, or its worker never stored it.",
};

/** Downloads a task's standard output if it is stored. A large one is first sent as `piece` events. */
export async function outputFields(
  { index, output, stored }: Pick<TaskResult, "index" | "output" | "stored">,
  tell: (event: Readonly<Record<string, unknown>>) => Promise<void>,
  signal: AbortSignal,
): Promise<OutputFields> {
  const { stdout } = splitOutput(output);
  const isWhole =
    stored === undefined ? stdout.length <= WHOLE_BYTES.inMemory : stored.stdout.size <= WHOLE_BYTES.stored;
  const whole: Uint8Array[] = [];
  let pieces = 0;
  try {
    for await (const part of stored?.read(stored.stdout, signal) ?? [stdout]) {
      if (isWhole) {
        whole.push(part);
        continue;
      }
      for (let start = 0; start < part.length; start += PIECE_BYTES) {
        const stdoutBase64 = base64Of(part.subarray(start, start + PIECE_BYTES));
        await tell({ event: "piece", index, number: pieces++, stdoutBase64 });
      }
    }
  } catch (error) {
    if (!isLost(error)) throw error;
    return LOST_OUTPUT;
  }
  return isWhole ? { stdoutBase64: base64Of(Buffer.concat(whole)) } : { stdoutBase64: "", pieces };
}

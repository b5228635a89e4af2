import { trapName } from "@conun/vm/internal";
import { failure } from "../errors/failure.ts";
import type { FileSource } from "../files/stored-file.ts";
import { isLost, undelivered } from "../files/stored-output.ts";
import type { LogWarnings } from "../logs/warnings.ts";
import { withDetails } from "../requester/pools/details.ts";
import type { StreamResult } from "../requester/streams/types.ts";
import type { TaskResult } from "./messages.ts";
import type { PayloadHead, Payloads } from "./payloads.ts";

export interface ScheduledResult extends StreamResult {
  /** The name of the machine that has computed it. */
  readonly machine: string;
  /** The thread-microseconds that it has cost. */
  readonly micros: number;
}

export interface DecodedResult {
  readonly result: ScheduledResult;
  readonly warnings?: LogWarnings | undefined;
  /** Set for WebAssembly, whose runs must be identical. */
  readonly isDeterministic?: true;
}

interface Decoding {
  readonly payloads: Payloads;
  /** Where the task's stored files are. */
  readonly source: FileSource;
  readonly signal: AbortSignal;
}

type Ending = Pick<PayloadHead<"result">, "code" | "kind" | "steps">;

/** A scheduler's machines are trusted to keep to each task's own disk limit. */
const TRAITS = { isDeterministic: false, diskBytes: Number.POSITIVE_INFINITY } as const;

/**
 * @param number The task's, as its user knows it.
 * @throws ConunError `JOB_PRIVATE` if it is not encrypted for the task with this index; StorageError.
 */
export async function decodeResult(
  number: number,
  { index, machine, micros, isCorrected }: TaskResult,
  encoded: Uint8Array,
  { payloads, source, signal }: Decoding,
): Promise<DecodedResult> {
  const resultWith = ({ kind, code, steps }: Ending, output: Uint8Array): ScheduledResult => {
    const ending = { kind, code, trap: kind === "trapped" ? trapName(code) : undefined, steps: BigInt(steps) };
    const text = (): string => new TextDecoder().decode(output);
    return { index: number, ...ending, output, text, check: isCorrected ? "corrected" : "unchecked", machine, micros };
  };
  try {
    const { head, bytes, task = index } = await payloads.decode("result", encoded, signal);
    if (task !== index) throw failure("JOB_PRIVATE", `The server has sent another task's result for task ${number}.`);
    const { logBytes, resumed, warnings } = head;
    if (logBytes === undefined) return { result: withDetails(resultWith(head, bytes), TRAITS, source), warnings };
    const end = bytes.length - logBytes;
    const details = { ...(logBytes > 0 && { log: bytes.subarray(end) }), ...(resumed && { resumed }) };
    return { result: { ...resultWith(head, bytes.subarray(0, end)), ...details }, isDeterministic: true };
  } catch (error) {
    if (!isLost(error)) throw error;
    return { result: undelivered(resultWith({ kind: "trapped", code: 0, steps: 0 }, new Uint8Array(0))) };
  }
}

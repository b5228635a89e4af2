// What a container task's result carries besides its output: docs/design/formats.md, "Files of container tasks".

import type { TaskResult } from "@conun/vm";
import { concat } from "@conun/vm/internal";
import * as z from "zod/mini";
import { splitLog } from "../runtimes/container-result.ts";
import { hasStoredOutput } from "./stored-output.ts";

const MARK = new TextEncoder().encode("CONUNATT");
/** The JSON is followed by its length as a little-endian u32, and the mark. */
const TRAILER_BYTES = 4 + MARK.length;

/** The file lists are encoded, and are not validated yet. */
export interface Attachments {
  /** The list of a stored output. */
  readonly output?: string | undefined;
  /** The list of the files that the task left in /checkpoint. */
  readonly checkpoint?: string | undefined;
  /** Set if the task continued from a checkpoint. */
  readonly resumed?: true | undefined;
}

type Published = Pick<TaskResult, "kind" | "code" | "output">;

/** A published result, taken apart. */
export interface ResultParts extends Published {
  readonly log: Uint8Array;
  readonly attachments: Attachments;
}

/** The bytes that follow the part of an output that is in the result itself. Without attachments there are none. */
export function encodeAttachments(attachments: Attachments): Uint8Array {
  if (Object.values(attachments).every((value) => value === undefined)) return new Uint8Array(0);
  const json = new TextEncoder().encode(JSON.stringify(attachments));
  const length = new DataView(new ArrayBuffer(4));
  length.setUint32(0, json.length, true);
  return concat([json, new Uint8Array(length.buffer), MARK]);
}

function splitAttachments(output: Uint8Array): Pick<ResultParts, "output" | "attachments"> | undefined {
  const end = output.length - TRAILER_BYTES;
  if (end < 0 || !MARK.every((byte, at) => output[end + 4 + at] === byte)) return undefined;
  const start = end - new DataView(output.buffer, output.byteOffset).getUint32(end, true);
  if (start < 0) return undefined;
  const list = z.optional(z.string());
  const schema = z.object({ output: list, checkpoint: list, resumed: z.optional(z.literal(true)) });
  try {
    const attachments = schema.parse(JSON.parse(new TextDecoder().decode(output.subarray(start, end))));
    return { output: output.subarray(0, start), attachments };
  } catch {
    return undefined;
  }
}

/** Takes apart what a worker has published for a container task. The parts have the task's own ending. */
export function partsOf(result: Published): ResultParts {
  const { kind, code } = result;
  const none = new Uint8Array(0);
  if (hasStoredOutput(result)) {
    const onlyList = () => ({ output: none, attachments: { output: new TextDecoder().decode(result.output) } });
    return { kind: "halted", code: 0, log: none, ...(splitAttachments(result.output) ?? onlyList()) };
  }
  const { output, log } = splitLog(result);
  const split = kind === "halted" && code === 0 ? undefined : splitAttachments(output);
  return { kind, code, log, ...(split ?? { output, attachments: {} }) };
}

// The parts of an `input` payload, which follow each other in its bytes.
import { concat } from "@conun/vm/internal";
import { rawCid } from "../storage/cid.ts";
import type { PayloadHead } from "./payloads.ts";

export interface InputParts {
  /** A `job` payload, if the task has a program and limits of its own. */
  readonly description?: Uint8Array | undefined;
  /** The contents of input files that are not in storage. */
  readonly enclosed?: readonly Uint8Array[] | undefined;
  readonly region: Uint8Array;
}

export interface ReceivedInput extends Omit<InputParts, "enclosed"> {
  /** By CID. */
  readonly enclosedFiles: ReadonlyMap<string, Uint8Array>;
}

interface InputPayload {
  readonly head: PayloadHead<"input">;
  readonly bytes: Uint8Array;
}

export function joinInput({ description, enclosed, region }: InputParts): InputPayload {
  const fileBytes = enclosed?.map(({ length }) => length);
  const head = { type: "input", descriptionBytes: description?.length, fileBytes } as const;
  return { head, bytes: concat([description ?? new Uint8Array(0), ...(enclosed ?? []), region]) };
}

export async function splitInput({ head, bytes }: InputPayload): Promise<ReceivedInput> {
  const { descriptionBytes, fileBytes = [] } = head;
  const description = descriptionBytes === undefined ? undefined : bytes.subarray(0, descriptionBytes);
  const enclosedFiles = new Map<string, Uint8Array>();
  let offset = descriptionBytes ?? 0;
  for (const size of fileBytes) {
    const content = bytes.subarray(offset, offset + size);
    enclosedFiles.set(String(await rawCid(content)), content);
    offset += size;
  }
  return { description, enclosedFiles, region: bytes.subarray(offset) };
}

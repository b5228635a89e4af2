import type { Hex, ProgramId } from "@conun/vm";
import { identifyingForm } from "../storage/codec/earlier-versions.ts";
import {
  containerProgramId,
  containerTraits,
  decodeContainerProgram,
  type ImageBlob,
  isContainerProgram,
} from "./container-program.ts";
import type { ProgramTraits } from "./runtime.ts";

export interface ProgramDescription {
  readonly traits: ProgramTraits;
  /** Stored objects that the program refers to, which are kept as long as its job. */
  readonly blobs: readonly ImageBlob["stored"][];
  /** Whether those objects are encrypted; undefined if there are none. */
  readonly hasEncryptedBlobs?: boolean | undefined;
  /** Undefined for WebAssembly, whose id is known only once it is pinned. */
  readonly id?: ProgramId | undefined;
}

/** The traits of every WebAssembly program: deterministic, one thread, no GPU. */
export const WASM_TRAITS: ProgramTraits = {
  isDeterministic: true,
  resources: { threads: 1, gpus: 0, gpuMemoryBytes: 0 },
};

/** What a program says of itself, without a runtime that can run it. @throws ConunError `PROGRAM_REFUSED` */
export function describeProgram(bytes: Uint8Array): ProgramDescription {
  if (!isContainerProgram(bytes)) return { traits: WASM_TRAITS, blobs: [] };
  const program = decodeContainerProgram(bytes);
  const blobs = new Map([program.config, ...program.layers].map(({ stored }) => [stored.cid, stored]));
  // Public layers of a private image stay unencrypted, but never its configuration.
  const hasEncryptedBlobs = program.config.key !== undefined;
  return {
    traits: containerTraits(program),
    blobs: [...blobs.values()],
    hasEncryptedBlobs,
    id: containerProgramId(bytes),
  };
}

interface Identified {
  readonly id: ProgramId;
  readonly bytes: Uint8Array;
}

/** What stands for a program in keys and records. Unlike its id, it does not depend on the version of a container program's format. */
export function workIdOf({ id, bytes }: Identified): ProgramId {
  if (!isContainerProgram(bytes)) return id;
  return containerProgramId(new TextEncoder().encode(JSON.stringify(identifyingForm(decodeContainerProgram(bytes)))));
}

/** Whether a job's program id is that of this program, in any version of its format. */
export const isIdOf = (program: Identified, programId: Hex): boolean =>
  programId === program.id || programId === workIdOf(program);

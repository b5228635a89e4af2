import { concat, equalBytes } from "../formats/bytes.ts";
import { MODULE_HEADER } from "../wasm/encode.ts";
import { withCustomSection } from "../wasm/sections.ts";

/** The custom section by which a program asks to be resumable. It is empty, and counts only as the first section. */
const MARKER = withCustomSection(new Uint8Array(0), "conun.resumable", new Uint8Array(0));
const AT = MODULE_HEADER.length;

/** Whether pinning makes this program suspend itself when its steps run low. Its first 32 bytes are enough to tell. */
export function isResumable(program: Uint8Array): boolean {
  return equalBytes(program.subarray(AT, AT + MARKER.length), MARKER);
}

/** The program without the marker. */
export function withoutCheckpoints(program: Uint8Array): Uint8Array {
  return isResumable(program) ? concat([program.subarray(0, AT), program.subarray(AT + MARKER.length)]) : program;
}

/**
 * The program with the marker that makes it resumable, which gives it another id. Nothing is checked here: `pin` and
 * `validate` refuse a marked program that cannot be suspended.
 */
export function resumable(program: Uint8Array): Uint8Array {
  return isResumable(program) ? program : concat([program.subarray(0, AT), MARKER, program.subarray(AT)]);
}

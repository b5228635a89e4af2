import { equalBytes } from "../formats/bytes.ts";
import { MODULE_HEADER } from "../wasm/encode.ts";
import { applyPatch, decodePatch } from "../wasm/patch.ts";
import { lastCustomSection } from "../wasm/sections.ts";

/** The custom section of a pinned module with the patch that gives it its vectors: engines run that form. */
export const WITH_VECTORS = "conun.vectors";

/** A pinned module with its vectors, if its program has some. */
export function nativeForm(pinned: Uint8Array): Uint8Array {
  const section = lastCustomSection(pinned, WITH_VECTORS);
  if (section === undefined) return pinned;
  // Earlier versions wrote the whole module there.
  if (equalBytes(section.subarray(0, MODULE_HEADER.length), MODULE_HEADER)) return section;
  return applyPatch(pinned, decodePatch(section));
}

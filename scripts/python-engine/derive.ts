import { patched } from "../../vm/src/pack/patch.ts";
import { sharedPatches } from "../../vm/src/pack/python/cpython-patches.ts";
import { LIBRARY_SECTION } from "../../vm/src/pack/python/small-engine.ts";
import { decode } from "../../vm/src/wasm/decode.ts";
import { withCustomSection } from "../../vm/src/wasm/sections.ts";
import { standardLibrary } from "./library.ts";
import { optimized } from "./optimize.ts";
import { depthPatches, stackPatches, USABLE_STACK_BYTES } from "./recursion.ts";
import { reduced } from "./reduce.ts";

/** The small Python engine, from the numpy engine's module and archive. The same inputs give the same bytes. */
export async function derivedEngine(module: Uint8Array, archive: Uint8Array): Promise<Uint8Array> {
  const patches = [...sharedPatches(USABLE_STACK_BYTES), ...stackPatches(decode(module))];
  const code = await optimized(reduced(patched(module, patches)));
  return withCustomSection(patched(code, depthPatches(code)), LIBRARY_SECTION, standardLibrary(archive));
}

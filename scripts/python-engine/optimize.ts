import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";
import { decode } from "../../vm/src/wasm/decode.ts";
import { dataPieces } from "../../vm/src/wasm/encode.ts";
import { DATA_SECTION, replaceSections } from "../../vm/src/wasm/sections.ts";
import { at } from "../lib/workspace.ts";

const FEATURES =
  `MutableGlobals NontrappingFPToInt SIMD128 BulkMemory BulkMemoryOpt SignExt CallIndirectOverlong Multivalue
  ReferenceTypes`.split(/\s+/);
/** Larger functions stay apart from their only caller: workers compile a function whole when it is first called. */
const INLINED_SIZE = 200;
const DATA_COUNT_SECTION = 12;

/** Binaryen's `-O2` on the code. The data stays as it is, because Binaryen cuts it into thousands of segments. */
export async function optimized(engine: Uint8Array): Promise<Uint8Array> {
  const path = createRequire(at("vm", "package.json")).resolve("binaryen");
  const { default: binaryen } = await import(pathToFileURL(path).href);
  const module = binaryen.readBinary(engine);
  module.setFeatures(FEATURES.reduce((all, name) => all | binaryen.Features[name], 0));
  binaryen.setOptimizeLevel(2);
  binaryen.setShrinkLevel(0);
  binaryen.setOneCallerInlineMaxSize(INLINED_SIZE);
  module.optimize();
  const sections = new Map([
    [DATA_SECTION, dataPieces(decode(engine).data)],
    [DATA_COUNT_SECTION, null],
  ]);
  return replaceSections(module.emitBinary(), sections);
}

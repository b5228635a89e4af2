import { readFileSync } from "node:fs";
import wabt from "wabt";
import { type BuiltFile, wasmConstant } from "./built-file.ts";

/** The module that `src/NAME.wat` describes, with function names. */
const watFile = (name: string, constant: string): BuiltFile => ({
  path: `vm/src/${name}-wasm.ts`,
  render: async () => {
    const text = readFileSync(new URL(`../src/${name}.wat`, import.meta.url), "utf8");
    const module = (await wabt()).parseWat(`${name}.wat`, text);
    try {
      module.resolveNames();
      module.validate();
      return wasmConstant(`src/${name}.wat`, constant, module.toBinary({ write_debug_names: true }).buffer);
    } finally {
      module.destroy();
    }
  },
});

/** The WASI shim, and the runtime of resumable programs. */
export const shimFiles: readonly BuiltFile[] = [
  watFile("shim/wasi", "wasiWasm"),
  watFile("suspend/runtime", "runtimeWasm"),
];

// The solc package's compiler, with a cache in front of its function table. Emscripten routes every C++ call that may throw
// through `WebAssembly.Table.get`, which is slow in V8.
import { createRequire } from "node:module";

const soljson = createRequire(import.meta.url)("solc/soljson.js") as { readonly asm?: Record<string, unknown> };

for (const table of Object.values(soljson.asm ?? {})) {
  if (!(table instanceof WebAssembly.Table)) continue;
  const lookUp = table.get.bind(table);
  const cached: unknown[] = Array.from({ length: table.length });
  table.get = (index: number): unknown => {
    // Slots that are added later hold callbacks, which change.
    if (index >= cached.length) return lookUp(index);
    cached[index] ??= lookUp(index);
    return cached[index];
  };
}

export default soljson;

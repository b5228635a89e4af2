import { existsSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import asc from "assemblyscript/asc";
import { type BuiltFile, wasmConstant } from "./built-file.ts";
import { loopSource } from "./fast/loop.ts";

const packageDirectory = fileURLToPath(new URL("..", import.meta.url));
const common = ["--runtime", "stub", "--noAssert"];

/** Compiles AssemblyScript `text` to wasm. Throws with the compiler's message if it does not compile. */
export function compileAssembly(text: string, options: readonly string[] = ["-O3"]): Promise<Uint8Array> {
  return compile("module.ts", (name) => (name === "module.ts" ? text : null), options);
}

/** Compiles the file `entry`, and what it imports, as `read` gives them: null for what there is not. */
async function compile(
  entry: string,
  read: (name: string) => string | null,
  options: readonly string[],
): Promise<Uint8Array> {
  let wasm: Uint8Array | undefined;
  const { error, stderr } = await asc.main([entry, "--outFile", "module.wasm", ...common, ...options], {
    readFile: read,
    writeFile: (name, content) => {
      if (name === "module.wasm" && typeof content !== "string") wasm = content;
    },
    listFiles: () => [],
  });
  if (error || !wasm) throw new Error(`AssemblyScript does not compile: ${stderr.toString()}`, { cause: error });
  return wasm;
}

/** A source file of the package. The compiler looks for imports in several places: what is not there is no error. */
function sourceText(name: string): string | null {
  if (name === "assembly/machine/generated/loop.ts") return loopSource();
  const path = packageDirectory + name;
  return existsSync(path) ? readFileSync(path, "utf8") : null;
}

const built = (source: string, target: string, name: string, ...options: readonly string[]): BuiltFile => ({
  path: `vm/src/${target}`,
  render: async () => wasmConstant(source, name, await compile(source, sourceText, options)),
});

export const assemblyFiles: readonly BuiltFile[] = [
  built("assembly/keccak.ts", "hash/keccak-wasm.ts", "keccakWasm", "-O3", "--initialMemory=1", "--enable=simd"),
  built("assembly/files/files.ts", "pack/files-wasm.ts", "filesWasm", "-O2", "--importMemory", "--noExportMemory"),
  built(
    "assembly/files/snapshot.ts",
    "pack/snapshot-wasm.ts",
    "snapshotWasm",
    "-O2",
    "--importMemory",
    "--noExportMemory",
  ),
  built(
    "assembly/javascript.ts",
    "pack/javascript-wasm.ts",
    "javascriptWasm",
    "-O2",
    "--importMemory",
    "--noExportMemory",
  ),
  built("assembly/ruby.ts", "pack/ruby-wasm.ts", "rubyWasm", "-O2", "--importMemory", "--noExportMemory"),
  built("assembly/host.ts", "run/host-wasm.ts", "hostWasm", "-O3", "--initialMemory=2"),
  built(
    "assembly/machine/machine.ts",
    "machine/fast/machine-wasm.ts",
    "machineWasm",
    ...["-O2", "--enable=simd", "--memoryBase=65536", "--initialMemory=300", "--maximumMemory=65535", "--exportTable"],
  ),
];

import { dirname } from "node:path";
import type { Following } from "../packages/progress.ts";
import { runTool } from "../packages/tools.ts";

/**
 * Layers have no file times, so bytecode is marked as never stale (PEP 552). Bytecode that a package brought along is reused if
 * its source has the size that it records. Files are replaced, not rewritten, because they may be hard links into a cache.
 */
const COMPILE = `
import importlib.util, os, py_compile, struct, sys
root, inside = sys.argv[1:]
sources = []
for folder, folders, names in os.walk(root):
    folders[:] = sorted(set(folders) - {"test", "tests", "__pycache__"})
    sources += [os.path.join(folder, name) for name in sorted(names) if name.endswith(".py")]
for count, source in enumerate(sources):
    if count % 100 == 0:
        print(f"[{count / len(sources):.3f}]", flush=True)
    cached = importlib.util.cache_from_source(source)
    try:
        old = open(cached, "rb").read() if os.path.exists(cached) else b""
        if old[:8] == importlib.util.MAGIC_NUMBER + bytes(4) and old[12:16] == struct.pack("<I", os.path.getsize(source)):
            os.remove(cached)
            with open(cached, "wb") as file:
                file.write(old[:4] + struct.pack("<IQ", 1, 0) + old[16:])
        else:
            name = inside + source[len(root):]
            py_compile.compile(source, cached, name, True, 0, py_compile.PycInvalidationMode.UNCHECKED_HASH)
    except (py_compile.PyCompileError, FileNotFoundError, FileExistsError):
        pass
`;

/**
 * Compiles the modules below a folder. A task's file system is read-only, so every task would compile them again otherwise.
 *
 * @param python An interpreter of the image's version.
 * @param inside The folder's path in the image.
 */
export async function compileBytecode(
  python: string,
  folder: string,
  inside: string,
  following: Following,
): Promise<void> {
  const { onProgress, signal } = following;
  await runTool(python, ["-S", "-Wignore", "-c", COMPILE, folder, inside], {
    cwd: dirname(python),
    env: { PYTHONHASHSEED: "0", PYTHONHOME: "", PYTHONPATH: "", PYTHONOPTIMIZE: "", PYTHONPYCACHEPREFIX: "" },
    signal,
    onOutput: (text) => {
      for (const [, share] of text.matchAll(/\[([\d.]+)\]/g)) onProgress?.("compiling Python modules", Number(share));
    },
    failed: { message: "Python cannot compile the packages.", hint: "Check the free space on the disk." },
  });
}

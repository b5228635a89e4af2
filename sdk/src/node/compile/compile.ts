import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { withFolder } from "../packages/folders.ts";
import type { Following } from "../packages/progress.ts";
import { compileObjects, IMITATED, IS_C, type Sources, targetOf } from "./objects.ts";
import { describeOtherDraws, requirePortable } from "./portability.ts";
import { openRuntime } from "./runtime.ts";
import { openZig } from "./zig.ts";

export interface CompileOptions extends Following {
  /** What it is called while it is compiled. */
  readonly name: string;
  /** Whether it has no `main`, but exports: a snapshot makes a program of it. */
  readonly isLibrary?: boolean | undefined;
}

/** As Linux gives it. */
const STACK_BYTES = 8 * 2 ** 20;

/**
 * Compiles and links sources in C and C++, with nothing installed.
 *
 * @throws ConunError `COMPILE_FAILED`, `PACKAGE_MISSING`, `CACHE_UNWRITABLE`.
 */
export async function compile(
  sources: Sources,
  { isLibrary = false, ...options }: CompileOptions,
): Promise<Uint8Array> {
  if (sources.own) requirePortable(sources.own, sources.flags ?? [], isLibrary);
  const zig = await openZig(options);
  const isCxx = sources.files.some((file) => !IS_C.test(file));
  const { headers, libraries, guard, linux, clock } = await openRuntime(zig, isCxx, options);
  return withFolder(async (to) => {
    const objects = await compileObjects(zig, sources, { ...options, to, headers });
    const warning = sources.own && describeOtherDraws(sources.own);
    if (warning !== undefined) options.onNotice?.(`warning: ${warning}`);
    options.onProgress?.(`linking ${options.name}`, 1);
    // A command line has room for few paths on Windows.
    await writeFile(join(to, "objects"), objects.map((path) => path.slice(to.length + 1)).join("\n"));
    const kind = isLibrary
      ? ["-mexec-model=reactor", "-Wl,--export=__wasm_call_dtors"]
      : guard === undefined
        ? []
        : [guard];
    const imitated = IMITATED.map((what) => `-lwasi-emulated-${what}`);
    // Its weak definitions must be known before an object's reference loads the C library's.
    const first = sources.own ? [linux, ...(isLibrary ? [] : [clock])] : [];
    const linked = [...first, "@objects", ...libraries, ...imitated, `-Wl,-z,stack-size=${STACK_BYTES}`, ...kind];
    await zig.run(["cc", ...targetOf(false), "-s", ...linked, "-o", "program.wasm"], to);
    return readFile(join(to, "program.wasm"));
  });
}

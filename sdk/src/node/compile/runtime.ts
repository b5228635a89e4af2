import { mkdir, readdir, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { digestOf } from "../packages/download.ts";
import { folderOnce, writeFiles } from "../packages/folders.ts";
import type { Following } from "../packages/progress.ts";
import { RUNTIME_FILES } from "./embedded.ts";
import { compileObjects, type Sources, targetOf } from "./objects.ts";
import { SANDBOX_HEADER } from "./sandbox-header.ts";
import { ZIG_VERSION, type Zig } from "./zig.ts";

/** Stands for the compiler and these files: what other versions have built is not found. Raise the number where flags change. */
export const versionOf = (files: unknown): string => digestOf(JSON.stringify([1, ZIG_VERSION, targetOf(false), files]));

const LINUX = ["linux/libc.c", "linux/clock.c"];
const FILES = { ...RUNTIME_FILES, "linux/sandbox.h": SANDBOX_HEADER };
/** What every program is built with. Programs by name keep their results, and so their C library. */
export const COMMON_FILES = Object.fromEntries(Object.entries(RUNTIME_FILES).filter(([path]) => !LINUX.includes(path)));

/** Of the libraries' sources: what is for other systems, or would be there twice. */
const LEFT_OUT = /(^|\/)(cxa_noexception|cxa_thread_atexit|new|int128_builtins)\.cpp$/;

/** Our headers, and the libraries that programs are linked with. */
export interface Runtime {
  readonly headers: string;
  readonly libraries: readonly string[];
  /** The object that tells of exceptions that leave `main`. */
  readonly guard?: string;
  /** The object that makes the C library behave as on Linux. */
  readonly linux: string;
  /** The object with the clocks and the process id. */
  readonly clock: string;
}

/**
 * What programs need beside the compiler's library of C, built once for a machine. The compiler's own library of C++ has
 * neither exceptions nor files.
 */
export async function openRuntime(zig: Zig, isCxx: boolean, following: Following): Promise<Runtime> {
  /** A folder with those of our files whose paths fit, and with what `build` makes of them. */
  const built = (pattern: RegExp, build?: (folder: string) => Promise<void>): Promise<string> => {
    const files = Object.entries(FILES).filter(([path]) => pattern.test(path));
    return folderOnce(join("compilers", versionOf(files).slice(0, 16)), async (folder) => {
      await writeFiles(folder, files);
      await build?.(folder);
    });
  };
  const headers = join(await built(/^include\//), "include");
  const archive = async (folder: string, name: string, groups: readonly Sources[]): Promise<void> => {
    const objects: string[] = [];
    for (const [index, group] of groups.entries()) {
      const to = join(folder, "objects", String(index));
      await mkdir(to, { recursive: true });
      objects.push(...(await compileObjects(zig, group, { ...following, to, headers, name })));
    }
    await zig.run(["ar", "qcsD", "library.a", ...objects], folder);
    await rm(join(folder, "objects"), { recursive: true });
  };
  const own = await built(/^\w+\.c$/, (folder) =>
    archive(folder, "the C library", [{ folder, files: ["longjmp.c", "system.c", "threads.c"] }]),
  );
  const compat = await built(/^linux\//, async (folder) => {
    await compileObjects(zig, { folder, files: LINUX }, { to: folder, headers, name: "the C library" });
  });
  const common = { headers, linux: join(compat, "0.o"), clock: join(compat, "1.o") };
  if (!isCxx) return { ...common, libraries: [join(own, "library.a")] };
  const cxx = await built(/\.cpp$/, async (folder) => {
    following.onNotice?.("building the C++ library, once for this machine: a minute of one core");
    const sourcesIn = async (...folders: readonly string[]): Promise<string[]> => {
      const lists = await Promise.all(
        folders.map(async (one) => (await readdir(join(zig.lib, one))).map((name) => `${one}/${name}`)),
      );
      return lists
        .flat()
        .filter((path) => path.endsWith(".cpp") && !LEFT_OUT.test(path))
        .sort();
    };
    const flags = [
      "-w",
      "-DNDEBUG",
      "-D_LIBCPP_BUILDING_LIBRARY",
      "-Ilib/libcxx/src",
      "-Ilib/libcxx/libc",
      "-Ilib/libunwind/include",
    ];
    const group = (files: readonly string[], ...more: readonly string[]): Sources => {
      // In its own `lib` the compiler loses its headers.
      return {
        folder: dirname(zig.lib),
        files: files.map((file) => `lib/${file}`),
        flags: [...flags, ...more],
        cxxFlags: ["-std=c++23"],
      };
    };
    await archive(folder, "the C++ library", [
      group(
        await sourcesIn("libcxx/src", "libcxx/src/filesystem", "libcxx/src/ryu"),
        "-DLIBCXX_BUILDING_LIBCXXABI",
        "-DLIBC_NAMESPACE=__llvm_libc",
      ),
      group(await sourcesIn("libcxxabi/src"), "-D_LIBCXXABI_BUILDING_LIBRARY", "-D_LIBCXXABI_HAS_NO_THREADS"),
      group(["libunwind/src/Unwind-wasm.c"], "-fwasm-exceptions", "-D_LIBUNWIND_HIDE_SYMBOLS"),
    ]);
    await compileObjects(zig, { folder, files: ["terminate.cpp"] }, { to: folder, headers, name: "terminate.cpp" });
  });
  return { ...common, libraries: [join(cxx, "library.a"), join(own, "library.a")], guard: join(cxx, "0.o") };
}

import { availableParallelism } from "node:os";
import { join } from "node:path";
import type { Following } from "../packages/progress.ts";
import { requireWideFormats } from "./portability.ts";
import type { Zig } from "./zig.ts";

export const IS_C = /\.c$/;
export const IS_SOURCE = /\.(c|cc|cpp|cxx|c\+\+|C)$/;

/** Exceptions of the newer form, and `longjmp` by way of them. Vectors cost more steps than they save, unless code asks for them. */
export const targetOf = (vectors: boolean): string[] => [
  ...[
    "-target",
    "wasm32-wasi",
    `-mcpu=lime1+bulk_memory+exception_handling+reference_types${vectors ? "+simd128" : ""}`,
  ],
  ...["-O2", "-g0", "-fomit-frame-pointer"],
];
const EXCEPTIONS = ["-mllvm", "-wasm-enable-sjlj", "-mllvm", "-wasm-use-legacy-eh=false"];
/** What WASI lacks and its library imitates. */
export const IMITATED: readonly string[] = ["signal", "mman", "process-clocks", "getpid"];
/** How the library of C++ is built, and so how its headers are read. */
const LIBCXX = [
  ...["ABI_VERSION=1", "ABI_NAMESPACE=__1", "HAS_THREADS=1", "HAS_THREAD_API_PTHREAD=1", "HAS_MONOTONIC_CLOCK=1"],
  ...[
    "HAS_TERMINAL=1",
    "HAS_MUSL_LIBC=1",
    "HAS_FILESYSTEM=1",
    "HAS_RANDOM_DEVICE=1",
    "HAS_LOCALIZATION=1",
    "HAS_UNICODE=1",
  ],
  ...[
    "HAS_WIDE_CHARACTERS=1",
    "HAS_VENDOR_AVAILABILITY_ANNOTATIONS=0",
    "DISABLE_VISIBILITY_ANNOTATIONS",
    "PSTL_BACKEND_SERIAL",
  ],
  "HARDENING_MODE=_LIBCPP_HARDENING_MODE_NONE",
].map((setting) => `-D_LIBCPP_${setting}`);

/** Files that are compiled alike. */
export interface Sources {
  /** What their paths, and those in the flags, begin at. */
  readonly folder: string;
  readonly files: readonly string[];
  /** For all of them, and for those in C++. */
  readonly flags?: readonly string[] | undefined;
  readonly cxxFlags?: readonly string[] | undefined;
  readonly vectors?: boolean | undefined;
  /** Set for a user's own sources, which are linked with `runtime/linux`: their texts and those of their headers, by path. */
  readonly own?: ReadonlyMap<string, string> | undefined;
}

/**
 * Compiles files on all cores, and gives the paths of their objects in `to`.
 *
 * @param headers Our own, which go before the system's.
 * @throws ConunError `COMPILE_FAILED`.
 */
export async function compileObjects(
  zig: Zig,
  { folder, files, flags = [], cxxFlags = [], vectors = false, own: texts }: Sources,
  {
    to,
    headers,
    name,
    onProgress,
  }: Following & { readonly to: string; readonly headers: string; readonly name: string },
): Promise<string[]> {
  const common = [
    ...["cc", "-c", ...targetOf(vectors), ...EXCEPTIONS, "-UNDEBUG", "-isystem", headers],
    ...IMITATED.map((what) => `-D_WASI_EMULATED_${what.toUpperCase().replace("-", "_")}`),
    // A program is public, and the same wherever it was compiled.
    ...[`-ffile-prefix-map=${zig.lib}=lib`, `-ffile-prefix-map=${headers}=lib`, `-ffile-prefix-map=${folder}=.`],
  ];
  const includes = ["libcxx", "libcxxabi"].flatMap((library) => ["-I", join(zig.lib, library, "include")]);
  // From C++23 on, the headers of libc++ include fewer others, which breaks programs that rely on an indirect include.
  const cxx = ["-x", "c++", "-std=gnu++20", "-fwasm-exceptions", ...includes, ...LIBCXX, ...cxxFlags];
  const objects = files.map((_, index) => join(to, `${index}.o`));
  const queue = files.entries();
  let [done, failed] = [0, false];
  const work = async (): Promise<void> => {
    for (const [index, file] of queue) {
      if (failed) return;
      onProgress?.(`compiling ${name}: ${done} of ${files.length} files`, done / files.length);
      const own = [...(IS_C.test(file) ? [] : cxx), ...flags, `./${file}`, "-o", objects[index] as string];
      await zig
        .run([...common, ...own], folder)
        .then(texts && requireWideFormats)
        .catch((error: unknown) => {
          failed = true;
          throw error;
        });
      done++;
    }
  };
  // All have ended before their folder goes.
  const ends = await Promise.allSettled(Array.from({ length: availableParallelism() }, work));
  for (const end of ends) if (end.status === "rejected") throw end.reason;
  return objects;
}

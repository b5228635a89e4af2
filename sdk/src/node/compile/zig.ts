import { execFile } from "node:child_process";
import { chmod } from "node:fs/promises";
import { join } from "node:path";
import { failure } from "../../errors/failure.ts";
import type { PypiFile } from "../../scripts/engines.ts";
import { folderOnce, writeFiles } from "../packages/folders.ts";
import { type Following, megabytes } from "../packages/progress.ts";
import { fetchFromPypi } from "../packages/pypi.ts";
import { conunPaths } from "../paths.ts";

/** Zig's makers ship clang 20, its linker, and the sources of the libraries of C and C++ in one package. */
export const ZIG_VERSION = "0.15.2";

const WHEELS: Readonly<Record<string, readonly [platform: string, sha256: string, bytes: number]>> = {
  "darwin-arm64": ["macosx_12_0_arm64", "acae2a9ce67ed249ad68d42c21bc73b5f9d51a33ba5ea42f609f78683e8d9bb7", 92_993_702],
  "darwin-x64": ["macosx_12_0_x86_64", "47af4f85e3e59bd672126cc026d3a01b516cad24b9a9ea075abfe8532f4c6bc1", 97_049_112],
  "linux-x64": [
    "manylinux_2_12_x86_64.manylinux2010_x86_64.musllinux_1_1_x86_64",
    "806316453d1ede7174ed3fefb8e5348154629089c3bb5fe812dfd0e172fac130",
    93_508_126,
  ],
  "linux-arm64": [
    "manylinux_2_17_aarch64.manylinux2014_aarch64.musllinux_1_1_aarch64",
    "edc0aa60ec964a4cf462d40f68d7de242ddf37fd9a80f2afaee6397059463230",
    90_542_084,
  ],
  "win32-x64": ["win_amd64", "ca80dc9c70dbdfdd9ee51d000de3501a95d33d9782ab9ab9b56f700484ebcd83", 94_052_409],
  "win32-arm64": ["win_arm64", "a81ebfc61e1b7aa43a33add23f93b98954d757434f894eb21bd40b176b6688aa", 89_688_080],
};
/** Half of the package is for other systems. */
const UNNEEDED =
  /^ziglang\/(doc|lib\/(docs|libtsan|libc\/(darwin|freebsd|glibc|mingw|netbsd|include\/(?!wasm-wasi-musl|generic-musl))))/;
/** Characters of the compiler's messages that are shown. */
const MOST_SHOWN = 8000;

/** The compiler on this machine. */
export interface Zig {
  /** Where it has headers, and the sources of libraries. */
  readonly lib: string;
  /** Gives its warnings. Throws ConunError `COMPILE_FAILED` with what it has said. */
  run(args: readonly string[], cwd: string): Promise<string>;
}

/**
 * The compiler: from our cache, else from PyPI.
 *
 * @throws ConunError `PACKAGE_MISSING`, `CACHE_UNWRITABLE`.
 */
export async function openZig(following: Following): Promise<Zig> {
  const wheel = wheelFor(`${process.platform}-${process.arch}`);
  const name = join("ziglang", process.platform === "win32" ? "zig.exe" : "zig");
  const folder = await folderOnce(join("compilers", wheel.sha256.slice(0, 16)), async (empty) => {
    following.onNotice?.(
      `fetching a compiler for C and C++, once for this machine: ${megabytes(wheel.bytes)}, and 300 MB of disk`,
    );
    const [{ unzipSync }, bytes] = await Promise.all([import("fflate"), fetchFromPypi(wheel, following)]);
    await writeFiles(empty, Object.entries(unzipSync(bytes, { filter: (file) => !UNNEEDED.test(file.name) })));
    await chmod(join(empty, name), 0o755);
  });
  const cache = join(conunPaths().cache, "compilers", "cache");
  // What a system's own compilers are told would lead this one to their headers.
  const inherited = Object.entries(process.env).filter(
    ([key]) => !/^(ZIG_|NIX_|CPATH$|C(PLUS)?_INCLUDE_PATH$|LIBRARY_PATH$)/.test(key),
  );
  const env = {
    ...Object.fromEntries(inherited),
    ZIG_GLOBAL_CACHE_DIR: cache,
    ZIG_LOCAL_CACHE_DIR: cache,
    NO_COLOR: "1",
  };
  const { signal } = following;
  return {
    lib: join(folder, "ziglang", "lib"),
    run: (args, cwd) =>
      new Promise((resolve, reject) => {
        execFile(join(folder, name), args, { cwd, env, signal, maxBuffer: 2 ** 26 }, (cause, _, said) => {
          if (cause === null) resolve(said);
          else if (signal?.aborted) reject(signal.reason);
          else reject(refusal(said || cause.message));
        });
      }),
  };
}

function refusal(said: string): Error {
  const hint = "Give it a `main`. One that exports `prepare` and `run` instead is for `conun program snapshot`.";
  const lacksMain = /undefined symbol: main$/m.test(said);
  return failure(
    "COMPILE_FAILED",
    `The compiler says:\n${said.trim().slice(0, MOST_SHOWN)}`,
    lacksMain ? { hint } : {},
  );
}

function wheelFor(system: string): PypiFile {
  const found = WHEELS[system];
  if (found === undefined) {
    const hint = "Compile it on another machine: conun program pack PROGRAM --out program.wasm";
    throw failure("PACKAGE_MISSING", `There is no compiler for ${system}.`, { hint });
  }
  const [platform, sha256, bytes] = found;
  return { package: "ziglang", file: `ziglang-${ZIG_VERSION}-py3-none-${platform}.whl`, sha256, bytes };
}

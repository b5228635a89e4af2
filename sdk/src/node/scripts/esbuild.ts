// Loads esbuild. The single executable has only its JavaScript part, and fetches its program from npm.
import { createHash } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { isSea } from "node:sea";
import { failure } from "../../errors/failure.ts";
import { folderOnce } from "../packages/folders.ts";
import { fetchFromNpm } from "../packages/npm.ts";
import type { Following } from "../packages/progress.ts";
import { redacted } from "../packages/request.ts";
import { unpackTarGzip } from "../packages/tar.ts";

/** esbuild refuses a program of another version than its JavaScript part. */
export const ESBUILD_VERSION = "0.28.2";
/** The SHA-512 of its packages, for the platforms that have a single executable. */
export const ESBUILD_DIGESTS: Readonly<Record<string, string>> = {
  "darwin-arm64": "n4KqkOQrraxHJcgjM1RvwbigfQKIKJVpM7xp+KsxiyUSrRdIXnt73VhrPAx0fV44hgfmIVKjxMN9J1t5jySVkw==",
  "linux-x64": "4xTZr1FUmSoQW4XIWmit3tzQrUTZM+N3P0XV8xROKYF50XfI7xeO90+1bZvNwxIufQ9hDQVRJH5YhgPVF8A/HQ==",
  "win32-x64": "5ebpxr3nWMzrL/rnUI755Jkuee0bHL/Gq0WTF9lvcpv73wAp5eu8MfBUgWK9bhWvZjj7yX8etf/8tI8Ney695g==",
};

/** @throws ConunError `PACKAGE_MISSING`, `CACHE_UNWRITABLE`. */
async function fetchProgram(following: Following): Promise<string> {
  const host = `${process.platform}-${process.arch}`;
  const member = process.platform === "win32" ? "package/esbuild.exe" : "package/bin/esbuild";
  const name = basename(member);
  const download = async (): Promise<Uint8Array> => {
    const { url, bytes } = await fetchFromNpm(`@esbuild/${host}`, ESBUILD_VERSION, following);
    if (createHash("sha512").update(bytes).digest("base64") !== ESBUILD_DIGESTS[host])
      throw new Error(`${redacted(url)} is not the expected file`);
    return (await unpackTarGzip(bytes)).get(member) as Uint8Array;
  };
  const folder = await folderOnce(join("compilers", `esbuild-${ESBUILD_VERSION}-${host}`), async (empty) => {
    following.onNotice?.("fetching esbuild, which bundles a script's imports, once for this machine");
    const program = await download().catch((cause: Error) => {
      following.signal?.throwIfAborted();
      const hint = "Connect to the Internet once, or name another registry of npm packages in CONUN_NPM_REGISTRY.";
      throw failure("PACKAGE_MISSING", `esbuild cannot be fetched: ${cause.message}.`, { cause, hint });
    });
    await writeFile(join(empty, name), program, { mode: 0o755 });
  });
  return join(folder, name);
}

/**
 * @param script Its name, for the error.
 * @throws ConunError `SCRIPT_INVALID`, `PACKAGE_MISSING`, `CACHE_UNWRITABLE`.
 */
export async function loadEsbuild(script: string, following: Following): Promise<typeof import("esbuild")> {
  // esbuild reads this variable when it is loaded.
  if (isSea()) process.env.ESBUILD_BINARY_PATH ||= await fetchProgram(following);
  return import("esbuild").catch((cause: unknown) => {
    throw failure("SCRIPT_INVALID", `${script} imports other files, and nothing here can bundle them.`, {
      cause,
      hint: "Install esbuild (npm install esbuild), or bundle the script yourself.",
    });
  });
}

/// <reference path="./unbzip2-package.d.ts" />
// Finds micromamba, or fetches it from conda-forge.
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { buffer } from "node:stream/consumers";
import unbzip2 from "@openpgp/unbzip2-stream";
import { unpackTar } from "modern-tar";
import { failure } from "../../errors/failure.ts";
import { satisfies } from "../requirements/versions.ts";
import { download, type Location } from "./download.ts";
import { folderOnce } from "./folders.ts";
import { mirrorAt, urlIn } from "./mirrors.ts";
import { type Following, megabytes } from "./progress.ts";
import { runTool } from "./tools.ts";

/** The first version that can skip the installation scripts of packages. */
const VERSION = "2.9.0";
const FILE = `micromamba-${VERSION}-0.tar.bz2`;
const PROGRAM = process.platform === "win32" ? "Library/bin/micromamba.exe" : "bin/micromamba";
/** By Node's platform and architecture. The sizes are upper bounds. */
const PACKAGES: Readonly<Record<string, readonly [subdir: string, sha256: string, bytes: number]>> = {
  "linux-x64": ["linux-64", "8761c382127e6363bd9e0a2451aa3ef90d071a79133f736e2f759a3bf13040dd", 7_000_000],
  "linux-arm64": ["linux-aarch64", "e705ffeed90ce0659eb546e4b1e1028c9eaf0bc9cc854867b19ac5ce0ba5852f", 8_400_000],
  "darwin-x64": ["osx-64", "0426ecdc41636d369f57b8fe6acbf4385a69eca45b56d9ee7d3a840a9965d44f", 8_000_000],
  "darwin-arm64": ["osx-arm64", "500f5074feb8d02c4296ef9921c3650ed2874171805a9fbb8fbb53896433646b", 6_700_000],
  "win32-x64": ["win-64", "97a336f4ab794bd96a6a4da5e6ed63e75a1d31830414a182419b23d3b36f3fe0", 4_600_000],
};
const HINT = `Install micromamba ${VERSION} or newer, or name a saved image that has Python with --base.`;

/**
 * The user's micromamba if it is new enough, or else a pinned one in the cache.
 *
 * @throws ConunError `PACKAGE_MISSING`, `IMAGE_BUILD_FAILED`, `CACHE_UNWRITABLE`.
 */
export async function findMicromamba(following: Following): Promise<string> {
  // `micromamba shell init` sets this variable, and does not put the program on the PATH.
  const own = process.env.MAMBA_EXE || "micromamba";
  const version = await runTool(own, ["--version"], { failed: { message: "" } }).catch(() => "0");
  if (satisfies(version.trim(), `>=${VERSION}`)) return own;
  const host = `${process.platform}-${process.arch}`;
  const known = PACKAGES[host];
  if (known === undefined)
    throw failure("PACKAGE_MISSING", `micromamba cannot be fetched for ${host}.`, { hint: HINT });
  const [subdir, sha256, bytes] = known;
  const folder = await folderOnce(join("images", `micromamba-${sha256.slice(0, 16)}`), async (empty) => {
    following.onNotice?.(`fetching micromamba ${VERSION}, once for this machine: ${megabytes(bytes)}`);
    const origin = { name: "micromamba", locate: () => locate(subdir), hint: HINT };
    await unpack(await download({ file: FILE, sha256, bytes }, origin, following), empty);
  });
  return join(folder, PROGRAM);
}

function locate(subdir: string): Location {
  const mirror = mirrorAt(process.env.CONDA_CHANNEL_ALIAS || "https://conda.anaconda.org", "CONDA_CHANNEL_ALIAS");
  return { mirror, url: urlIn(mirror, `conda-forge/${subdir}/${FILE}`) };
}

async function unpack(archive: Uint8Array, folder: string): Promise<void> {
  const tar = await buffer(unbzip2(new Blob([archive as Uint8Array<ArrayBuffer>]).stream()));
  for (const { header, data } of await unpackTar(tar, { filter: ({ type }) => type === "file" })) {
    const path = join(folder, header.name);
    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, data as Uint8Array, { mode: 0o755 });
  }
}

// Finds uv, and tells it the package indexes that pip is set to use.
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { failure } from "../../errors/failure.ts";
import { folderOnce } from "../packages/folders.ts";
import { type Mirror, pypiMirrors } from "../packages/mirrors.ts";
import { type Following, megabytes } from "../packages/progress.ts";
import { fetchFromPypi } from "../packages/pypi.ts";
import { isInstalled } from "../packages/tools.ts";

const VERSION = "0.13.13";
/** The wheels that uv's makers publish on PyPI, by Node's platform and architecture. */
const WHEELS: Readonly<Record<string, readonly [tag: string, sha256: string, bytes: number]>> = {
  "linux-x64": ["musllinux_1_1_x86_64", "28571f3f3eba49401cf23bdcfd7ce5d35dd163ab091e0806b76dd4abf792cf9a", 19_638_005],
  "linux-arm64": [
    "manylinux2014_aarch64.manylinux_2_17_aarch64.musllinux_1_1_aarch64",
    "7b692e532e5246ff64ebe32dbe02fa5e06f80ef4a24dae7a96b8da6abecf837d",
    18_226_725,
  ],
  "darwin-x64": ["macosx_10_12_x86_64", "ee224b944845c4ce7cb87e89e46fd6df93f18535809166150ebf605a03ed1a1c", 17_860_752],
  "darwin-arm64": ["macosx_11_0_arm64", "c2fb77e3002ee32e993f964a0f5edb2df289bf4e20ca0cc4f0b82e0668910c02", 14_883_579],
  "win32-x64": ["win_amd64", "1ea07f3b99c765389a9373b132d221da89fe592571a10c561a7f0571c5a2292f", 15_827_532],
  "win32-arm64": ["win_arm64", "126fb0b32079248bd3973834a04600d1c36e9c4dc7b8f8234922f604bb602caa", 16_000_942],
};

/**
 * The uv on the PATH, or else a pinned one in the cache.
 *
 * @throws ConunError `PACKAGE_MISSING`, `CACHE_UNWRITABLE`.
 */
export async function findUv(following: Following): Promise<string> {
  if (await isInstalled("uv")) return "uv";
  const host = `${process.platform}-${process.arch}`;
  const wheel = WHEELS[host];
  if (wheel === undefined) {
    throw failure("PACKAGE_MISSING", `uv cannot be fetched for ${host}.`, { hint: "Install uv on the PATH." });
  }
  const [tag, sha256, bytes] = wheel;
  const name = process.platform === "win32" ? "uv.exe" : "uv";
  const folder = await folderOnce(join("images", `uv-${sha256.slice(0, 16)}`), async (empty) => {
    const { unzipSync } = await import("fflate");
    following.onNotice?.(`fetching uv ${VERSION}, once for this machine: ${megabytes(bytes)}`);
    const file = `uv-${VERSION}-py3-none-${tag}.whl`;
    const zip = await fetchFromPypi({ package: "uv", file, sha256, bytes }, following);
    const member = `uv-${VERSION}.data/scripts/${name}`;
    const program = unzipSync(zip, { filter: (entry) => entry.name === member })[member] as Uint8Array;
    await writeFile(join(empty, name), program, { mode: 0o755 });
  });
  return join(folder, name);
}

/** uv reads neither pip's files nor its variables. Its own variables take precedence. */
export function indexVariables(env: NodeJS.ProcessEnv = process.env): NodeJS.ProcessEnv {
  const [main, ...extra] = pypiMirrors(env) as [Mirror, ...Mirror[]];
  const hasOwn = (env.UV_DEFAULT_INDEX || env.UV_INDEX_URL) && !env.CONUN_PYPI_INDEX;
  return {
    ...(!hasOwn && main.url.hostname !== "pypi.org" && { UV_DEFAULT_INDEX: withCredentials(main) }),
    ...(!hasOwn &&
      !env.UV_INDEX &&
      !env.UV_EXTRA_INDEX_URL &&
      extra.length > 0 && { UV_EXTRA_INDEX_URL: extra.map(withCredentials).join(" ") }),
    ...(main.caFile && !env.SSL_CERT_FILE && { SSL_CERT_FILE: main.caFile }),
  };
}

function withCredentials({ url, authorization = "" }: Mirror): string {
  const [username = "", ...rest] = Buffer.from(authorization.replace("Basic ", ""), "base64").toString().split(":");
  const credentials = { username: encodeURIComponent(username), password: encodeURIComponent(rest.join(":")) };
  return Object.assign(new URL(url), credentials).href;
}

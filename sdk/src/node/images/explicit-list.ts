// conda's explicit lists, as `conda list --explicit` writes them: the URLs of all packages, which need no solver.
import { fileURLToPath } from "node:url";
import { failure } from "../../errors/failure.ts";
import { satisfies } from "../requirements/versions.ts";
import { GLIBC } from "./base.ts";
import { packageUrlOf, sha256Of } from "./conda-channels.ts";
import { TARGETS } from "./conda-install.ts";
import type { CondaPackage } from "./conda-prefix.ts";
import type { ImagePlatform } from "./image.ts";

const MARK = /^[ \t]*@EXPLICIT[ \t]*\r?$/m;
const PACKAGE = /([^/]*)\/([^/]+)-([^-/]+)-([^-/]+)\.(?:conda|tar\.bz2)(?:#(?:[\da-f]{32}|(?:sha256:)?[\da-f]{64}))?$/;
const SUBDIR = /^(noarch|(linux|osx|win|freebsd|zos|emscripten|wasi)-\w+)$/;
const EXPORT_HINT = "Or give an environment.yml, from `conda env export --from-history`.";

export interface ExplicitList {
  /** In the order of installation, with the hashes that the list has. */
  readonly urls: string[];
  /** The same packages, as NAME=VERSION=BUILD. */
  readonly conda: string[];
  /** The requirements that conda-lock writes as comments. */
  readonly pip: string[];
  /** The platforms that the packages were built for, without noarch. */
  readonly subdirs: string[];
}

export const isExplicitList = (text: string): boolean => MARK.test(text);

/** @param folder Where relative paths start. @throws Error for a line that names no package. */
export function parseExplicitList(text: string, folder: string): ExplicitList {
  const declared = /^#\s*platform:\s*(\S+)/m.exec(text)?.[1] ?? "noarch";
  const list: ExplicitList = { urls: [], conda: [], pip: [], subdirs: [] };
  for (const [index, line] of text
    .split("\n")
    .map((one) => one.trim())
    .entries()) {
    if (/^# pip \S+ @ /.test(line)) list.pip.push(line.slice("# pip ".length));
    if (line === "" || line.startsWith("#") || MARK.test(line)) continue;
    const url = packageUrlOf(line, folder);
    const [, parent = "", name, version = "", build] = PACKAGE.exec(url) ?? [];
    if (name === undefined) {
      throw new Error(`line ${index + 1} is not the URL of a .conda or .tar.bz2 file, with an optional MD5 or SHA-256`);
    }
    list.urls.push(url);
    list.conda.push(decodeURIComponent(`${name}=${version}=${build}`));
    const subdir = SUBDIR.test(parent) ? parent : declared;
    if (subdir !== "noarch" && !list.subdirs.includes(subdir)) list.subdirs.push(subdir);
  }
  return list;
}

/** @throws ConunError `IMAGE_BUILD_FAILED` if the list has packages for another platform. */
export function requirePlatform(path: string, subdirs: readonly string[], platform: ImagePlatform): void {
  const { subdir } = TARGETS[platform];
  const others = subdirs.filter((one) => one !== subdir);
  if (others.length === 0) return;
  const [fitting] = Object.entries(TARGETS).find(([, target]) => target.subdir === subdirs.join()) ?? [];
  const fix = fitting ? `For such workers, add --platform ${fitting}.` : `Make the list on ${subdir}.`;
  const message = `${path} lists packages for ${others.join(", ")}, but the job runs on ${subdir} (${platform}).`;
  throw failure("IMAGE_BUILD_FAILED", message, { hint: `${fix} ${EXPORT_HINT}` });
}

/** @param specs Of all that the program needs. @throws ConunError `IMAGE_BUILD_FAILED` if the list lacks one of them. */
export function requireListed(path: string, urls: readonly string[], specs: readonly string[]): void {
  const listed = urls.map((url) => PACKAGE.exec(url)?.[2]);
  const lacking = specs.map((spec) => spec.replace(/=.*/, "")).filter((name) => !listed.includes(name));
  if (lacking.length === 0) return;
  throw failure("IMAGE_BUILD_FAILED", `The program needs ${lacking.join(", ")}, which ${path} does not list.`, {
    hint: `Install that in the environment, and list it again. ${EXPORT_HINT}`,
  });
}

/** The list for micromamba. Without a hash, it would take an earlier build of a local package from its cache. */
export async function listText(urls: readonly string[]): Promise<string> {
  const lines = ["@EXPLICIT"];
  for (const url of urls) {
    const needsHash = url.startsWith("file:") && !url.includes("#");
    // micromamba reports a missing file.
    const hash = needsHash ? await sha256Of(fileURLToPath(url)).catch(() => undefined) : undefined;
    lines.push(hash === undefined ? url : `${url}#${hash}`);
  }
  return `${lines.join("\n")}\n`;
}

/** No solver has checked this. @throws ConunError `IMAGE_BUILD_FAILED` if a package needs a newer glibc than images have. */
export function requireGlibc(path: string, packages: readonly CondaPackage[]): void {
  const needsNewer = (spec: string): boolean => {
    const least = /^__glibc\s*>=\s*([\d.]*\d)/.exec(spec)?.[1];
    return least !== undefined && !satisfies(GLIBC, `>=${least}`);
  };
  // The system root serves only compilers.
  const names = packages
    .filter(({ name, depends = [] }) => !name.startsWith("sysroot_") && depends.some(needsNewer))
    .map(({ name }) => name);
  if (names.length === 0) return;
  const message = `${path} lists builds of ${names.join(", ")} that need a newer glibc than the ${GLIBC} of images.`;
  throw failure("IMAGE_BUILD_FAILED", message, {
    hint: `Create the environment with CONDA_OVERRIDE_GLIBC=${GLIBC}, and list it again. ${EXPORT_HINT}`,
  });
}

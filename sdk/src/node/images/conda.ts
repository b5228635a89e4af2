// A base image from conda-forge, installed by micromamba. No program of the target platform is run.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { folderOnce } from "../packages/folders.ts";
import type { Following } from "../packages/progress.ts";
import { distributionOf, GLIBC, METADATA, manylinux, type PythonBase } from "./base.ts";
import { compileBytecode } from "./bytecode.ts";
import { emptyImage, withLayers } from "./compose.ts";
import type { Environment } from "./environment.ts";
import { DEFAULT_PATH, type ImagePlatform } from "./image.ts";
import { cachedLayer } from "./layer-cache.ts";
import { entriesBelow, type Layer, type LayerEntries, textEntry } from "./layers.ts";
import { findMicromamba } from "./micromamba.ts";
import { OPTIONAL_LIBRARIES } from "./system-libraries.ts";
import { runTool } from "./tools.ts";

const PREFIX = "/opt/conda";
const LAUNCHER = `${PREFIX}/bin/activated-python`;
/** Packages set variables in these scripts that they need for correct results, such as MKL's calling convention. */
const LAUNCHER_SCRIPT = `#!/bin/bash
activate() { for script in ${PREFIX}/etc/conda/activate.d/*.sh; do . "$script"; done; }
activate </dev/null >/dev/null 2>&1
exec ${PREFIX}/bin/python3 "$@"
`;
/** Manuals, translations, and what only compilers need. */
const UNUSED =
  /^(conda-meta|include|man|share\/(doc|gtk-doc|info|locale|man|terminfo)|lib\/[^/]+\.a|[^/]+-conda-linux-gnu)$/;
const RUNTIME_FILES = /^(lib64(\/.*)?|usr(\/lib64(\/gconv.*|\/locale(\/C\.utf8.*)?)?)?)$/;
/** Libraries that wheels expect the system to have. */
const SYSTEM_LIBRARIES = ["libstdc++.so.6", "libgcc_s.so.1", "libgomp.so.1", "libz.so.1"];

const TARGETS: Readonly<Record<ImagePlatform, { readonly subdir: string; readonly machine: string }>> = {
  "linux/amd64": { subdir: "linux-64", machine: "x86_64" },
  "linux/arm64": { subdir: "linux-aarch64", machine: "aarch64" },
};

export const machineOf = (platform: ImagePlatform): string => TARGETS[platform].machine;

/**
 * Where hosts keep a GPU's driver, besides /usr/lib64. It is mounted at the same path, and NVIDIA's toolkit before 1.18.1 does not
 * tell this image's loader. The image itself has no libraries there.
 */
const driverFolders = (machine: string): string[] => [
  `/usr/lib/${machine}-linux-gnu`,
  `/usr/lib/${machine}-linux-gnu/nvidia/current`,
  "/usr/lib",
];

async function create(prefix: string, args: readonly string[], env: NodeJS.ProcessEnv, following: Following) {
  const fixed = ["--yes", "--no-pyc", "--no-always-softlink", "--override-channels", "--channel=conda-forge"];
  const settings = { MAMBA_REGISTER_ENVS: "false", MAMBA_ADD_PIP_AS_PYTHON_DEPENDENCY: "false" };
  await runTool(await findMicromamba(following), ["create", "--prefix", prefix, ...fixed, ...args], {
    env: { ...settings, ...env },
    signal: following.signal,
    failed: {
      message: "micromamba cannot install the packages from conda-forge.",
      hint: "Check the connection, `requires-python`, and the names and versions in [tool.conun]. Without a header or a requirements.txt, native=True asks for the versions that are installed here.",
    },
  });
}

function createForImage(
  prefix: string,
  specs: readonly string[],
  { platform, cuda }: { readonly platform: ImagePlatform; readonly cuda: string },
  following: Following,
): Promise<void> {
  const { subdir, machine } = TARGETS[platform];
  const target = [`--platform=${subdir}`, `--relocate-prefix=${PREFIX}`, "--skip-run-link-scripts"];
  // The packages must suit every worker, not this machine.
  const overrides = { CONDA_OVERRIDE_GLIBC: GLIBC, CONDA_OVERRIDE_LINUX: "5.4", CONDA_OVERRIDE_ARCHSPEC: machine };
  return create(prefix, [...target, ...specs], { ...overrides, CONDA_OVERRIDE_CUDA: cuda }, following);
}

/** An interpreter for this machine, which compiles bytecode for the same version in an image. */
export async function hostPython(version: string, following: Following): Promise<string> {
  const folder = await folderOnce(join("images", `python-${version}`), (empty) =>
    create(join(empty, "env"), [`python=${version}`], {}, following),
  );
  return join(folder, "env", process.platform === "win32" ? "python.exe" : "bin/python3");
}

/** @throws ConunError `IMAGE_BUILD_FAILED`, `CACHE_UNWRITABLE`. */
export async function condaBase(
  { conda, cuda = "", requiresPython = "" }: Environment,
  { platform, version }: { readonly platform: ImagePlatform; readonly version: string },
  following: Following,
): Promise<PythonBase> {
  const { subdir, machine } = TARGETS[platform];
  // Other scripts share the layer unless a patch release matters.
  const release = /\d\.\d+\.\d/.test(requiresPython) ? [`python ${requiresPython.replaceAll(" ", "")}`] : [];
  const own = [...new Set([...release, ...conda])].sort();
  const specs = [`python=${version}`, `sysroot_${subdir}=${GLIBC}`, "libstdcxx", "bash", "coreutils", ...own];
  const build = async (folder: string) => {
    following.onNotice?.(
      `installing ${[`Python ${version}`, ...conda].join(", ")} from conda-forge, once for this machine`,
    );
    const prefix = join(folder, "env");
    await createForImage(prefix, specs, { platform, cuda }, following);
    await compileBytecode(await hostPython(version, following), join(prefix, "lib"), `${PREFIX}/lib`, following);
    const entries = await entriesOf(prefix, machine, version);
    const metadata = [...entries].flatMap(([name, entry]) =>
      "path" in entry && METADATA.exec(`/${name}`)?.[1] === sitePackages(version) ? [entry.path] : [],
    );
    const texts = await Promise.all(metadata.sort().map((path) => readFile(path, "utf8")));
    return { entries, facts: texts.flatMap(distributionOf) };
  };
  const { layer, facts } = await cachedLayer(
    { key: [specs, conda.length > 0 ? cuda : ""], name: "Python", build },
    following,
  );
  const Env = [
    `PATH=${PREFIX}/bin:${DEFAULT_PATH}`,
    `CONDA_PREFIX=${PREFIX}`,
    "LANG=C.UTF-8",
    `LD_LIBRARY_PATH=${driverFolders(machine).join(":")}`,
  ];
  const image = await withLayers(emptyImage(platform), [{ ...layer, isPublic: true }], { Env });
  return { image, python: LAUNCHER, version, libc: manylinux(GLIBC), distributions: facts, libraries: [] };
}

/**
 * X11, OpenGL and GLib, for the base from conda-forge.
 *
 * @throws ConunError `IMAGE_BUILD_FAILED`, `CACHE_UNWRITABLE`.
 */
export async function libraryLayer(platform: ImagePlatform, following: Following): Promise<Layer> {
  const specs = [...new Set(OPTIONAL_LIBRARIES.values())];
  const build = async (folder: string) => {
    following.onNotice?.("installing X11, OpenGL and GLib from conda-forge, once for this machine");
    const prefix = join(folder, "env");
    await createForImage(prefix, specs, { platform, cuda: "" }, following);
    const isUnused = (name: string): boolean => !/\.so\.\d/.test(name) || SYSTEM_LIBRARIES.includes(name);
    const libraries = await entriesBelow(join(prefix, "lib"), isUnused);
    return { entries: new Map([...libraries].map(([name, entry]) => [`usr/lib64/${name}`, entry])), facts: null };
  };
  const { layer } = await cachedLayer({ key: [specs, platform], name: "system libraries", build }, following);
  return { ...layer, isPublic: true };
}

const sitePackages = (version: string): string => `${PREFIX}/lib/python${version}/site-packages`;

/** The environment, with glibc and a shell at the paths where programs look for them. */
async function entriesOf(prefix: string, machine: string, version: string): Promise<LayerEntries> {
  const entries: LayerEntries = new Map();
  for (const [name, entry] of await entriesBelow(prefix, (name) => UNUSED.test(name))) {
    // micromamba for Windows puts pure-Python packages where a Windows interpreter has them.
    entries.set(
      `${PREFIX}/${name}`.replace(/^\/opt\/conda\/lib\/site-packages/i, sitePackages(version)).slice(1),
      entry,
    );
  }
  const sysroot = join(prefix, `${machine}-conda-linux-gnu`, "sysroot");
  for (const [name, entry] of await entriesBelow(sysroot, (name) => !RUNTIME_FILES.test(name))) {
    entries.set(name.replace("usr/lib64/locale", "usr/lib/locale"), entry);
    if (name.startsWith("lib64/ld-linux")) entries.set(name.replace("lib64", "lib"), { link: `/${name}` });
  }
  for (const name of SYSTEM_LIBRARIES) entries.set(`usr/lib64/${name}`, { link: `${PREFIX}/lib/${name}` });
  for (const name of ["bin/sh", "bin/bash"]) entries.set(name, { link: `${PREFIX}/bin/bash` });
  entries.set("usr/bin/env", { link: `${PREFIX}/bin/env` });
  return entries.set(LAUNCHER.slice(1), textEntry(LAUNCHER_SCRIPT));
}

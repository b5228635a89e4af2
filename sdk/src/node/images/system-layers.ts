// What conda packages and wheels expect of a Linux system. It is resolved apart from them, so that their pins cannot conflict with it.
import { join } from "node:path";
import { entriesBelow, type LayerEntries } from "../packages/entries.ts";
import type { Following } from "../packages/progress.ts";
import { GLIBC } from "./base.ts";
import { installForImage, PREFIX, TARGETS } from "./conda-install.ts";
import { LOAD_TRAP, TRAP, TRAP_FILE } from "./failed-commands.ts";
import type { ImagePlatform } from "./image.ts";
import { cachedLayers } from "./layer-cache.ts";
import { type Layer, memoryLayer, textEntry } from "./layers.ts";
import { OPTIONAL_LIBRARIES } from "./system-libraries.ts";

/** Runs a command in the activated environment. */
export const ACTIVATED = "/usr/bin/activated";
export const ACTIVATED_PYTHON = "/usr/bin/activated-python";
/** Libraries that wheels expect the system to have. */
export const SYSTEM_LIBRARIES: readonly string[] = ["libstdc++.so.6", "libgcc_s.so.1", "libgomp.so.1", "libz.so.1"];

const SYSTEM = "/opt/system";
const VARIABLES = "/etc/variables.sh";
const TOOLS = ["bash", "bzip2", "coreutils", "diffutils", "findutils", "gawk", "grep", "gzip", "sed", "tar", "which"];
const TOOL_FILES = /^((bin|libexec|lib\/gawk|share\/(awk|zoneinfo))(\/.*)?|share|lib(\/[^/]+\.so[.\d]*)?)$/;
const GLIBC_FILES =
  /^(lib64(\/.*)?|usr(\/bin(\/(getconf|getent|ldd|locale))?|\/lib64(\/gconv.*|\/locale(\/C\.utf8.*)?)?)?)$/;

/** Packages set variables in these scripts that they need for correct results, such as MKL's calling convention. */
const ACTIVATE = `#!/bin/bash
activate() { for script in ${PREFIX}/etc/conda/activate.d/*.sh ${VARIABLES}; do . "$script"; done; }
activate </dev/null >/dev/null 2>&1 || true
`;
/** bash calls this function for a missing command. The task's log gets the error also if the script discards it. */
const NOT_FOUND = `command_not_found_handle() {
  echo "$0: line $BASH_LINENO: $1: command not found" >&2
  [[ /dev/stderr -ef /proc/1/fd/2 ]] || echo "$0: $1: command not found" >>/proc/1/fd/2
  return 127
}
export -f command_not_found_handle`;
/** The first name of an id counts. So it is that of USER, whichever id the worker gives its tasks. */
const ACCOUNTS = [
  ["task", 65_534],
  ["task", 0],
  ["root", 0],
  ["nobody", 65_534],
] as const;
const TEXTS = {
  [ACTIVATED]: `${ACTIVATE}${NOT_FOUND}\n${LOAD_TRAP}\nexec -- "$@"\n`,
  [ACTIVATED_PYTHON]: `${ACTIVATE}exec ${PREFIX}/bin/python3 "$@"\n`,
  [TRAP_FILE]: TRAP,
  "/etc/passwd": ACCOUNTS.map(([name, id]) => `${name}:x:${id}:${id}::/tmp:/bin/bash\n`).join(""),
  "/etc/group": ACCOUNTS.map(([name, id]) => `${name}:x:${id}:\n`).join(""),
  "/etc/nsswitch.conf": "passwd: files\ngroup: files\nhosts: files\n",
  "/etc/os-release": 'ID=linux\nNAME="Linux"\nPRETTY_NAME="Linux"\n',
};
const LINKS = {
  "/bin": "usr/bin",
  "/etc/localtime": "/usr/share/zoneinfo/UTC",
  "/usr/bin/sh": "bash",
  "/usr/share/zoneinfo": `${SYSTEM}/share/zoneinfo`,
  "/var/tmp": "/tmp",
};

/** glibc, a shell and the usual commands. @throws ConunError as `installForImage`. */
export async function systemLayers(platform: ImagePlatform, following: Following): Promise<Layer[]> {
  const { subdir, machine } = TARGETS[platform];
  const specs = [`sysroot_${subdir}=${GLIBC}`, "libgomp", "libstdcxx", "libzlib", "tzdata", ...TOOLS];
  const build = async (folder: string) => {
    following.onNotice?.("installing glibc, bash and the usual commands from conda-forge, once for this machine");
    const prefix = join(folder, "env");
    await installForImage(prefix, { specs, platform, inside: SYSTEM }, following);
    return { contents: [{ entries: await systemEntries(prefix, machine), isPublic: true }], facts: null };
  };
  return (await cachedLayers({ key: [specs, TEXTS, LINKS], name: "the system", build }, following)).layers;
}

async function systemEntries(prefix: string, machine: string): Promise<LayerEntries> {
  const entries: LayerEntries = new Map();
  for (const [name, entry] of await entriesBelow(prefix, (name) => !TOOL_FILES.test(name))) {
    entries.set(`${SYSTEM}/${name}`.slice(1), entry);
    if (name.startsWith("bin/")) entries.set(`usr/${name}`, { link: `${SYSTEM}/${name}` });
  }
  const sysroot = join(prefix, `${machine}-conda-linux-gnu`, "sysroot");
  for (const [name, entry] of await entriesBelow(sysroot, (name) => !GLIBC_FILES.test(name))) {
    entries.set(name.replace("usr/lib64/locale", "usr/lib/locale"), entry);
    if (name.startsWith("lib64/ld-linux")) entries.set(name.replace("lib64", "lib"), { link: `/${name}` });
  }
  for (const name of SYSTEM_LIBRARIES) entries.set(`usr/lib64/${name}`, { link: `${SYSTEM}/lib/${name}` });
  for (const [path, link] of Object.entries(LINKS)) entries.set(path.slice(1), { link });
  for (const [path, text] of Object.entries(TEXTS)) entries.set(path.slice(1), textEntry(text));
  return entries;
}

/**
 * Sets an environment's own variables again after activation, because the worker and packages override those of an image.
 *
 * @param variables As NAME=VALUE.
 */
export async function variableLayers(variables: readonly string[]): Promise<Layer[]> {
  // The image's value also has the folder of the wheels.
  const others = variables.filter((one) => !one.startsWith("PYTHONPATH="));
  const script = others.map((one) => `export '${one.replaceAll("'", "'\\''")}'\n`).join("");
  return script === "" ? [] : [await memoryLayer(new Map([[VARIABLES.slice(1), textEntry(script)]]))];
}

/** X11, OpenGL and GLib. @throws ConunError as `installForImage`. */
export async function libraryLayers(platform: ImagePlatform, following: Following): Promise<Layer[]> {
  const specs = [...new Set(OPTIONAL_LIBRARIES.values())];
  const build = async (folder: string) => {
    following.onNotice?.("installing X11, OpenGL and GLib from conda-forge, once for this machine");
    const prefix = join(folder, "env");
    await installForImage(prefix, { specs, platform, inside: PREFIX }, following);
    const isUnused = (name: string): boolean => !/\.so\.\d/.test(name) || SYSTEM_LIBRARIES.includes(name);
    const libraries = await entriesBelow(join(prefix, "lib"), isUnused);
    const entries = new Map([...libraries].map(([name, entry]) => [`usr/lib64/${name}`, entry]));
    return { contents: [{ entries, isPublic: true }], facts: null };
  };
  return (await cachedLayers({ key: [specs, platform], name: "system libraries", build }, following)).layers;
}

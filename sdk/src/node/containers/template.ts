// What Podman has configured for one container, as the pattern for others: docs/design/containers.md, "Starting a container".
import { randomBytes } from "node:crypto";
import {
  chmodSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  realpathSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { rmdir } from "node:fs/promises";
import { basename, dirname, isAbsolute, join } from "node:path";
import { CGROUP_ROOT } from "../cgroup-files.ts";
import { Cgroup, hasUnifiedCgroups } from "./cgroup.ts";
import { latestEntries } from "./environment.ts";
import type { LaunchSpec } from "./launch.ts";
import { unescapeMountField } from "./mounts.ts";
import type { CreatedContainer } from "./podman.ts";
import { HOOK_STAGE, type OciHook, processIdHook } from "./process-ids.ts";
import { containerArguments } from "./run-arguments.ts";
import { type OciMount, volumeMount } from "./volumes.ts";

/** In a container's folder, the mount point of its root file system. */
export const ROOT_FOLDER = "root";
/** In a container's folder, the files that crun needs. They exist until the container has been removed. */
export const BUNDLE_FOLDER = "bundle";

/** The parts of an OCI runtime's configuration that differ between containers. All others are copied. */
interface OciConfig {
  readonly root: { readonly path: string };
  readonly process: { readonly env: readonly string[] };
  readonly hooks?: Readonly<Record<string, readonly OciHook[]>>;
  readonly mounts: readonly OciMount[];
  readonly linux: {
    readonly cgroupsPath?: string;
    readonly readonlyPaths: readonly string[];
    readonly namespaces: readonly { readonly path?: string }[];
  };
}

export interface Bundle {
  /** The options with which to mount its root file system, from the container's folder. */
  readonly rootOptions: string;
  readonly cgroupsPath: string;
  readonly cgroup: Cgroup;
}

/**
 * Podman's arguments for the template of a container. They have what Podman needs to find the command, and nothing else of a task.
 *
 * @param placeholder A folder that stands for every volume.
 */
export function templateArguments(spec: LaunchSpec, placeholder: string): string[] {
  const environment = latestEntries(spec.environment).filter((entry) => entry.startsWith("PATH="));
  const volumes = spec.volumes.map((volume) => ({ ...volume, source: placeholder }));
  return containerArguments({ ...spec, command: spec.command.slice(0, 1), environment }, volumes);
}

/** Under cgroup v1, crun leaves the folder of the controllers writable. Protecting only that one would make them writable. */
const version1Folders = (): string[] =>
  hasUnifiedCgroups() ? [] : ["", ...readdirSync(CGROUP_ROOT)].map((name) => join(CGROUP_ROOT, name));

/** Removes the cgroup of a container in all hierarchies. @throws Error if it still has a process. */
export async function removeCgroup({ cgroupsPath }: Bundle): Promise<void> {
  const hierarchies = hasUnifiedCgroups() ? [CGROUP_ROOT] : version1Folders();
  const folders = hierarchies.map((hierarchy) => join(hierarchy, cgroupsPath)).filter(existsSync);
  // Some hierarchies have several names.
  await Promise.all([...new Set(folders.map((folder) => realpathSync.native(folder)))].map((folder) => rmdir(folder)));
}

/** It is held in memory, and outlives the container from which it was read. */
export class Template {
  readonly #original: CreatedContainer;
  readonly #config: OciConfig;
  /** The content of /proc/PID/cgroup. */
  readonly #cgroups: string;
  readonly #rootOptions: string;
  readonly #topLayer: string;
  /** Podman links /etc/mtab to the kernel's table, unless the image has that file. */
  readonly #addsMountTable: boolean;
  /** The files that Podman has generated, such as /etc/passwd, by their path on the host. */
  readonly #files: ReadonlyMap<string, Buffer>;

  /** @throws Error if other containers cannot be made in the same way. */
  constructor(original: CreatedContainer) {
    const { Id, OCIConfigPath, State } = original;
    this.#original = original;
    this.#config = JSON.parse(readFileSync(OCIConfigPath, "utf8"));
    const { root, mounts, linux } = this.#config;
    if (linux.namespaces.some(({ path }) => path)) throw new Error("Containers would share a namespace.");
    this.#cgroups = readFileSync(`/proc/${State.Pid}/cgroup`, "utf8");

    const layer = dirname(root.path);
    const table = readFileSync(`/proc/${State.ConmonPid}/mounts`, "utf8");
    const options = new RegExp(`/${basename(layer)}/merged overlay (\\S+)`).exec(table)?.[1] ?? "";
    this.#rootOptions = unescapeMountField(options).replace(/,(upper|work)dir=[^,]+/g, `,$1dir=${BUNDLE_FOLDER}/$1`);
    this.#topLayer = /,lowerdir=([^:,]+)/.exec(this.#rootOptions)?.[1] ?? "";
    if (!isAbsolute(this.#topLayer)) throw new Error("Podman does not mount the image as a plain overlay.");
    this.#addsMountTable = lstatSync(join(layer, "diff/etc/mtab"), { throwIfNoEntry: false }) !== undefined;

    const generated = mounts.filter(({ source }) => source.includes(Id));
    this.#files = new Map(generated.map(({ source }) => [source, readFileSync(source)]));
  }

  /** An image that was evicted and imported again has other paths. */
  get hasImage(): boolean {
    return existsSync(this.#topLayer);
  }

  /** Writes the files from which crun starts a container. @throws Error if it would have no cgroup of its own. */
  writeBundle(spec: LaunchSpec): Bundle {
    const { root, process, hooks, mounts, linux } = this.#config;
    const id = randomBytes(32).toString("hex");
    const renamed = (text: string): string =>
      text.replaceAll(this.#original.Id, id).replaceAll(this.#original.Name, basename(spec.folder));
    const cgroupsPath = renamed(linux.cgroupsPath ?? "");
    const cgroup = Cgroup.parse(renamed(this.#cgroups));
    if (cgroup === undefined || !cgroupsPath.endsWith(id)) throw new Error("Podman gives containers no cgroup.");

    const bundle = join(spec.folder, BUNDLE_FOLDER);
    mkdirSync(join(spec.folder, ROOT_FOLDER));
    this.#writeUpperLayer(bundle);
    const config = {
      ...this.#config,
      root: { ...root, path: join(spec.folder, ROOT_FOLDER) },
      process: { ...process, args: spec.command, env: latestEntries([...process.env, ...spec.environment]) },
      hooks: { ...hooks, [HOOK_STAGE]: [...(hooks?.[HOOK_STAGE] ?? []), processIdHook(spec.environment)] },
      mounts: mounts.map((mount) => {
        const volume = spec.volumes.find(({ target }) => target === mount.destination);
        return volume ? volumeMount(volume, mount) : this.#withOwnFile(mount, bundle);
      }),
      linux: { ...linux, cgroupsPath, readonlyPaths: [...linux.readonlyPaths, ...version1Folders()] },
    };
    writeFileSync(join(bundle, "config.json"), JSON.stringify(config));
    return { rootOptions: this.#rootOptions, cgroupsPath, cgroup };
  }

  /** crun creates its mount points in this layer, and then makes the root file system read-only. */
  #writeUpperLayer(bundle: string): void {
    for (const name of ["work", "upper", ...(this.#addsMountTable ? ["upper/etc"] : [])]) {
      mkdirSync(join(bundle, name), { recursive: true });
      chmodSync(join(bundle, name), 0o755);
    }
    if (this.#addsMountTable) symlinkSync("/proc/mounts", join(bundle, "upper/etc/mtab"));
  }

  #withOwnFile(mount: OciMount, bundle: string): OciMount {
    const content = this.#files.get(mount.source);
    if (content === undefined) return mount;
    const source = join(bundle, basename(mount.source));
    writeFileSync(source, content);
    chmodSync(source, 0o644);
    return { ...mount, source };
  }
}

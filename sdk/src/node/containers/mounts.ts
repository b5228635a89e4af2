// The folders that a machine's owner offers to tasks: docs/design/containers.md, "Mounts".
import { chmodSync, mkdirSync, symlinkSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { HostFailure } from "@conun/vm";
import { isInside } from "../upload/paths.ts";
import { execute, isRoot } from "./host.ts";
import type { Volume } from "./volumes.ts";

/** A dead NFS server blocks its reader, so a process asks it. `stat -f` bypasses the client's cache. */
const INSPECT = 'cd -P "$1" && stat -f . >/dev/null && stat -c %d:%i . && pwd && find . -mindepth 1 -printf x -quit';
const INSPECT_MS = 30_000;
const RETRY_TRIAL_MS = 60_000;

/** One file system's part of an offered folder. */
export interface MountedFolder {
  readonly source: string;
  /** Its path in the container. */
  readonly target: string;
  /** Changes when another folder or file system takes the place of the offered one. */
  readonly identity: string;
}

/** Reads a mount in a container. @throws Error if that fails. */
type Trial = (name: string, mounted: readonly MountedFolder[]) => Promise<void>;

export class Mounts {
  readonly #folders: ReadonlyMap<string, string>;
  readonly #ownDirectory: string;
  readonly #trial: Trial;
  readonly #trials = new Map<string, Promise<void>>();
  /** The mount points that offered folders have depended on so far. */
  readonly #seen = new Set<string>();

  constructor(folders: Readonly<Record<string, string>>, ownDirectory: string, trial: Trial) {
    this.#trial = trial;
    this.#folders = new Map(Object.entries(folders));
    this.#ownDirectory = ownDirectory;
  }

  /** @throws HostFailure unless all are offered, and have their data. */
  async find(names: readonly string[]): Promise<MountedFolder[]> {
    return (await Promise.all([...new Set(names)].map((name) => this.#find(name)))).flat();
  }

  /**
   * Runs a task with its mounts. One whose share went away may have seen only a part of the data, so it has no result.
   *
   * @param run `state` differs once containers that were started earlier no longer have the right folders.
   * @throws HostFailure
   */
  async during<T>(names: readonly string[], run: (mounted: MountedFolder[], state: string) => Promise<T>): Promise<T> {
    if (names.length === 0) return run([], "");
    const mounted = await this.find(names);
    const state = JSON.stringify(mounted);
    const result = await run(mounted, state);
    if (JSON.stringify(await this.find(names)) === state) return result;
    throw new HostFailure(
      "host-broken",
      `The folder of the mount ${names.join(" or ")} was replaced while a task ran.`,
    );
  }

  /** A container is tried once for each state of the folder, and after a failure once a minute. */
  async check(name: string): Promise<{ ok: true; detail: string } | { ok: false; cause: string; fix: string }> {
    try {
      const mounted = await this.#find(name);
      const state = JSON.stringify(mounted);
      if (!this.#trials.has(state)) {
        const trial = this.#trial(name, mounted);
        trial.catch(() => setTimeout(() => this.#trials.delete(state), RETRY_TRIAL_MS).unref());
        this.#trials.set(state, trial);
      }
      await this.#trials.get(state);
      return { ok: true, detail: `Tasks read ${this.#folders.get(name)} as /mnt/${name}.` };
    } catch (error) {
      const fix = "Mount the share and make it readable for all users, or offer another folder.";
      return { ok: false, cause: (error as Error).message, fix };
    }
  }

  async #find(name: string): Promise<MountedFolder[]> {
    const unusable = (why: string): HostFailure =>
      new HostFailure("host-broken", `The mount ${name} is unusable: ${why}.`);
    const folder = this.#folders.get(name);
    if (folder === undefined) throw unusable("this machine does not offer it");
    const options = { timeout: INSPECT_MS, killSignal: "SIGKILL" } as const;
    const { stdout } = await execute("/bin/sh", ["-c", INSPECT, "sh", folder], options).catch(({ killed }) => {
      throw unusable(`${folder} ${killed ? "does not answer" : "is missing or unreadable"}`);
    });
    const [identity = "", path = "", entry] = stdout.split("\n");
    if (entry !== "x") throw unusable(`${folder} is empty, as if its share were not mounted`);
    const overlaps = (other: string): boolean => isInside(path, other) || isInside(other, path);
    if (overlaps(this.#ownDirectory)) throw unusable(`${folder} holds the worker's own files`);

    const points = (await mountPoints("/proc/self/mounts")).filter(overlaps);
    const expected = [...(await mountPoints("/etc/fstab")), ...this.#seen].filter(overlaps);
    const absent = expected.find((point) => !points.includes(point));
    if (absent !== undefined) throw unusable(`${absent} is not mounted`);
    for (const point of points) this.#seen.add(point);
    const inner = points.filter((point) => !isInside(point, path));
    // The kernel lets only root overlay a folder that has mount points.
    if (inner.length > 0 && !isRoot())
      throw unusable(`${inner[0]} is another file system; offer folders that contain none`);
    return [path, ...inner].map((source) => ({ source, target: join("/mnt", name, relative(path, source)), identity }));
  }
}

export const unescapeMountField = (field: string): string =>
  field.replace(/\\([0-7]{3})/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 8)));

/** The mount points of a table in the format of fstab. */
async function mountPoints(file: string): Promise<string[]> {
  const table = await readFile(file, "utf8").catch(() => "");
  const points = [...table.matchAll(/^[ \t]*[^#\s]\S*[ \t]+(\/\S+?)\/*[ \t]/gm)].map(([, point = ""]) =>
    unescapeMountField(point),
  );
  return [...new Set(points)];
}

/**
 * Read-only overlays of the folders. A read-only bind mount would still let a task talk to the
 * machine's programs through their sockets and named pipes.
 *
 * @param scratch A new folder. Its links keep the punctuation of a source's path out of the arguments.
 */
export function overlayVolumes(folders: readonly MountedFolder[], scratch: string): Volume[] {
  return folders.map(({ source, target }, index) => {
    const layer = (name: string): string => join(scratch, `${name}-${index}`);
    // Podman 4 changes the owner of a volume's root, which needs a writable layer. The task cannot write to it.
    for (const name of ["upper", "work"]) mkdirSync(layer(name), { recursive: true });
    chmodSync(layer("upper"), 0o755);
    symlinkSync(source, layer("lower"));
    return { source: { lower: [layer("lower")], upper: layer("upper"), work: layer("work") }, target, access: "ro" };
  });
}

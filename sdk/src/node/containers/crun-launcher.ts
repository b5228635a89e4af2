import { closeSync, openSync } from "node:fs";
import { mkdir, rm } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { CrunLaunch } from "./crun-launch.ts";
import { isRoot } from "./host.ts";
import type { Launch, LaunchSpec } from "./launch.ts";
import { ownedName } from "./owned-names.ts";
import type { Podman } from "./podman.ts";
import { Template, templateArguments } from "./template.ts";

const MAX_TEMPLATES = 64;
/** After a failure, containers of that kind are left to Podman for so long. */
const RETRY_MS = 600_000;

/** Keeps a template for each kind of container, and decides which containers start without Podman. */
export class CrunLauncher {
  /** The latest reason for which a container was left to Podman. */
  problem: string | undefined;
  readonly #podman: Podman;
  /** By Podman's arguments, the oldest first. Undefined stands for a failure. */
  readonly #templates = new Map<string, Promise<Template | undefined>>();
  /** Without root, a descriptor of the user namespace in which Podman owns the files of images. */
  #userNamespace: number | undefined;

  constructor(podman: Podman) {
    this.#podman = podman;
  }

  /** @returns Undefined if Podman must start this container. */
  async prepare(spec: LaunchSpec): Promise<Launch | undefined> {
    const podman = this.#podman;
    const { crun } = podman;
    // The description of a GPU changes with its driver, so Podman reads it for every container.
    if (crun === undefined || spec.devices.length > 0) return undefined;
    const key = JSON.stringify(templateArguments(spec, ""));
    const onFailure = (problem: string): void => this.#leaveToPodman(key, problem);
    try {
      const template = await this.#templateFor(key, spec);
      const namespace = `--user=/proc/${process.pid}/fd/${this.#userNamespace}`;
      const inUserNamespace = isRoot() ? [] : ["nsenter", "--preserve-credentials", namespace];
      return template && new CrunLaunch({ podman, crun, inUserNamespace, template, onFailure }, spec);
    } catch (error) {
      onFailure((error as Error).message);
      return undefined;
    }
  }

  close(): void {
    if (this.#userNamespace !== undefined) closeSync(this.#userNamespace);
    this.#userNamespace = undefined;
  }

  #templateFor(key: string, spec: LaunchSpec): Promise<Template | undefined> {
    const known = this.#templates.get(key);
    const template = known?.then((one) => (one?.hasImage === false ? this.#create(spec) : one)) ?? this.#create(spec);
    this.#templates.set(key, template);
    for (const old of [...this.#templates.keys()].slice(0, -MAX_TEMPLATES)) this.#templates.delete(old);
    return template;
  }

  #leaveToPodman(key: string, problem: string): void {
    this.problem = problem.trim().slice(-300);
    this.#templates.set(key, Promise.resolve(undefined));
    setTimeout(() => this.#templates.delete(key), RETRY_MS).unref();
  }

  async #create(spec: LaunchSpec): Promise<Template> {
    const folder = join(dirname(spec.folder), ownedName());
    await mkdir(folder);
    try {
      return await this.#podman.withCreated(basename(folder), templateArguments(spec, folder), (created) => {
        if (!isRoot()) this.#userNamespace ??= openSync(`/proc/${created.State.ConmonPid}/ns/user`, "r");
        return new Template(created);
      });
    } finally {
      await rm(folder, { recursive: true });
    }
  }
}

import { closeSync, existsSync } from "node:fs";
import { Socket } from "node:net";
import { basename, dirname, join } from "node:path";
import { CGROUP_ROOT } from "../cgroup-files.ts";
import type { Cgroup } from "./cgroup.ts";
import { DetachedSentinel, REPORT_DESCRIPTOR } from "./detached-sentinel.ts";
import { type Ending, INTERRUPTED, SIGNALLED } from "./ending.ts";
import { removeSmallFolder } from "./folders.ts";
import { type Launch, type LaunchSpec, PID_FILE } from "./launch.ts";
import { takePipes } from "./pipes.ts";
import type { Crun, Podman } from "./podman.ts";
import { lifetimeSeconds } from "./run-arguments.ts";
import type { Sentinel } from "./sentinel.ts";
import { shellCommand } from "./shell.ts";
import { BUNDLE_FOLDER, type Bundle, ROOT_FOLDER, removeCgroup, type Template } from "./template.ts";

/** What is mounted or unmounted under this command does not affect the machine, and ends with its processes. */
const WITH_OWN_MOUNTS = ["unshare", "--mount", "--propagation=slave"];
/** With hybrid cgroups, all limits are in version 1. crun supports that only if it does not see version 2 as well. */
const HIDE_HYBRID = `[ ! -e ${CGROUP_ROOT}/unified/cgroup.procs ] || umount -nl ${CGROUP_ROOT}/unified`;
/** The guard waits so many tenths of a second for a container that is still starting. */
const GUARD_ATTEMPTS = 1200;

const deletion = (crun: Crun, folder: string): string =>
  shellCommand([...crun.command, "delete", "--force", basename(folder)]);

const removal = (crun: Crun, folder: string): string =>
  `${deletion(crun, folder)} && exec ${shellCommand(["rm", "-rf", join(folder, BUNDLE_FOLDER)])}`;

/** Removes the container of this folder, if crun started it and its guard has not removed it. */
export async function removeUnguarded(podman: Podman, folder: string): Promise<void> {
  const has = (name: string): boolean => existsSync(join(folder, name));
  if (podman.crun === undefined || !has(BUNDLE_FOLDER)) return;
  try {
    await podman.asOwner([...WITH_OWN_MOUNTS, "/bin/sh", "-c", `${HIDE_HYBRID}\n${removal(podman.crun, folder)}`]);
  } catch (error) {
    // Where crun does not work at all, it has started nothing.
    if (has(PID_FILE) && has(BUNDLE_FOLDER)) throw error;
  }
}

interface CrunSetting {
  readonly podman: Podman;
  readonly crun: Crun;
  /** The command that runs its further arguments in Podman's user namespace. It is empty for root. */
  readonly inUserNamespace: readonly string[];
  readonly template: Template;
  /** Called if crun cannot start the container, whose task then runs again. */
  onFailure(log: string): void;
}

/** A container that crun starts from a template, without Podman. */
export class CrunLaunch implements Launch {
  readonly #setting: CrunSetting;
  readonly #spec: LaunchSpec;
  readonly #bundle: Bundle;
  #guard: { readonly socket: Socket; readonly ended: Promise<unknown> } | undefined;
  /** Whether crun has ended by itself. */
  #hasExited = false;

  constructor(setting: CrunSetting, spec: LaunchSpec) {
    this.#setting = setting;
    this.#spec = spec;
    this.#bundle = setting.template.writeBundle(spec);
  }

  get hasImage(): boolean {
    return this.#setting.template.hasImage;
  }

  async start([stdin, stdout, stderr]: readonly [number, number, number]): Promise<Sentinel> {
    const { podman, inUserNamespace } = this.#setting;
    const cwd = this.#spec.folder;
    const { report, toGuard, fromGuard } = await takePipes(cwd, "report", "toGuard", "fromGuard");
    const presence = new Socket({ fd: fromGuard.reader, writable: false }).on("error", () => undefined).resume();
    this.#guard = {
      socket: new Socket({ fd: toGuard.writer, readable: false }).on("error", () => undefined),
      ended: new Promise((resolve) => presence.once("close", resolve)),
    };
    try {
      const sentinel = await DetachedSentinel.start({
        prefix: [...podman.inScope(basename(cwd)), ...inUserNamespace, ...WITH_OWN_MOUNTS],
        script: this.#script(),
        cwd,
        env: podman.env,
        descriptors: [
          ["<", stdin],
          [">", stdout],
          [">", stderr],
          ["<", toGuard.reader],
          [">", fromGuard.writer],
        ],
        report,
      });
      void sentinel.ended.then((code) => {
        this.#hasExited = code !== null;
      });
      return sentinel;
    } finally {
      closeSync(toGuard.reader);
      closeSync(fromGuard.writer);
    }
  }

  /** It stays until the container is removed, so no event in a task's last moment is missed. */
  cgroup(): Cgroup | undefined {
    const { cgroup } = this.#bundle;
    return Number.isNaN(cgroup.oomKills()) ? undefined : cgroup;
  }

  setPaused(isPaused: boolean): Promise<void> {
    return this.#bundle.cgroup.setFrozen(isPaused);
  }

  async ending(status: number, log: string): Promise<Ending> {
    if (!existsSync(join(this.#spec.folder, PID_FILE))) {
      this.#setting.onFailure(log);
      return INTERRUPTED;
    }
    // Processes are left if crun was killed, and the cgroup is gone if the guard was signalled.
    return this.cgroup()?.pids().length === 0 ? { kind: "exited", code: status } : SIGNALLED;
  }

  async remove(): Promise<void> {
    if (this.#hasExited && (await this.#removeExited())) this.#guard?.socket.write("\n");
    this.#guard?.socket.destroy();
    await this.#guard?.ended;
    await removeUnguarded(this.#setting.podman, this.#spec.folder);
  }

  /** Starting `crun delete` and `rm` costs much more than their work. @returns False if they are needed after all. */
  async #removeExited(): Promise<boolean> {
    const { folder } = this.#spec;
    try {
      await removeCgroup(this.#bundle);
      if (this.cgroup() !== undefined) return false;
      removeSmallFolder(join(this.#setting.crun.root, basename(folder)));
      removeSmallFolder(join(folder, BUNDLE_FOLDER));
      return true;
    } catch {
      return false;
    }
  }

  #script(): string {
    const { podman, crun } = this.#setting;
    const { folder } = this.#spec;
    const { rootOptions, cgroupsPath } = this.#bundle;
    const helpers = shellCommand([join(CGROUP_ROOT, dirname(cgroupsPath), "runtime")]);
    const run = ["run", "--keep", `--bundle=${BUNDLE_FOLDER}`, `--pid-file=${join(folder, PID_FILE)}`];
    const setUp = [
      // A cgroup that has processes cannot give limits to those below it.
      ...(podman.usesSystemd ? [`mkdir ${helpers}`, `echo $$ >${helpers}/cgroup.procs`] : []),
      `{ ${HIDE_HYBRID}; }`,
      // The kernel's newer interface refuses a list of layers above 256 bytes.
      `LIBMOUNT_FORCE_MOUNT2=always mount -nit overlay -o ${shellCommand([rootOptions])} overlay ${ROOT_FOLDER}`,
    ];
    return `${setUp.join(" && ")} && {
(${this.#guardScript()}) <&3 >/dev/null 2>&1 ${REPORT_DESCRIPTOR}>&- &
${shellCommand([...crun.command, ...run, basename(folder)])} 3<&- 4>&- ${REPORT_DESCRIPTOR}>&-
}`;
  }

  /** Removes the container when this process dies, or closes the pipe without writing a line. `$$` is the sentinel. */
  #guardScript(): string {
    const { crun } = this.#setting;
    const { folder } = this.#spec;
    return `trap '' HUP TERM
timeout --foreground ${lifetimeSeconds(this.#spec)} /bin/sh -c 'read _' && exit
attempts=0
while [ /proc/$$/cwd -ef . ] && [ $((attempts += 1)) -le ${GUARD_ATTEMPTS} ]; do
  [ -e ${PID_FILE} ] || [ ! -e ${BUNDLE_FOLDER} ] && ${deletion(crun, folder)}
  sleep 0.1
done
${removal(crun, folder)}`;
  }
}

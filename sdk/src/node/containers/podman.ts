import { type ChildProcess, type StdioOptions, spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { lstat, mkdir, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join, relative } from "node:path";
import { HostFailure } from "@conun/vm";
import { writeAtomic } from "../atomic.ts";
import { digestOf } from "../packages/download.ts";
import { hasUnifiedCgroups } from "./cgroup.ts";
import { execute, findProgram, hostPlatform, isAtLeast, isRoot } from "./host.ts";
import { installPodman, NEWER_PODMAN } from "./host-fixes.ts";
import { inScope, lowerPriority } from "./scope.ts";
import { startSentinel } from "./sentinel.ts";
import { shellCommand } from "./shell.ts";

const COMMAND_TIMEOUT_MS = 120_000;
const IMPORT_TIMEOUT_MS = 3_600_000;
/** The first versions of Podman that have what is used here. */
const SINCE = { supported: "4.3", transientStore: "4.4", cdiDirectories: "5.5" };

/** Replaces the machine's containers.conf, which could add volumes, devices or variables to every container. */
const CONFIGURATION = `[containers]
base_hosts_file = "none"
host_containers_internal_ip = "none"
`;
/** Images come only from layouts whose digests have been checked. */
const POLICY = { default: [{ type: "reject" }], transports: { oci: { "": [{ type: "insecureAcceptAnything" }] } } };

/** The path of Podman: the given path or name, or else `podman` on the search path. */
export const findPodman = (setting: string = "podman"): string | undefined => findProgram(setting);

export interface PodmanOptions {
  /** Holds images, running tasks and checkpoints. It is created if needed, and several processes may share it. */
  readonly directory: string;
  /** Path of Podman. Default: `podman` on the search path. */
  readonly podman?: string | undefined;
  /** Folders with CDI specifications. Default: /etc/cdi and /var/run/cdi. */
  readonly cdiDirectories?: readonly string[] | undefined;
}

/** What Podman says about a container that is ready to run its command. */
export interface CreatedContainer {
  readonly Id: string;
  readonly Name: string;
  readonly OCIConfigPath: string;
  readonly State: { readonly Pid: number; readonly ConmonPid: number };
}

/** crun, for containers that Podman does not manage. */
export interface Crun {
  readonly command: readonly string[];
  /** Has a folder with the state of each container, under its name. */
  readonly root: string;
}

/** The Podman command, with a store and a configuration of its own. */
export class Podman {
  readonly env: NodeJS.ProcessEnv;
  readonly usesSystemd: boolean;
  /** Undefined if it is not installed. */
  readonly crun: Crun | undefined;
  readonly #path: string;
  readonly #flags: readonly string[];
  readonly #directory: string;

  private constructor(
    path: string,
    flags: readonly string[],
    env: NodeJS.ProcessEnv,
    directory: string,
    usesSystemd: boolean,
    crun: Crun | undefined,
  ) {
    this.crun = crun;
    this.#path = path;
    this.#flags = flags;
    this.env = env;
    this.#directory = directory;
    this.usesSystemd = usesSystemd;
  }

  /** @throws HostFailure if this machine has no Podman that can use the directory, which must be absolute. */
  static async open({ directory, podman, cdiDirectories = [] }: PodmanOptions): Promise<Podman> {
    if (hostPlatform() === undefined)
      throw new Unavailable("Containers need Linux on x64 or arm64.", "Use such a machine.");
    const path = findPodman(podman);
    if (path === undefined) {
      const where = podman === undefined ? "on the search path" : `at ${podman}`;
      throw new Unavailable(`Podman is not ${where}.`, installPodman());
    }
    if (/[:,]/.test(directory)) {
      throw new Unavailable(`Podman cannot use ${directory}.`, "Choose a folder whose path has no colon and no comma.");
    }
    const PATH = [dirname(path), process.env.PATH, "/usr/bin:/usr/sbin:/bin:/sbin"].filter(Boolean).join(":");
    const isUnified = hasUnifiedCgroups();
    // crun starts faster, but refuses hybrid cgroups.
    const runtime = (isUnified ? ["crun", "runc"] : ["runc", "crun"])
      .map((name) => findProgram(name, PATH))
      .find(Boolean);
    if (runtime === undefined) throw new Unavailable("Podman has no OCI runtime.", installPodman());

    const session = isRoot()
      ? undefined
      : [process.env.XDG_RUNTIME_DIR, `/run/user/${process.getuid?.()}`].find(exists);
    const hasSystemd = exists("/run/systemd/system") && (isRoot() || exists(session && join(session, "bus")));
    const state = await stateFolder(isRoot() ? "/run" : (session ?? tmpdir()), directory);
    // Rootless Podman needs this folder whatever --tmpdir says, but then does not create it.
    await mkdir(join(session ?? state, "libpod", "tmp"), { recursive: true, mode: 0o700 });
    await writeAtomic(join(directory, "containers.conf"), CONFIGURATION, { flush: false });
    await writeAtomic(join(directory, "policy.json"), JSON.stringify(POLICY), { flush: false });
    const env = {
      PATH,
      // A service account may have no home folder.
      HOME: directory,
      // Rootless Podman keeps the mounts of its first caller, whose private /var/tmp is deleted when that service restarts.
      TMPDIR: state,
      XDG_RUNTIME_DIR: session ?? state,
      DBUS_SESSION_BUS_ADDRESS: session && hasSystemd ? `unix:path=${join(session, "bus")}` : undefined,
      CONTAINERS_CONF: join(directory, "containers.conf"),
    };
    const version = await versionOf(path, env);
    requireVersion(version, SINCE.supported, "Containers");
    if (cdiDirectories.length > 0) requireVersion(version, SINCE.cdiDirectories, "Other CDI folders than /etc/cdi");
    const isTransient = isAtLeast(version, SINCE.transientStore);
    if (!isTransient) await dropStaleDatabase(join(directory, "store", "libpod"), state);
    const usesSystemd = isUnified && hasSystemd;
    if (usesSystemd) await lowerPriority(env);
    const flags = [
      `--root=${join(directory, "store")}`,
      `--runroot=${state}`,
      `--tmpdir=${join(state, "libpod")}`,
      ...(isTransient ? ["--transient-store"] : []),
      "--storage-driver=overlay",
      "--storage-opt=overlay.skip_mount_home=true",
      // An account without subordinate ids, as is usual with LDAP, then owns all files of an image.
      ...(isRoot() ? [] : ["--storage-opt=overlay.ignore_chown_errors=true"]),
      `--runtime=${runtime}`,
      `--cgroup-manager=${usesSystemd ? "systemd" : "cgroupfs"}`,
      "--events-backend=none",
      "--default-mounts-file=/dev/null",
      "--log-level=error",
      ...cdiDirectories.map((folder) => `--cdi-spec-dir=${folder}`),
    ];
    const crunPath = findProgram("crun", PATH);
    const root = join(state, "crun");
    const crun = crunPath ? { command: [crunPath, `--root=${root}`, "--cgroup-manager=cgroupfs"], root } : undefined;
    return new Podman(path, flags, env, directory, usesSystemd, crun);
  }

  /** Runs a command to its end and returns its output. @throws HostFailure */
  call(args: readonly string[], timeout?: number, more?: NodeJS.ProcessEnv): Promise<string> {
    return this.#execute(`podman ${args[0]}`, this.#command(args), timeout, more);
  }

  /** Runs another program as the owner of all files of images and containers. @throws HostFailure */
  async asOwner(command: readonly string[]): Promise<void> {
    await this.#execute(`${command[0]}`, isRoot() ? command : this.#command(["unshare", ...command]));
  }

  /** The command that runs its further arguments where the container `name` belongs. It is empty without systemd. */
  inScope(name: string): string[] {
    return this.usesSystemd ? inScope(name) : [];
  }

  #command(args: readonly string[]): string[] {
    return [this.#path, ...this.#flags, ...args];
  }

  async #execute(
    title: string,
    [program = "", ...args]: readonly string[],
    timeout: number = COMMAND_TIMEOUT_MS,
    more: NodeJS.ProcessEnv = {},
  ): Promise<string> {
    try {
      const options = { env: { ...this.env, ...more }, cwd: this.#directory, timeout, killSignal: "SIGKILL" } as const;
      return (await execute(program, args, options)).stdout;
    } catch (cause) {
      const { stderr, code, signal } = cause as { stderr?: string; code?: unknown; signal?: string };
      const why = stderr?.trim().slice(-1000) || String(code ?? signal);
      throw new HostFailure("host-broken", `${title} failed: ${why}`, { cause });
    }
  }

  /** Imports an OCI layout. The files of layers that the store has may be missing. */
  async import(layout: string, name: string): Promise<void> {
    const policy = `--signature-policy=${join(this.#directory, "policy.json")}`;
    // Podman 4.3 names the image after this path, and refuses capitals and folders such as .local.
    const source = `oci:${relative(this.#directory, layout)}:${name}`;
    await this.call(["pull", "--quiet", policy, source], IMPORT_TIMEOUT_MS, { TMPDIR: layout });
  }

  /** Removes containers, also running and paused ones. */
  async remove(...names: string[]): Promise<void> {
    await this.call(removal(names));
  }

  /**
   * Starts `podman run` for the container `name`, with a guard process that removes the container if this process dies.
   * Both have their own process group, so that Ctrl-C reaches only this process.
   *
   * @returns The sentinel of `podman run`.
   */
  start(name: string, args: readonly string[], cwd: string, stdio: StdioOptions): ChildProcess {
    const run = shellCommand(this.#command(["run", ...this.#placement(name), ...args]));
    const client = startSentinel(this.inScope(name), run, { env: this.env, cwd, stdio });
    if (client.pid === undefined) return client;
    const guard = this.#guard(name, client.pid).on("error", (error) => client.emit("error", error));
    client.once("exit", () => guard.kill("SIGKILL"));
    return client;
  }

  /** Sets up a container without running its command, lets `read` look at it, and removes it. @throws HostFailure */
  async withCreated<T>(name: string, args: readonly string[], read: (created: CreatedContainer) => T): Promise<T> {
    const guard = this.#guard(name, process.pid).on("error", () => undefined);
    try {
      await this.call(["create", ...this.#placement(name), "--log-driver=none", ...args]);
      await this.#execute("podman init", [...this.inScope(name), ...this.#command(["init", name])]);
      return read(JSON.parse(await this.call(["container", "inspect", name]))[0]);
    } finally {
      // The guard repeats a removal that fails.
      await this.remove(name).then(
        () => guard.kill("SIGKILL"),
        () => guard.stdin?.end(),
      );
    }
  }

  #placement(name: string): string[] {
    return [`--name=${name}`, ...(this.usesSystemd ? ["--cgroups=split"] : [])];
  }

  /** Starts a process that removes a container if this one dies. @param creator The process that creates the container. */
  #guard(name: string, creator: number): ChildProcess {
    // `read` returns when this process's end of the pipe closes. The container may not exist yet, hence the retries.
    const script = `trap '' HUP TERM; read _; for _ in 1 2 3 4 5 6 7 8; do "$@"; kill -0 ${creator} || exit; sleep 2; done`;
    const command = ["-c", script, "conun-container-guard", ...this.#command(removal([name]))];
    const options = { env: this.env, cwd: this.#directory, detached: true };
    return spawn("/bin/sh", command, { ...options, stdio: ["pipe", "ignore", "ignore"] });
  }
}

/** This machine cannot run containers at all. */
export class Unavailable extends HostFailure {
  readonly problem: string;
  readonly fix: string;

  constructor(problem: string, fix: string) {
    super("host-broken", `${problem} ${fix}`);
    this.problem = problem;
    this.fix = fix;
  }
}

const removal = (names: readonly string[]): string[] => [
  "rm",
  "--force",
  "--time=0",
  "--ignore",
  "--volumes",
  ...names,
];

const exists = (path: string | undefined): boolean => path !== undefined && existsSync(path);

/** Podman's state must not survive a reboot, and its path must be short. */
async function stateFolder(parent: string, directory: string): Promise<string> {
  const folder = join(parent, `conun-${digestOf(directory).slice(0, 16)}`);
  await mkdir(folder, { recursive: true, mode: 0o700 });
  if ((await lstat(folder)).uid === process.getuid?.()) return folder;
  throw new Unavailable(`${folder} belongs to another user.`, "Remove it.");
}

async function versionOf(path: string, env: NodeJS.ProcessEnv): Promise<string> {
  const { stdout } = await execute(path, ["--version"], { env, cwd: "/", timeout: COMMAND_TIMEOUT_MS });
  const version = /\d+\.\d+\S*/.exec(stdout)?.[0];
  if (version === undefined) throw new Unavailable(`${path} does not print a version.`, installPodman());
  return version;
}

function requireVersion(version: string, least: string, feature: string): void {
  if (isAtLeast(version, least)) return;
  throw new Unavailable(`${feature} need Podman ${least} or newer, and this is ${version}.`, NEWER_PODMAN);
}

/** Podman's list of containers is tied to one state folder, and that changes when the user gets a session. */
async function dropStaleDatabase(folder: string, state: string): Promise<void> {
  const note = join(folder, "state-folder");
  if ((await readFile(note, "utf8").catch(() => state)) !== state)
    await rm(join(folder, "bolt_state.db"), { force: true });
  await mkdir(folder, { recursive: true });
  await writeAtomic(note, state);
}

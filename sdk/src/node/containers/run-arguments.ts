import { readFileSync } from "node:fs";
import { isRoot, NOBODY } from "./host.ts";
import type { InputFolder } from "./input-folder.ts";
import type { LogSink } from "./log-file.ts";
import type { MountedFolder } from "./mounts.ts";
import type { SentFiles } from "./sent-files.ts";
import type { TaskRequest } from "./task-channel.ts";
import { type Volume, volumeArgument } from "./volumes.ts";

/** The OCI runtime itself needs this much to start a container. */
const MIN_MEMORY_BYTES = 32 * 2 ** 20;
const MIN_PROCESSES = 16;
const MAX_OPEN_FILES = 65_536;
const MAX_PAUSED_SECONDS = 86_400;
/** How long a container can take further tasks that have the time limit of its first. */
export const REUSE_SECONDS = 86_400;

export interface ContainerLimits {
  readonly seconds: number;
  readonly memoryBytes: number;
  readonly outputBytes: number;
  /** Set if an output above `outputBytes` is stored as files: the most bytes of them. */
  readonly storedBytes?: number | undefined;
  readonly diskBytes: number;
  readonly processes: number;
  readonly threads: number;
}

export interface Reuse {
  readonly request: TaskRequest;
  /** Whether what a task leaves behind stays for the next. */
  readonly keepsState: boolean;
  /** Whether the task gets the process ids that it would get in a new container. */
  readonly seedsProcessIds: boolean;
}

export interface ContainerSpec {
  /** The id of an image in the store. */
  readonly image: string;
  readonly command: readonly string[];
  /** Entries of the form NAME=VALUE; a later one replaces an earlier one. */
  readonly environment: readonly string[];
  /** The bytes, or the path of a file on the same disk. */
  readonly stdin: Uint8Array | string;
  readonly inputs?: InputFolder | undefined;
  /** What its /out begins with. */
  readonly sent?: SentFiles | undefined;
  readonly limits: ContainerLimits;
  /** CDI names. */
  readonly devices: readonly string[];
  /** What it reads below /mnt. */
  readonly mounted?: readonly MountedFolder[] | undefined;
  /** A folder that outlives the container, to be its /checkpoint. */
  readonly checkpoint?: string | undefined;
  readonly onLog?: LogSink | undefined;
  /** Set if the image can run several tasks in one container. */
  readonly reuse?: Reuse | undefined;
}

/** The limits as they are enforced. */
export const effectiveLimits = (limits: ContainerLimits): ContainerLimits => ({
  ...limits,
  memoryBytes: Math.max(limits.memoryBytes, MIN_MEMORY_BYTES),
  processes: Math.max(limits.processes, MIN_PROCESSES),
});

/** After this time, which includes pauses, a container ends even if its worker does not end it. */
export const lifetimeSeconds = ({ limits, reuse }: ContainerSpec): number =>
  Math.min(Math.ceil(limits.seconds) + MAX_PAUSED_SECONDS + (reuse ? REUSE_SECONDS : 0), 2 ** 31 - 1);

/** The last arguments of `podman run` and `podman create`: all of a task's isolation. */
export function containerArguments(spec: ContainerSpec, volumes: readonly Volume[]): string[] {
  const { memoryBytes, diskBytes, processes, threads } = spec.limits;
  const processIds = Number(readFileSync("/proc/sys/kernel/pid_max", "utf8"));
  return [
    "--pull=never",
    "--sdnotify=ignore",
    "--systemd=false",
    "--network=none",
    "--hostname=task",
    // Without root, the container's root is this user, who must be able to read and delete the task's files.
    `--user=${isRoot() ? `${NOBODY}:${NOBODY}` : "0:0"}`,
    "--cap-drop=all",
    "--security-opt=no-new-privileges",
    // SELinux would deny a confined container its standard streams, GPUs and a store outside the usual place.
    "--security-opt=label=disable",
    "--read-only",
    "--read-only-tmpfs=false",
    "--ipc=none",
    `--tmpfs=/dev/shm:rw,nosuid,nodev,mode=1777,size=${memoryBytes}`,
    ...volumes.map(volumeArgument),
    ...spec.devices.map((device) => `--device=${device}`),
    `--memory=${memoryBytes}`,
    `--memory-swap=${memoryBytes}`,
    `--cpus=${threads}`,
    `--pids-limit=${processes}`,
    // This also bounds files in /dev/shm. A file that reaches it is over the disk limit.
    `--ulimit=fsize=${Math.max(diskBytes, memoryBytes) + 2 ** 20}`,
    `--ulimit=nofile=${Math.min(ownLimit("open files") ?? MAX_OPEN_FILES, MAX_OPEN_FILES)}`,
    // Podman 4.3 lowers its own limit to the number of process ids.
    `--ulimit=nproc=${Math.min(ownLimit("processes") ?? processIds, processIds)}`,
    "--ulimit=core=0",
    "--http-proxy=false",
    "--unsetenv-all",
    ...spec.environment.map((entry) => `--env=${entry}`),
    "--",
    spec.image,
    ...spec.command,
  ];
}

/** A hard limit of this process, which a container cannot exceed. Undefined if there is none. */
function ownLimit(name: string): number | undefined {
  const hard = new RegExp(`^Max ${name} +\\S+ +(\\d+)`, "m").exec(readFileSync("/proc/self/limits", "utf8"))?.[1];
  return hard === undefined ? undefined : Number(hard);
}

// Podman accepts limits that it cannot enforce, so a machine is judged by what real containers do on it.
import { readlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Container, Finished } from "./container.ts";
import type { CrunLauncher } from "./crun-launcher.ts";
import type { Gpu } from "./gpus.ts";
import { findProgram } from "./host.ts";
import { fixFor } from "./host-fixes.ts";
import type { MountedFolder } from "./mounts.ts";
import { type Podman, Unavailable } from "./podman.ts";
import type { ContainerLimits } from "./run-arguments.ts";

export type ContainerCheck =
  { readonly ok: true; readonly detail: string } | { readonly ok: false; readonly cause: string; readonly fix: string };

/** Runs a shell script in an image of this machine's `programs`. `during` runs beside the container. */
export type Probe = (trial: {
  readonly programs: readonly string[];
  readonly script: string;
  readonly stdin?: string;
  readonly limits: ContainerLimits;
  readonly devices?: readonly string[];
  readonly mounted?: readonly MountedFolder[];
  /** Without this, Podman starts the container. */
  readonly launcher?: CrunLauncher;
  readonly during?: (container: Container) => Promise<void>;
}) => Promise<Finished>;

const PROGRAMS = ["sh", "cat", "readlink", "sleep"];
const MIB = 2 ** 20;
const LIMITS = { seconds: 60, memoryBytes: 32 * MIB, outputBytes: MIB, diskBytes: MIB, processes: 16, threads: 1 };

/** Prints its network, then a line every 20 ms until it is told to start more processes than it may. */
const PROCESS_SCRIPT = `readlink /proc/self/ns/net; cat /proc/net/route
until [ -e /tmp/go ]; do echo; sleep 0.02; done
(i=0; while [ $i -lt 32 ]; do sleep 3 & i=$((i + 1)); done); exec sleep 3`;
/** Copies its input, and doubles a string to 128 MiB. */
const MEMORY_SCRIPT = "cat; x=x; i=0; while [ $i -lt 27 ]; do x=$x$x; i=$((i + 1)); done";
const INPUT = "input";
/** The device files through which programs compute on AMD's and Intel's cards. Often only the group `render` may open them. */
const OPENING_SCRIPT = 'for file in /dev/kfd /dev/dri/renderD*; do [ ! -e "$file" ] || true <>"$file" || exit 1; done';
const OPENING_FIX =
  'Tasks have none of the worker\'s further groups, so let everybody open the device: put `KERNEL=="kfd|renderD*", MODE="0666"` ' +
  "into /etc/udev/rules.d/70-conun-gpu.rules, and restart the machine.";

export async function selfTest(podman: Podman, probe: Probe): Promise<ContainerCheck> {
  const cause = await firstProblem(probe).catch((error: Error) => error.message);
  if (cause !== undefined) return { ok: false, ...(await diagnose(podman, cause)) };
  return { ok: true, detail: "Containers have no network, obey their memory and process limits, and can be paused." };
}

/** Repeats the self-test with containers that crun starts. @returns Why tasks cannot start in that way, if they cannot. */
export async function crunProblem(podman: Podman, launcher: CrunLauncher, probe: Probe): Promise<string | undefined> {
  if (podman.crun === undefined) return "It is not installed.";
  const cause = await firstProblem((trial) => probe({ ...trial, launcher })).catch((error: Error) => error.message);
  return launcher.problem ?? cause;
}

async function firstProblem(probe: Probe): Promise<string | undefined> {
  const memory = await probe({ programs: PROGRAMS, script: MEMORY_SCRIPT, stdin: INPUT, limits: LIMITS });
  if (!hasExceeded(memory, "memory")) return `The memory limit is not enforced (${outcome(memory)}).`;
  if (memory.stdout.start.toString() !== INPUT) return "A container cannot use its standard input or output.";
  let hasPaused = false;
  const during = async (container: Container): Promise<void> => {
    while (container.outputBytes === 0 && !container.hasExited) await sleep(20);
    await container.setPaused(true);
    // What was printed before the pause may still be in the pipe.
    await sleep(100);
    const printed = container.outputBytes;
    // In short steps, so that a busy machine has many chances to run the container and to read its output.
    for (let step = 0; step < 25; step++) await sleep(20);
    hasPaused = !container.hasExited && container.outputBytes === printed;
    await container.setPaused(false);
    if (!container.hasExited) await writeFile(join(container.mounts["/tmp"], "go"), "");
  };
  const run = await probe({ programs: PROGRAMS, script: PROCESS_SCRIPT, limits: LIMITS, during });
  if (!hasPaused) return `A container could not be paused (${outcome(run)}).`;
  if (!hasExceeded(run, "process")) return `The process limit is not enforced (${outcome(run)}).`;
  const [namespace = "", _header, ...routes] = run.stdout.start.toString().trim().split("\n");
  const isOwn = namespace.startsWith("net:") && namespace !== (await readlink("/proc/self/ns/net"));
  return isOwn && routes.length === 0 ? undefined : "A container can reach a network.";
}

const hasExceeded = ({ ending }: Finished, limit: string): boolean =>
  ending.kind === "exceeded" && ending.limit === limit;

function outcome({ ending, log }: Finished): string {
  if (ending.kind === "interrupted") return "the test container had to be ended";
  if (ending.kind === "exceeded") return `the test container exceeded its ${ending.limit} limit`;
  const said = Buffer.from(log).toString().trim().slice(-300);
  return `the test container exited with code ${ending.code}${said === "" ? "" : `: ${said}`}`;
}

async function diagnose(podman: Podman, cause: string): Promise<{ cause: string; fix: string }> {
  const host = await podman.call(["info", "--format={{json .Host}}"]).then(JSON.parse, () => undefined);
  return { cause, fix: fixFor(cause, host) };
}

/** Starts a container with the device. For an NVIDIA card, the driver's nvidia-smi must list it there. Other cards must open. */
export async function tryGpu({ device }: Gpu, probe: Probe): Promise<ContainerCheck> {
  const isNvidia = device.startsWith("nvidia.com/") && findProgram("nvidia-smi") !== undefined;
  const programs = isNvidia ? [...PROGRAMS, "nvidia-smi"] : PROGRAMS;
  const limits = { ...LIMITS, memoryBytes: 512 * MIB, processes: 64 };
  // CUDA does not need the render nodes that NVIDIA's specifications list.
  const script = isNvidia ? "nvidia-smi -L" : device.startsWith("nvidia.com/") ? ":" : OPENING_SCRIPT;
  const cause = await probe({ programs, script, limits, devices: [device] }).then(
    (run) =>
      run.ending.kind === "exited" && run.ending.code === 0 ? undefined : `${device} does not work: ${outcome(run)}.`,
    (error: Error) => error.message,
  );
  if (cause === undefined) {
    return {
      ok: true,
      detail: isNvidia ? `nvidia-smi lists ${device} in a container.` : `A container starts with ${device}.`,
    };
  }
  if (/(?:open|create|line \d+:) \/dev\/(?:kfd|dri\/)/.test(cause)) return { ok: false, cause, fix: OPENING_FIX };
  const fix =
    "Describe the device in /etc/cdi. For NVIDIA, also after each driver update: `sudo nvidia-ctk cdi generate --output=/etc/cdi/nvidia.yaml`. " +
    "With Podman 4 and toolkit 1.19 or newer, add `--feature-flag=no-additional-gids-for-device-nodes`.";
  return { ok: false, cause, fix };
}

/** @throws Error unless a task can list the mount. */
export async function requireReadable(name: string, mounted: readonly MountedFolder[], probe: Probe): Promise<void> {
  const run = await probe({
    programs: PROGRAMS,
    script: `exec <"/mnt/$(cat)/."`,
    stdin: name,
    limits: LIMITS,
    mounted,
  });
  if (run.ending.kind !== "exited" || run.ending.code !== 0)
    throw new Error(`Tasks cannot read the mount ${name}: ${outcome(run)}.`);
}

/** The check of a machine on which the runtime could not be opened. */
export function failedCheck(error: Error): Extract<ContainerCheck, { ok: false }> {
  if (error instanceof Unavailable) return { ok: false, cause: error.problem, fix: error.fix };
  const isFolder = /EACCES|EROFS|ENOTDIR|EEXIST/.test(error.message);
  return {
    ok: false,
    cause: error.message,
    fix: isFolder ? "Choose a folder that this user can write to." : fixFor(error.message, undefined),
  };
}

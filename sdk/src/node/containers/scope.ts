// Where systemd manages cgroups, each container runs in a scope of ours, together with Podman's helper processes.
import { execute, isRoot } from "./host.ts";

const SLICE = "conun.slice";

const manager = (): string => (isRoot() ? "--system" : "--user");

/** Gives all containers together the lowest share of processors and disks, until the manager ends. */
export async function lowerPriority(env: NodeJS.ProcessEnv): Promise<void> {
  await execute("systemctl", [manager(), "set-property", "--runtime", SLICE, "CPUWeight=1", "IOWeight=1"], { env });
}

/** The command that runs its further arguments in a new scope. */
export const inScope = (name: string): string[] => [
  "systemd-run",
  manager(),
  "--scope",
  "--quiet",
  "--collect",
  `--unit=conun-task-${name}`,
  "--description=CONUN task",
  `--slice=${SLICE}`,
  "--property=Delegate=yes",
  "--property=TasksMax=infinity",
  // A task could handle SIGTERM, and record unfinished work as done in its output or its checkpoint.
  "--property=KillSignal=SIGKILL",
  // Units stop in reverse order, so the worker can finish or end its tasks first.
  "--property=Before=conun-worker.service",
];

// Why a container ended: docs/design/containers.md, "Results" and "Signals".
import { HostFailure } from "@conun/vm";
import type { ContainerLimit } from "../../runtimes/container-result.ts";
import type { Podman } from "./podman.ts";
import { STOP_SIGNALS } from "./sentinel.ts";

/** How a task ended. `interrupted` is no result: the task must run again. */
export type Ending =
  | { readonly kind: "exited"; readonly code: number }
  | { readonly kind: "exceeded"; readonly limit: ContainerLimit }
  | { readonly kind: "interrupted"; readonly isFromOutside?: boolean };

export const INTERRUPTED: Ending = { kind: "interrupted" };
export const SIGNALLED: Ending = { kind: "interrupted", isFromOutside: true };

/** Whether an exit code may mean that one process was signalled from outside. A task can also choose it. */
export const isSignalCode = (code: number): boolean => STOP_SIGNALS.includes(code - 128);

/** What runc, crun and Podman say when the image lacks the command or its working directory. */
const BAD_COMMAND = /exec: "|executable file|open executable|chdir|workdir/;

interface State {
  readonly Running?: boolean;
  readonly Paused?: boolean;
  readonly ExitCode?: number;
  readonly OOMKilled?: boolean;
  readonly StartedAt?: string;
  readonly Error?: string;
}

/** What Podman has recorded about a container; nothing if it cannot be asked. */
export function inspect(podman: Podman, name: string): Promise<State> {
  const ask = (): Promise<State> =>
    podman.call(["container", "inspect", "--format={{json .State}}", name]).then(JSON.parse);
  return ask()
    .catch(ask)
    .catch(() => ({}));
}

/** Podman's exit code is either the task's or its own, and a task can exit with 0 although a child was killed. */
export function endingOf(status: number, state: State, log: string): Ending | HostFailure {
  if (state.Running || state.Paused) return SIGNALLED;
  const said = state.Error || log.trim().slice(-1000);
  const hasRun = state.StartedAt?.startsWith("0001") === false;
  if (!hasRun && (status === 126 || status === 127) && BAD_COMMAND.test(said)) return { kind: "exited", code: status };
  if (!hasRun || state.ExitCode !== status) {
    return new HostFailure("host-broken", `Podman failed (exit code ${status}): ${said}`);
  }
  return state.OOMKilled ? { kind: "exceeded", limit: "memory" } : { kind: "exited", code: status };
}

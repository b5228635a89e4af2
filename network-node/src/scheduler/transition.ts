/** Where a task stands. */
export interface TaskState {
  readonly status: "queued" | "assigned" | "finished";
  /** The machines that hold it. A second one holds a copy, which is the first to be withdrawn. */
  readonly machines: readonly string[];
  /** The machines that held it when they were lost. They may still be computing it. */
  readonly lost: readonly string[];
}

export type TaskEvent =
  | { readonly type: "assign" | "resume" | "release" | "lose" | "finish"; readonly machine: string }
  | { readonly type: "withdraw" };

export const QUEUED: TaskState = { status: "queued", machines: [], lost: [] };

const FINISHED: TaskState = { status: "finished", machines: [], lost: [] };
const MAX_ATTEMPTS_AT_ONCE = 2;

const unfinished = (machines: readonly string[], lost: readonly string[]): TaskState => ({
  status: machines.length > 0 ? "assigned" : "queued",
  machines,
  lost,
});

/** A task's state after an event, or undefined if the event does not apply. No other code changes a task's state. */
export function transition(state: TaskState, event: TaskEvent): TaskState | undefined {
  const { status, machines, lost } = state;
  if (event.type === "withdraw") return status === "finished" ? undefined : FINISHED;
  const { type, machine } = event;
  const without = (names: readonly string[]): string[] => names.filter((name) => name !== machine);
  const holds = machines.includes(machine);
  const mayJoin = status !== "finished" && !holds && machines.length < MAX_ATTEMPTS_AT_ONCE;
  switch (type) {
    case "assign":
      return mayJoin ? unfinished([...machines, machine], without(lost)) : undefined;
    case "resume":
      // The machine that has returned started first, so its replacement becomes the copy.
      return mayJoin && lost.includes(machine) ? unfinished([machine, ...machines], without(lost)) : undefined;
    case "release":
      return holds ? unfinished(without(machines), lost) : undefined;
    case "lose":
      return holds ? unfinished(without(machines), [...lost, machine]) : undefined;
    case "finish":
      return holds ? FINISHED : undefined;
  }
}

/** Where a task stands. */
export interface TaskState {
  readonly status: "queued" | "assigned" | "finished";
  /** The machines that hold it. A second one holds a copy, which is the first to be withdrawn. */
  readonly machines: readonly string[];
  /** The machines that held it when they were lost. They may still be computing it. */
  readonly lost: readonly string[];
  /** How often it was assigned. */
  readonly starts: number;
}

export type TaskEvent =
  | { readonly type: "assign" | "resume" | "release" | "lose" | "finish"; readonly machine: string }
  | { readonly type: "withdraw" };

export const QUEUED: TaskState = { status: "queued", machines: [], lost: [], starts: 0 };

const MAX_ATTEMPTS_AT_ONCE = 2;

/** A task's state after an event, or undefined if the event does not apply. No other code changes a task's state. */
export function transition(state: TaskState, event: TaskEvent): TaskState | undefined {
  const { status, machines, lost } = state;
  const finished: TaskState = { status: "finished", machines: [], lost: [], starts: state.starts };
  if (event.type === "withdraw") return status === "finished" ? undefined : finished;
  const { type, machine } = event;
  const unfinished = (holders: readonly string[], absent: readonly string[]): TaskState => ({
    status: holders.length > 0 ? "assigned" : "queued",
    machines: holders,
    lost: absent,
    starts: state.starts + (type === "assign" ? 1 : 0),
  });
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
      return holds ? finished : undefined;
  }
}

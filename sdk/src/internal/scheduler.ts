// Like index.ts, for a lab's scheduler and those who connect to it.

export { JobSession } from "../scheduler/job-session.ts";
export { MachineSession } from "../scheduler/machine-session.ts";
export {
  type ClientMessage,
  clientMessageSchema,
  type MachineMessage,
  machineMessageSchema,
  type Obstacle,
  type Resources,
  SCHEDULER_LIMITS,
  type TaskResult,
  type ToClient,
  type ToMachine,
} from "../scheduler/messages.ts";

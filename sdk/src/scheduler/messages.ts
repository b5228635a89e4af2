// The messages of a lab's scheduler. docs/design/scheduler.md explains their order.
import { z } from "zod";

export const SCHEDULER_LIMITS = {
  /** Of a job's description, a task's input and a task's output, each of which travels in its message. */
  payloadBytes: 64 * 1024,
  /** Of a message's JSON. The longest one is a `hello` with all the tasks that a machine can hold. */
  headBytes: 1024 * 1024,
  threads: 1024,
  taskSeconds: 30 * 86_400,
} as const;

/** Stands in for the exit code of a task whose output exceeds the limit. Exit codes are unsigned. */
export const OUTPUT_TOO_LARGE = -1;

const count = z.int().nonnegative();
const threads = z.int().min(1).max(SCHEDULER_LIMITS.threads);
/** A client chooses the name of its job. Each user has names of their own. */
const job = z.string().regex(/^[\w-]{1,64}$/);

const resourcesSchema = z.object({ threads, seconds: z.int().min(1).max(SCHEDULER_LIMITS.taskSeconds) });

/** The threads that a task needs, and its time limit. */
export type Resources = z.infer<typeof resourcesSchema>;

export const clientMessageSchema = z.discriminatedUnion("type", [
  /** Creates a job or attaches to it, with the counts that the client has seen. The payload describes the job. */
  z.object({ type: z.literal("open"), job, accepted: count, fetched: count }),
  /** The payload is the task's input. */
  z.object({ type: z.literal("submit"), job, index: count, ...resourcesSchema.shape }),
  /** The job has this many tasks, and gets no more. */
  z.object({ type: z.literal("end"), job, tasks: count }),
  z.object({ type: z.literal("cancel"), job }),
  /** The client has this many results, and the server may delete their outputs. */
  z.object({ type: z.literal("fetched"), job, count }),
]);

export type ClientMessage = z.infer<typeof clientMessageSchema>;

export const machineMessageSchema = z.discriminatedUnion("type", [
  /** The first message of a connection, with the tasks that the machine still holds. */
  z.object({ type: z.literal("hello"), threads, tasks: z.array(count) }),
  /** The payload is the task's output. */
  z.object({ type: z.literal("result"), task: count, code: z.uint32().or(z.literal(OUTPUT_TOO_LARGE)), micros: count }),
  /** The machine returns a task that has waited too long, or that it has failed to run. */
  z.object({ type: z.literal("release"), task: count, hasFailed: z.boolean() }),
]);

export type MachineMessage = z.infer<typeof machineMessageSchema>;

/** Why a job's next task cannot start: the user's thread time, their unfetched results, or no machine of its size. */
export type Obstacle = "quota" | "storage" | "machine";

export interface TaskResult {
  /** Counts a job's results in the order of their arrival. */
  readonly position: number;
  readonly index: number;
  readonly code: number;
  /** The thread-microseconds that are billed. */
  readonly micros: number;
  readonly machine: string;
}

export type ToClient = { readonly job: string } & (
  | { readonly type: "accepted"; readonly count: number }
  /** The payload is the output. Of the results that are sent together, the last one needs the reply `fetched`. */
  | ({ readonly type: "result"; readonly needsReply: boolean } & TaskResult)
  | { readonly type: "blocked"; readonly obstacle: Obstacle | null }
  | { readonly type: "ended"; readonly isCancelled: boolean }
  | { readonly type: "refused"; readonly message: string }
);

export type ToMachine =
  /** The payload is the job's description. It comes before the job's first task on each connection. */
  | { readonly type: "job"; readonly job: number }
  | { readonly type: "forget"; readonly job: number }
  /** The payload is the task's input. */
  | ({ readonly type: "run"; readonly task: number; readonly job: number; readonly index: number } & Resources)
  /** The server has stored the task's result, or has withdrawn the task. */
  | { readonly type: "drop"; readonly task: number };

/** Sends one message on the current connection. */
export type Send<Message> = (message: Message, payload?: Uint8Array) => void;

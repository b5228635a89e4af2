// The messages of a lab's scheduler. docs/design/scheduler.md explains their order.
import { z } from "zod";
import { GPU_THREADS } from "../runtimes/price.ts";

/** The path at which a validator takes the WebSockets of clients and machines. */
export const SCHEDULER_PATH = "/scheduler";

export const SCHEDULER_LIMITS = {
  /** Of a job's description, a task's input and a task's output, each of which travels in its message. */
  payloadBytes: 64 * 1024,
  /** Of a message's JSON. The longest one is a `hello` with all the tasks that a machine can hold. */
  headBytes: 1024 * 1024,
  threads: 1024,
  memoryMib: 2 ** 30,
  gpus: 64,
  /** Of a job: its undecided differences and faulty machines together. */
  findings: 256,
  taskSeconds: 30 * 86_400,
  reasonLength: 500,
  titleLength: 200,
  patternsLength: 500,
  /** A silent peer is pinged after half of this time, and disconnected after all of it. */
  silenceMs: 10_000,
} as const;

/** Stands in for the exit code of a task whose output exceeds the limit. Exit codes are unsigned. */
export const OUTPUT_TOO_LARGE = -1;
/** Stands in for the exit code of a task that its client has withdrawn. */
export const WITHDRAWN = -2;

const count = z.int().nonnegative();
/** A client chooses the name of its job. Each user has names of their own. */
export const jobNameSchema = z.string().regex(/^[\w-]{1,80}$/);
const job = jobNameSchema;
const title = z.string().max(SCHEDULER_LIMITS.titleLength);

const offerSchema = z.object({
  threads: count.max(SCHEDULER_LIMITS.threads),
  /** Of containers. A WebAssembly task reserves none, and a machine without containers offers none. */
  memoryMib: count.max(SCHEDULER_LIMITS.memoryMib),
  gpus: count.max(SCHEDULER_LIMITS.gpus),
});
const machineOfferSchema = offerSchema.extend({
  /** Further threads for spot checks of containers. The machine then slows all its containers down. */
  backgroundThreads: count.max(SCHEDULER_LIMITS.threads).optional(),
});
const resourcesSchema = offerSchema.extend({
  threads: offerSchema.shape.threads.min(1),
  seconds: z.int().min(1).max(SCHEDULER_LIMITS.taskSeconds),
});
export const machineNameSchema = z.string().max(SCHEDULER_LIMITS.titleLength);
const repeatSchema = z.object({
  /** The task's index in the checked job. It is found by the position of its result, or by the id in {@link TaskStart}. */
  task: count,
  position: count.optional(),
  id: count.optional(),
  /** The machines that must not run it, besides the faulty ones. */
  avoid: z.array(machineNameSchema).max(2),
  /** Whether the new result takes the place of the old one. */
  replaces: z.boolean(),
});
export const comparisonSchema = z.object({
  tolerance: z.number().optional(),
  compareIgnore: z.string().max(SCHEDULER_LIMITS.patternsLength).optional(),
  /** Set if the server cannot store the comparison, so that each reader must name it. */
  isCustom: z.boolean().optional(),
});
export const disputeSchema = z.object({
  /** The task whose two runs differ. */
  index: count,
  /** Those of the first run and of the second. */
  machines: z.tuple([machineNameSchema, machineNameSchema]),
  /** The second run, as a task of a job of checks. */
  repeat: z.object({ job, index: count }),
});
export const conclusionSchema = z.enum(["passed", "unreproducible"]);
const settingsSchema = z.object({
  /** What lists call the job. */
  title,
  /** The most thread-microseconds that it may cost. */
  budget: count.optional(),
  /** Whether its payloads are encrypted. */
  isPrivate: z.boolean().optional(),
  /** Whether its tasks differ in their resources. */
  isMixed: z.boolean().optional(),
  /** Whether its tasks may be bundles of calls, which only its own client can tell apart. */
  isBundled: z.boolean().optional(),
  /** Whether its results are withheld from every reader, until an `open` without this setting. */
  isProvisional: z.boolean().optional(),
  /** Set if it repeats tasks of this job of the same user, whose description and budget it uses. Lists leave it out. */
  checks: job.optional(),
  /** Whether readers check it only on request. */
  isUnchecked: z.boolean().optional(),
  /** The confidence that its user's readers check for, unless they name another. An untrusted lab has a default. */
  confidence: z.number().gt(0).lt(1).optional(),
  comparison: comparisonSchema.optional(),
});

/** What the scheduler's tasks may use of a machine. */
export type Offer = z.infer<typeof offerSchema>;
export type MachineOffer = z.infer<typeof machineOfferSchema>;
export const NO_OFFER: Offer = { threads: 0, memoryMib: 0, gpus: 0 };
export const RESOURCES = Object.keys(NO_OFFER) as readonly (keyof Offer)[];
/** What a task needs, and its time limit. */
export type Resources = z.infer<typeof resourcesSchema>;
export type RepeatSettings = z.infer<typeof repeatSchema>;
export type StoredComparison = z.infer<typeof comparisonSchema>;
export type Conclusion = z.infer<typeof conclusionSchema>;
export type Dispute = z.infer<typeof disputeSchema>;
export type JobSettings = z.infer<typeof settingsSchema>;

/** The threads that a task counts as, for quotas, budgets and fair shares. */
export const billedThreadsOf = ({ threads, gpus }: Omit<Offer, "memoryMib">): number => threads + GPU_THREADS * gpus;

export const clientMessageSchema = z.discriminatedUnion("type", [
  /** Creates a job or attaches to it, with the counts that the client has seen. The payload describes the job. */
  z.object({ type: z.literal("open"), job, ...settingsSchema.shape, accepted: count, fetched: count }),
  /** Attaches to a user's job for its results alone. */
  z.object({ type: z.literal("watch"), job, user: z.string(), fetched: count }),
  /** The payload is the task's input. */
  z.object({ type: z.literal("submit"), job, index: count, ...resourcesSchema.shape }),
  /** Adds a task to a job of checks. It is withdrawn if no machine can run it, or if its input is no longer kept. */
  z.object({ type: z.literal("repeat"), job, index: count, ...repeatSchema.shape }),
  /** The job has this many tasks, and gets no more. */
  z.object({ type: z.literal("end"), job, tasks: count }),
  /** The task gets the result `WITHDRAWN`, unless it has one. */
  z.object({ type: z.literal("withdraw"), job, index: count }),
  z.object({ type: z.literal("cancel"), job }),
  /** The client has this many results, and the server may delete their outputs. */
  z.object({ type: z.literal("fetched"), job, count }),
]);

export type ClientMessage = z.infer<typeof clientMessageSchema>;

export const machineMessageSchema = z.discriminatedUnion("type", [
  /** The first message of a connection, with the tasks that the machine still holds. */
  z.object({ type: z.literal("hello"), ...machineOfferSchema.shape, tasks: z.array(count) }),
  /** Is repeated while the machine's tasks stand still. It counts as absent until its next `hello`. */
  z.object({ type: z.literal("paused"), tasks: z.array(count) }),
  z.object({ type: z.literal("offer"), ...machineOfferSchema.shape }),
  /** The payload is the task's output. */
  z.object({
    type: z.literal("result"),
    task: count,
    code: z.uint32().or(z.literal(OUTPUT_TOO_LARGE)),
    micros: count,
    isFailure: z.boolean().optional(),
  }),
  /** Is repeated while a long task runs, with its time so far, and the running time of its checkpoint in storage. */
  z.object({
    type: z.literal("running"),
    task: count,
    micros: count,
    savedSeconds: z.number().min(0).optional(),
    /** Whether it has ended, and storage has no room for its output. */
    lacksRoom: z.boolean().optional(),
  }),
  /** The machine returns a task that has waited too long, or because it stops. */
  z.object({ type: z.literal("release"), task: count }),
  /** The machine returns a task that it has failed to run, or that its owner does not allow. */
  z.object({ type: z.literal("decline"), task: count, reason: z.string().max(SCHEDULER_LIMITS.reasonLength) }),
]);

export type MachineMessage = z.infer<typeof machineMessageSchema>;

/** Why a job stands still: the user's thread time, their unfetched results, no suitable machine, or no room for an output. */
export type Obstacle = "quota" | "storage" | "machine" | "room";

export type RefusalCode =
  "ARGUMENT_INVALID" | "BUDGET_TOO_SMALL" | "JOB_PRIVATE" | "JOB_UNKNOWN" | "QUOTA_EXCEEDED" | "RUN_OUT_OF_BUDGET";

export interface TaskResult {
  /** Counts a job's results in the order of their arrival. */
  readonly position: number;
  readonly index: number;
  readonly code: number;
  /** The thread-microseconds that are billed. */
  readonly micros: number;
  readonly machine: string;
  /** Whether it has replaced the result of a faulty machine. */
  readonly isCorrected: 0 | 1;
}

export interface TaskStart {
  readonly index: number;
  readonly id: number;
  readonly machine: string;
}

export interface CheckState {
  /** Whether readers check the job only on request. */
  readonly isOff: boolean;
  readonly confidence?: number | undefined;
  /** That of the job, or the one that has found its last difference. */
  readonly comparison: StoredComparison;
  /** The differences that are not decided yet. */
  readonly disputes: readonly Dispute[];
  /** The machines whose results must be replaced. They get no further task of the job. */
  readonly faulty: readonly string[];
  /** Set once a reader has ended the checks of the job's confidence, so that later readers need not repeat them. */
  readonly conclusion?: Conclusion | undefined;
}

/** What a reader needs in order to check a job. */
export interface CheckNotice extends CheckState {
  /** Whether the reader is the job's user, who alone can have its tasks repeated. */
  readonly isOwn: boolean;
  /** Milliseconds since 1970. */
  readonly createdAt: number;
  /** The default sample begins at this position. It leaves out fetched results, and a job that has ended. */
  readonly sampleFrom: number;
}

export type ToClient = { readonly job: string } & (
  | {
      readonly type: "accepted";
      readonly count: number;
      /** Whether the job takes no more tasks. */
      readonly isSealed: boolean;
    }
  /** Comes before the first result on each connection, and after each finding. */
  | ({ readonly type: "checks" } & CheckNotice)
  /** Tells the job's user of a task that is not expected to be short, so that its check can run beside it. */
  | ({ readonly type: "started" } & TaskStart)
  /** The payload is the output. Of the results that are sent together, the last one needs the reply `fetched`. */
  | ({ readonly type: "result"; readonly needsReply: boolean } & TaskResult)
  /** `index` is that of the job's next task. `detail` names a machine that has declined the job, with its reason. */
  | {
      readonly type: "blocked";
      readonly obstacle: Obstacle | null;
      readonly detail: string | undefined;
      readonly index: number | undefined;
    }
  | {
      readonly type: "ended";
      readonly isCancelled: boolean;
      readonly isOverBudget: boolean;
      readonly isByAdministrator: boolean;
      readonly isPaused: boolean;
      /** Whether the invitation of the job's user has ended. */
      readonly isRevoked: boolean;
      readonly results: number;
    }
  | { readonly type: "refused"; readonly code: RefusalCode; readonly message: string }
);

export type ToMachine =
  /** The payload is the job's description. It comes before the job's first task on each connection. */
  | {
      readonly type: "job";
      readonly job: number;
      readonly user: string;
      readonly name: string;
      readonly isPrivate: boolean;
    }
  | { readonly type: "forget"; readonly job: number }
  /** The network's directory has changed in a way that concerns machines. */
  | { readonly type: "directory" }
  /** The payload is the task's input. A repeated task was assigned before, so it may have a checkpoint. */
  | (Record<"task" | "job" | "index", number> & {
      readonly type: "run";
      readonly isRepeated: boolean;
      readonly isBackground?: true | undefined;
    } & Resources)
  /** The server has stored the task's result, or has withdrawn the task. */
  | { readonly type: "drop"; readonly task: number };

/** Sends one message on the current connection. */
export type Send<Message> = (message: Message, payload?: Uint8Array) => void;

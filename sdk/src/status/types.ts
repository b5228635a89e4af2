/** The machines and the queue of a network, as `conun status` and the web app show them. All text is on one line, and clean. */

import type { Address, JobId } from "../protocol/primitives.ts";
import type { WaitingCause } from "../storage/service/waiting-causes.ts";

/**
 * `loading`: it holds no task, and downloads or unpacks an image.
 * `online`: it runs and holds no task, but does not say whether it would take one (on an open network).
 * `unknown`: no storage service has a heartbeat of it.
 */
export type MachineState =
  | "busy"
  | "idle"
  | "loading"
  | "owner-present"
  | "paused"
  | "draining"
  | "containers-broken"
  | "off"
  | "online"
  | "unknown";

/** `used` is what tasks have reserved; undefined without a current report. */
export interface Amount {
  readonly used: number | undefined;
  readonly total: number;
}

/** Tasks of one job that a machine has claimed, or computes before it claims them. */
export interface HeldTasks {
  /** For a check, backup or retry: the job that it belongs to. */
  readonly jobId: JobId;
  readonly user: string;
  readonly tasks: number;
}

export interface Machine {
  /** From the network's directory, or else the beginning of the operator's address. */
  readonly name: string;
  readonly owner: Address;
  readonly operator: Address;
  readonly state: MachineState;
  /** Why it is paused or its containers are broken, how far its images are loaded, or that its heartbeats are late, in English. */
  readonly detail: string | undefined;
  readonly secondsSinceHeartbeat: number | undefined;
  readonly threads: Amount | undefined;
  /** Bytes for containers. */
  readonly memory: Amount | undefined;
  readonly gpus: (Amount & { readonly models: readonly string[] }) | undefined;
  /** The names of the folders that it offers, if any. */
  readonly mounts?: readonly string[];
  readonly running: readonly HeldTasks[];
}

/** `reserved` passes when other batches are paid, and `unfunded` when the job's project pays. */
export type BudgetShortage = "reserved" | "unfunded" | "used-up";

/** Why some machines do not take a job's waiting tasks. */
export interface WaitingReason {
  readonly cause: WaitingCause;
  /** For `budget`, unless only a machine reports it. */
  readonly shortage?: BudgetShortage;
  /** Their names; empty if the cause is the job's own. */
  readonly machines: readonly string[];
  /** For `busy`: whose jobs they run. */
  readonly users: readonly string[];
  /** Figures, or the worker's words, in English. */
  readonly detail: string | undefined;
}

/** What a job does for another one. `segments` are the later jobs of a long run. */
export type JobRole = "trial" | "check" | "backup" | "retry" | "segments";

/** A task stream is one entry, with the id of its first job and the tasks of all. */
export interface QueuedJob {
  readonly jobId: JobId;
  readonly requester: Address;
  /** As in `UserQueue`. */
  readonly user: string;
  /** From its manifest. */
  readonly name: string | undefined;
  /** Undefined for a job that a user posted. A trial has no parent yet, so it is listed on its own. */
  readonly role: JobRole | undefined;
  /** Zero: the open market. */
  readonly pool: number;
  /** Unix seconds. */
  readonly postedAt: number;
  /** The rest of `total` was stopped or given up. */
  readonly tasks: { readonly total: number; readonly waiting: number; readonly running: number; readonly done: number };
  /** The names of the machines that hold its tasks. */
  readonly machines: readonly string[];
  /** Empty unless tasks wait. The machines that are nearest to taking one come first. */
  readonly waitingFor: readonly WaitingReason[];
  /** Its unfinished checks, backups, retries and segments, which have no children themselves. */
  readonly children: readonly QueuedJob[];
}

export interface UserQueue {
  /** From the network's directory, or else the account's address. */
  readonly user: string;
  /** Oldest first. */
  readonly jobs: readonly QueuedJob[];
}

export interface NetworkStatus {
  /** The chain's time, in Unix seconds. */
  readonly time: number;
  /** Set in a lab whose administrator has declared that its machines are trusted. */
  readonly trusted?: true;
  /** By name. */
  readonly machines: readonly Machine[];
  /** By user. A job is listed while it or one of its children has tasks that wait or run. */
  readonly queue: readonly UserQueue[];
  /** Older open jobs beyond the limit of one reading. */
  readonly omittedJobs: number;
}

import type { Program } from "../program.ts";
import type { Step } from "../step.ts";

/** What a service runs, and how. */
export interface Definition {
  readonly program: Program;
  /** Variables that the worker gets. */
  readonly environment: Readonly<Record<string, string>>;
  /** Time to finish or give back what is claimed, when asked to stop. */
  readonly drainSeconds: number;
}

export interface ServiceState {
  readonly running: boolean;
  /** In the manager's own words. */
  readonly detail: string;
}

/** The worker as a service of this system's own manager. */
export interface Service {
  /** For people, after "as". */
  readonly title: string;
  /** Whether it is the system's and not a user's. */
  readonly ofSystem: boolean;
  /** Where we note what we installed. */
  readonly noteFile: string;
  /** The command that shows its log. */
  readonly log: string;
  /** Variables for the commands of its steps. */
  readonly env?: NodeJS.ProcessEnv;
  /** Throws SERVICE_UNAVAILABLE if the manager cannot be asked. */
  check(): Promise<void>;
  /** Its definition, as the manager has it; undefined if there is none. */
  current(): Promise<string | undefined>;
  state(): Promise<ServiceState>;
  /** The last error in its log. */
  lastError(): Promise<string | undefined>;
  /** All that has to be there before it can start; it is not started. */
  install(definition: Definition): readonly Step[];
  /** Removes what `install` made, once it is stopped. Keys, configuration and journal stay. */
  uninstall(): readonly Step[];
  start(): readonly Step[];
  /** Asks it to end; it may take its time. */
  stop(): readonly Step[];
}

/** What it takes to watch a worker that somebody keeps running, and to end it. */
export type Kept = Pick<Service, "noteFile" | "log" | "env" | "state" | "lastError" | "stop">;

/** Seconds that a worker gets beyond its drain, before it is killed. */
export const GRACE_SECONDS = 30;

/** The arguments with which the worker is started. */
export function startArguments({ drainSeconds }: Definition): readonly string[] {
  return ["start", "--drain-seconds", String(drainSeconds)];
}

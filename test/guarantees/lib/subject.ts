import type { Program } from "../../lib/process.ts";
import type { User } from "./user.ts";

/** The options that must never be dropped. One that is set to undefined overrides the subject's own. */
export interface Options {
  readonly private?: true | undefined;
  readonly pool?: number | undefined;
  /** CON, as a decimal number. */
  readonly budget?: string | undefined;
  /** The share of results to check. Only the kinds of job take it. */
  readonly check?: number | undefined;
}

/** What a user gets in the end. */
export interface Outcome {
  /** The message, if the job was refused or has failed. */
  readonly error?: string;
  readonly outputs?: readonly string[];
  /** The JSON summary of a command. */
  readonly summary?: Record<string, unknown>;
}

/** A job of at least two tasks, and a way to run it: a kind of job, or a front end. */
export interface Subject {
  readonly name: string;
  /** Whether a wrong result can be refuted on chain. */
  readonly hasProofs: boolean;
  readonly needsContainers?: boolean;
  /** The options that it refuses. All others must apply. */
  readonly refuses?: readonly (keyof Options)[];
  /** Runs the job to its end. A second call does the same again, as after a crash. */
  run(user: User, options: Options): Promise<Outcome>;
  expected(user: User): readonly string[];
}

export interface Kind extends Subject {
  /** How many tasks are paid if none is paid twice. */
  paidTasks(summary: Outcome["summary"]): number;
}

/** The options that have a value. */
export const given = (options: Options) => Object.entries(options).filter(([, value]) => value !== undefined);

/** @param read Gets the standard output of a program that has succeeded. */
export async function outcomeOf(program: Program, read: (out: string) => Outcome): Promise<Outcome> {
  return (await program.ended) === 0 ? read(program.out) : { error: program.log + program.out };
}

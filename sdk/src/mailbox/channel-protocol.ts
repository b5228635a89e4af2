/** What the requester of a task stream and its workers tell each other: docs/design/streams.md. */

import * as z from "zod/mini";
import type { JobSpec } from "../protocol/market.ts";
import { channelOf, type SealedTask } from "../requester/track/stream-link.ts";
import type { JobAnnotations } from "../storage/codec/annotations.ts";

export const CHANNEL_LIMITS = {
  /** Characters of the inputs or the results in one message, in base64. A larger one goes through storage. */
  payload: 1_000_000,
  /** Tasks of one seal, whose list must fit into a job's manifest. */
  sealTasks: 400,
  /** Tasks of a channel that are not sealed yet. */
  unsealed: 1_600,
  /** A worker ends a task that has run for so long without a seal. */
  runSeconds: 60,
  /** A worker reports at least so often. */
  reportSeconds: 10,
} as const;

export interface Order {
  /** Its number in the stream. */
  readonly task: number;
  /** The input region in base64. */
  readonly input: string;
}

export interface Orders {
  /** The session of the worker's report, so that a restarted worker does not repeat old orders. */
  readonly session: number;
  readonly stepLimit: number;
  readonly orders: readonly Order[];
  /** Tasks that will not be sealed for this worker. */
  readonly drop: readonly number[];
  readonly isEnd: boolean;
}

export interface DirectResult {
  readonly task: number;
  /** An outputs bundle of one task in base64. Without it, the output is large and needs a job. */
  readonly bundle?: string | undefined;
}

/** Each report replaces the previous one, so a lost message costs only time. */
export interface ChannelReport {
  readonly session: number;
  /** The number of the last message that the worker has acted on. */
  readonly seen: number;
  /** The stream's job whose program, limits and key the worker uses. */
  readonly basis?: string | undefined;
  /** How many more tasks would start at once, and how many it accepts in all. */
  readonly idle: number;
  readonly room: number;
  /** Its unsealed tasks, finished or not. */
  readonly held: readonly number[];
  /** Those of them whose result is in neither this report nor an earlier one. */
  readonly pending: readonly number[];
  readonly results: readonly DirectResult[];
}

const count = z.int().check(z.nonnegative());

export const ordersSchema: z.ZodMiniType<Orders> = z.object({
  session: count,
  stepLimit: count,
  orders: z.array(z.object({ task: count, input: z.string() })),
  drop: z.array(count),
  isEnd: z.boolean(),
});

export const channelReportSchema: z.ZodMiniType<ChannelReport> = z.object({
  session: count,
  seen: count,
  basis: z.optional(z.string()),
  idle: count,
  room: count,
  held: z.array(count),
  pending: z.array(count),
  results: z.array(z.object({ task: count, bundle: z.optional(z.string()) })),
});

const HOLDER_LENGTH = 12;

/** The field `seal` of a job that seals these tasks. */
export const encodeSeal = (tasks: readonly SealedTask[]): JobAnnotations["seal"] =>
  tasks.map(({ holder, task }) => [holder.slice(0, HOLDER_LENGTH), task]);

/** By their index in the job; undefined for a job that is no seal. */
export function sealedTasksIn(spec: JobSpec, { seal }: JobAnnotations): SealedTask[] | undefined {
  if (seal === undefined || channelOf(spec) === undefined || BigInt(seal.length) !== spec.taskCount) return undefined;
  return seal.map(([holder, task]) => ({ holder, task }));
}

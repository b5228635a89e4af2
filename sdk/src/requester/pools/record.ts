/** What a job that runs tasks of another one says of itself, in its manifest's field `rerun`: docs/design/formats.md. */
import { failure } from "../../errors/failure.ts";
import type { Address, JobId } from "../../protocol/primitives.ts";
import type { JobAnnotations } from "../../storage/codec/annotations.ts";
import type { PostedCheck } from "../verify/options.ts";

/** Task numbers that fit into a manifest at least, whatever their order. */
export const MOST_RANGES = 300;

/** `custom` stands for the requester's own function. */
export type Comparison = number | "custom";

export interface CheckRecord {
  readonly purpose: PostedCheck["purpose"] | "trial" | "backup";
  /** For each of its tasks, the number in the job that it belongs to. */
  readonly tasks: readonly number[];
  readonly tolerance?: Comparison | undefined;
  readonly compareIgnore?: string | undefined;
  /** Set in a check that nothing waits for. Workers of a trusted lab run it beside a full set of tasks. */
  readonly background?: true | undefined;
  /** In a redo: the owners whose tasks it has. */
  readonly liars?: readonly Address[] | undefined;
  /** In a redo: the members that have agreed with the requester's own machine, whose runs are stored nowhere. */
  readonly vouched?: readonly Address[] | undefined;
}

/** Consecutive numbers as `[first, count]`. */
function rangesOf(tasks: readonly number[]): [first: number, count: number][] {
  const ranges: [number, number][] = [];
  for (const task of tasks) {
    const last = ranges.at(-1);
    if (last !== undefined && last[0] + last[1] === task) last[1]++;
    else ranges.push([task, 1]);
  }
  return ranges;
}

/** Lists whose task numbers each fit into a job's manifest. */
export function inParts(tasks: readonly number[]): (readonly number[])[] {
  const ranges = rangesOf(tasks);
  const parts: (readonly number[])[] = [];
  for (let from = 0; ranges.length > 0;) {
    const count = ranges.splice(0, MOST_RANGES).reduce((all, [, length]) => all + length, 0);
    parts.push(tasks.slice(from, from + count));
    from += count;
  }
  return parts;
}

export function encodeRecord({ tasks, liars, vouched, ...record }: CheckRecord): JobAnnotations["rerun"] {
  return {
    ...record,
    tasks: rangesOf(tasks),
    ...(liars && { liars: [...liars] }),
    ...(vouched && { vouched: [...vouched] }),
  };
}

/** Only the requester can post such a job, and the chain holds its manifest's digest. @throws ConunError `SPEC_MISMATCH` */
export function decodeRecord(jobId: JobId, { rerun }: JobAnnotations): CheckRecord {
  if (rerun === undefined) throw failure("SPEC_MISMATCH", `Job ${jobId} does not say which tasks it checks.`);
  const tasks = rerun.tasks.flatMap(([first, length]) => Array.from({ length }, (_, at) => first + at));
  return { ...rerun, tasks } as CheckRecord;
}

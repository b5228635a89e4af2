/** How the runs of a job's tasks have ended, and where and when they ran, by the ends of their logs. */
import { trapName } from "@conun/vm/internal";
import { decodePiece, type TaskEnd } from "../logs/chunk.ts";
import type { LoggedJob } from "../logs/http.ts";
import { type Address, address } from "../protocol/primitives.ts";
import { LogFeed } from "../requester/logs/feed.ts";
import { CONTAINER_LIMITS } from "../runtimes/container-result.ts";

/** An exit code other than zero, or the name of a trap such as `memoryLimit`. */
export type Cause = number | string;

/** One run of a task. It has `finished` if its result is encrypted, has expired, or is still to be read. */
export interface TaskRun {
  readonly task: number;
  readonly operator: Address;
  readonly state: "running" | "succeeded" | "failed" | "finished" | "interrupted";
  readonly cause?: Cause | undefined;
  /** False for a run that was interrupted, or whose task has its result from another run. */
  readonly counts: boolean;
  /** Running time, without pauses. */
  readonly seconds?: number | undefined;
  /** Unix seconds by its machine's clock, if its log tells them. */
  readonly startedAt?: number | undefined;
  readonly endedAt?: number | undefined;
}

export type Ending = Pick<TaskRun, "state" | "cause" | "seconds" | "startedAt" | "endedAt">;

function endingOf({ exitCode, exceeded, seconds }: TaskEnd): Ending {
  const cause = exceeded === undefined ? exitCode : trapName(CONTAINER_LIMITS[exceeded].code);
  if (cause === undefined && seconds === undefined) return { state: "interrupted" };
  // A log names only the traps that are limits.
  return cause === 0 ? { state: "succeeded", seconds } : { state: "failed", cause: cause ?? "fault", seconds };
}

export class LoggedRuns {
  /** By task and the id of the run, oldest first. */
  readonly byTask: Map<number, Map<string, Ending & Pick<TaskRun, "operator">>> = new Map();
  readonly #feed: LogFeed;

  constructor(job: LoggedJob) {
    this.#feed = new LogFeed(job, { onlyEnds: true });
  }

  /** All runs by task, for a job whose results are not at hand. A task's last run that has ended counts. */
  get all(): TaskRun[] {
    const runs = [...this.byTask].flatMap(([task, byId]) => {
      const own = [...byId.values()];
      const counted = own.findLast(({ state }) => state !== "interrupted");
      return own.map((run) => ({ ...run, task, counts: run === counted }));
    });
    return runs.sort((a, b) => a.task - b.task);
  }

  /** Fetches what is new. What cannot be had now comes with a later reading. */
  async read(signal: AbortSignal): Promise<void> {
    do {
      for (const chunk of await this.#feed.read(signal).catch(() => [])) {
        const { end, startedAt, endedAt } = (await decodePiece(chunk)) ?? {};
        if (end === undefined) continue;
        const run = { ...endingOf(end), startedAt, endedAt, operator: address(chunk.operator) };
        this.byTask.set(chunk.task, (this.byTask.get(chunk.task) ?? new Map()).set(chunk.run, run));
      }
    } while (this.#feed.hasMore);
  }
}

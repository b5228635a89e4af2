import type { UserUsage } from "@conun/sdk/internal";
import type { NetworkStatus, QueuedJob } from "@conun/sdk/internal/status";

const sum = (values: readonly number[]): number => values.reduce((all, one) => all + one, 0);

/** All jobs of the queue, including checks, backups and retries. */
export const jobsIn = ({ queue }: NetworkStatus): QueuedJob[] =>
  queue.flatMap(({ jobs }) => jobs).flatMap((job) => [job, ...job.children]);

type Totals = Readonly<Record<"online" | "usedThreads" | "threads" | "running" | "waiting", number>>;

/** Threads count only where a machine reports how many are in use. */
export function totalsOf(status: NetworkStatus): Totals {
  const online = status.machines.filter(({ state }) => state !== "off" && state !== "unknown");
  const reported = online.flatMap(({ threads }) => (threads?.used === undefined ? [] : [threads]));
  const tasks = jobsIn(status).map((job) => job.tasks);
  return {
    online: online.length,
    usedThreads: sum(reported.map(({ used = 0 }) => used)),
    threads: sum(reported.map(({ total }) => total)),
    // The queue also counts computed tasks as running until their results are recorded.
    running: sum(status.machines.flatMap(({ running }) => running.map((held) => held.tasks))),
    waiting: sum(tasks.map(({ waiting }) => waiting)),
  };
}

/** The heaviest user first. An invitation that only runs workers is left out, unless it is the reader's own. */
export function usageRows(users: readonly UserUsage[]): UserUsage[] {
  const hoursOf = ({ time }: UserUsage): number => time?.threadHours ?? 0;
  return users
    .filter((user) => users.length === 1 || user.stake === null || user.jobs + user.uploadedBytes + hoursOf(user) > 0)
    .sort((a, b) => hoursOf(b) - hoursOf(a) || a.name.localeCompare(b.name));
}

/** The month of a time in Unix seconds and those before it, in UTC, as `2030-05`. */
export function monthsUpTo(time: number, count: number): string[] {
  const date = new Date(time * 1000);
  return Array.from({ length: count }, (_, back) =>
    new Date(Date.UTC(date.getUTCFullYear(), date.getUTCMonth() - back)).toISOString().slice(0, 7),
  );
}

export const gibText = (bytes: number): string => String(Number((bytes / 2 ** 30).toFixed(1)));

/** Three significant digits, or all before the point. Short use never reads as none. */
export function hoursText(hours: number, language: string): string {
  if (hours > 0 && hours < 0.001) return "< 0.001";
  return hours.toLocaleString(language, hours < 100 ? { maximumSignificantDigits: 3 } : { maximumFractionDigits: 0 });
}

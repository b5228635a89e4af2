// Two users who compete for a busy lab, and a third who follows a log there. Tasks write the time to standard error.
import { setTimeout as sleep } from "node:timers/promises";
import type { Computer } from "../../test/lib/lab.ts";
import { round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { CASE, numberLines, type StaffedLab, withDesktops } from "./desktops.ts";

const WRITE_TIME = "date +time=%s%3N >&2";
const WINDOW_MS = 5 * CASE.seconds * 1000;
/** Its pauses are no multiple of a polling interval. */
const LOG = { lines: 30, pauseSeconds: 0.7 } as const;
const POLL_MS = 50;

const timesIn = (log: string): number[] => [...log.matchAll(/time=(\d{13})/g)].map(([, ms]) => Number(ms));

async function post({ mapCommand }: StaffedLab, user: Computer, script: string, tasks: number): Promise<string> {
  const { out } = await user.run(mapCommand(script, "--no-wait", "--output", "json"), { input: numberLines(tasks) });
  return JSON.parse(out).jobId;
}

/** The longest time from a line being written to `job logs -f` printing it. */
async function logDelay(staffed: StaffedLab, signal: AbortSignal): Promise<number> {
  const user = await staffed.lab.user("follows");
  const script = `${WRITE_TIME}; sleep ${LOG.pauseSeconds}\n`.repeat(LOG.lines);
  const following = user.start(`conun job logs ${await post(staffed, user, script, 1)} -f`);
  const delays: number[] = [];
  for (let hasEnded = false; !hasEnded;) {
    hasEnded = (await Promise.race([following.ended, sleep(POLL_MS, undefined, { signal })])) !== undefined;
    for (const ms of timesIn(following.out).slice(delays.length)) delays.push(Date.now() - ms);
  }
  if (delays.length !== LOG.lines) throw new Error(`the log is incomplete:\n${following.out}${following.log}`);
  return Math.max(...delays) / 1000;
}

export function sharingRows({ signal }: BenchContext): Promise<Row[]> {
  return withDesktops(signal, async (staffed) => {
    const { lab } = staffed;
    const one = await lab.user("one");
    const three = await lab.user("three");
    const users = [one, three, three, three];
    const posting = users.map((user, at) =>
      post(staffed, user, `${WRITE_TIME}; sleep ${CASE.seconds}; echo ${at}`, CASE.tasks),
    );
    const jobs = await Promise.all(posting);
    const from = Date.now();
    await sleep(WINDOW_MS, undefined, { signal });
    const delay = await logDelay(staffed, signal);
    const started: number[] = [];
    for (const [at, user] of users.entries()) {
      const { out } = await user.run(`conun job logs ${jobs[at]}`);
      started.push(timesIn(out).filter((ms) => ms >= from && ms < from + WINDOW_MS).length);
    }
    const [own = 0, ...others] = started;
    const share = own / started.reduce((sum, tasks) => sum + tasks);
    return [
      {
        name: "fair_share",
        value: round(share),
        unit: "of the tasks",
        goal: 0.45,
        note: `${own} tasks against ${others.join(" + ")}`,
      },
      { name: "log_delay_s", value: round(delay), unit: "s", goal: 10 },
    ];
  });
}

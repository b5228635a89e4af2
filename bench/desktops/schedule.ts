// When the lab's desktops are available. Times are seconds since the job was posted.
const HOUR = 3600;
const DAY = 24 * HOUR;

export const WEEK = { tasks: 20, taskSeconds: 30 * HOUR, desktops: 10, threads: 2 } as const;
/** Each owner comes an hour after the previous one. */
const USE = { firstAt: 2 * HOUR, apart: HOUR, seconds: 8 * HOUR } as const;
/** The first desktop loses its power in the evening, and gets it back when its owner comes. */
const OFF_AT = 14 * HOUR + 1000;
/** A worker's default wait after its owner's last input. */
const IDLE_SECONDS = 180;

export type DesktopState = "idle" | "in use" | "off";

function stateAt(desktop: number, seconds: number, useSeconds: number): DesktopState {
  const sinceArrival = seconds - USE.firstAt - desktop * USE.apart;
  if (sinceArrival < 0) return "idle";
  if (sinceArrival % DAY < useSeconds) return "in use";
  return desktop === 0 && sinceArrival % DAY >= OFF_AT - USE.firstAt ? "off" : "idle";
}

export const stateForWorker = (desktop: number, seconds: number): DesktopState =>
  stateAt(desktop, seconds, USE.seconds + IDLE_SECONDS);

/** The least time for all tasks if they could share each idle thread perfectly, and move at no cost. */
export function idealSeconds(): number {
  const desktops = [...Array(WEEK.desktops).keys()];
  let seconds = 0;
  for (let left = WEEK.tasks * WEEK.taskSeconds; left > 0; seconds++) {
    const idle = desktops.filter((desktop) => stateAt(desktop, seconds, USE.seconds) === "idle");
    left -= Math.min(WEEK.tasks, idle.length * WEEK.threads);
  }
  return seconds;
}

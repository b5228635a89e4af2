import { roughAmount, timeText } from "@conun/cli-kit/internal";
import { atRisk, leftOpen } from "./left-open.ts";
import type { WorkerStatus } from "./worker-status.ts";

export const SAFE_TO_SWITCH_OFF = "it is safe to switch this machine off: no claim or result needs it online";

/** Whether the machine of a running worker can be switched off at no cost; if not, until when, and what is at risk. */
export function switchOffText(status: WorkerStatus, now = Date.now() / 1000): string {
  const [open] = leftOpen(status, now, "if it goes off now, start it again");
  if (open === undefined) return SAFE_TO_SWITCH_OFF;
  const safeAt = atRisk(status, now)?.safeAt;
  const until = safeAt === undefined ? "until its results are final" : `until ${timeText(safeAt)}`;
  return `keep this machine on ${until}; ${open}${stopText(status)}`;
}

function stopText({ stopCost }: WorkerStatus): string {
  if (stopCost === undefined) return "";
  const cost =
    stopCost === "0" ? "at no cost in stake" : `for up to ${roughAmount(BigInt(stopCost), "up")} CON of stake`;
  return `; stopping the worker first (Ctrl-C or SIGTERM) hands unfinished claims back ${cost}`;
}

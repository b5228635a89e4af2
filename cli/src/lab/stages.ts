/** The stages of tasks in a lab's words, for `job describe` and `job explain`. */
import type { Explanation } from "@conun/sdk";
import type { Names } from "@conun/sdk/internal/status";
import { table, timeText } from "../output/output.ts";

/** Of batches, and of a machine's part in one. */
const STAGES: Readonly<Record<string, string>> = {
  claimed: "running",
  committed: "finishing",
  revealed: "done",
  settled: "done",
  paid: "done",
  refunded: "no result",
  expired: "timed out",
};

export const labStage = (stage: string): string => STAGES[stage] ?? stage;

type Event = Explanation["timeline"][number]["told"];

function historyText(event: Event, names: Names): string | undefined {
  switch (event.name) {
    case "JobPosted":
      return `${names.user(event.requester)} posted the job.`;
    case "BatchClaimed":
      return `${names.label(event.operator)} took the task.`;
    case "ResultRevealed":
      return "Its result was recorded.";
    case "AssignmentReleased":
      return "The machine gave the task back.";
    case "AssignmentExpired":
      return "The machine missed its deadline.";
    case "AssignmentRefuted":
      return "A machine's result was found wrong.";
    case "BatchRefunded":
      return "The task ended without a result.";
    case "JobClosed":
      return "The job was closed.";
    default:
      return undefined;
  }
}

/** A task's history, without its payments. */
export function labTimeline(entries: Explanation["timeline"], names: Names): string {
  const rows = entries.flatMap(({ time, told }) => {
    const text = historyText(told, names);
    return text === undefined ? [] : [{ time, text }];
  });
  return table(rows, { time: ({ time }) => timeText(time), what: ({ text }) => text });
}

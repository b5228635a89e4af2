/** The log of a lab's machine as its owner reads it in a terminal. */
import { plainText } from "@conun/sdk/internal";
import { serverTroubleIn } from "./lab-server.ts";

const WARNING_LEVEL = 40;
const MAX_LINE = 1_000;
const REPEAT_MS = 300_000;

interface Entry {
  readonly level: number;
  readonly time: string;
  readonly msg?: string;
  readonly job?: string;
  readonly error?: { readonly code?: string; readonly message?: string };
  readonly [field: string]: unknown;
}

/** Routine entries that are shown as they are, by their beginning. The others concern the market. */
const SHOWN = [
  "tasks paused",
  "tasks resumed",
  "containers are ready",
  "downloading and loading the container image",
  "container image is loaded",
  "a GPU is",
  "a mount is",
  "finishing:",
  "taking work again",
  "the machine is",
];

/** Entries that get other words and no details, by their beginning. */
const REWORDED: readonly (readonly [string, string])[] = [
  ["job is ready to work on", "ready to run its tasks"],
  ["revealed", "delivered results"],
  ["a job was stopped", "stopped"],
  ["stopping:", "stopping: finishing or handing back tasks; a second Ctrl-C exits immediately"],
  ["the endpoint has fewer blocks", "the lab's server has gone back to an earlier state, as after a restore"],
  ["a claim is not on chain any more", "the server has no record of some tasks of this machine"],
  ["the release cost", "handed tasks back"],
];

/** The fields that a warning is shown with. */
const DETAILS = ["variables", "reason", "why", "cause", "hint"];

function textOf(entry: Entry): string | undefined {
  const { level, msg = "", error } = entry;
  const reworded = REWORDED.find(([start]) => msg.startsWith(start))?.[1];
  if (reworded !== undefined) return reworded;
  if (level < WARNING_LEVEL) return SHOWN.some((start) => msg.startsWith(start)) ? msg : undefined;
  if (error?.code === "CHAIN_UNAVAILABLE" || /^the chain (cannot be read|does not answer)/.test(msg)) {
    const { message = "" } = error ?? {};
    return `the lab's server ${serverTroubleIn(message)?.state ?? `cannot be used: ${message}`}; trying again`;
  }
  const details = [error?.message, ...DETAILS.map((field) => entry[field])].filter((one) => one !== undefined);
  return details.length === 0 ? msg : `${msg}: ${details.join("; ")}`;
}

/** Turns the log's lines of JSON into text. The result is empty for a line that is left out, or repeats a warning. */
export function labLines(): (json: string) => string {
  let last = { text: "", at: 0 };
  return (json) => {
    const entry = JSON.parse(json) as Entry;
    const words = textOf(entry);
    if (words === undefined) return "";
    const isWarning = entry.level >= WARNING_LEVEL;
    const job = entry.job === undefined ? "" : `job ${entry.job.slice(0, 10)}: `;
    const text = `${isWarning ? "warning: " : ""}${job}${plainText(words, MAX_LINE)}`;
    const time = new Date(entry.time);
    if (isWarning && text === last.text && time.getTime() - last.at < REPEAT_MS) return "";
    last = { text, at: time.getTime() };
    return `${time.toLocaleTimeString("en-GB")}  ${text}\n`;
  };
}

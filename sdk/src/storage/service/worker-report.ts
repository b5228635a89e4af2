/** What a worker says of itself with its heartbeats: `docs/reference/storage.md`, "Heartbeats". */
import * as z from "zod/mini";
import { shortLine } from "../../short-text.ts";
import { MAX_REPORT_BYTES } from "./heartbeat.ts";
import type { MachineLoad } from "./machine-load.ts";

const MAX_TEXT = 200;

export interface ReportedJob {
  /** See {@link reportedId}. */
  readonly id: string;
  /** Tasks in hand, and whose they are. */
  readonly running?: { readonly tasks: number; readonly requester: string } | undefined;
  /** Why it takes no further task, as a code of `conun-worker why`. */
  readonly refusal?: string | undefined;
  /** With the refusal `preparing`: how far the job's image is loaded. */
  readonly detail?: string | undefined;
}

interface Usage {
  readonly used: number;
  readonly total: number;
}

export interface WorkerReport {
  /** `undisclosed` takes the place of the first three where anybody can read the report. */
  readonly state: "ready" | "owner-present" | "paused" | "undisclosed" | "draining" | "stopped";
  /** Why it is paused. */
  readonly detail?: string | undefined;
  /** Set if its containers failed their self-test: the cause, or empty if that is not disclosed. */
  readonly containerFault?: string | undefined;
  readonly threads?: Usage | undefined;
  readonly memory?: Usage | undefined;
  readonly gpus?: Usage | undefined;
  /** Only for the storage service, which keeps its history. */
  readonly load?: MachineLoad | undefined;
  /** No unfinished job of this market was posted before this block. */
  readonly openSince?: { readonly market: string; readonly block: number } | undefined;
  readonly jobs: readonly ReportedJob[];
}

const whole = z.int().check(z.nonnegative());
const address = z.string().check(z.regex(/^0x[0-9a-f]{40}$/i));
const text = z.optional(z.string());
const usage = z.optional(z.object({ used: whole, total: whole }));
const running = z.optional(z.object({ tasks: whole, requester: address }));
const schema = z.object({
  state: z.enum(["ready", "owner-present", "paused", "undisclosed", "draining", "stopped"]),
  detail: text,
  containerFault: text,
  threads: usage,
  memory: usage,
  gpus: usage,
  openSince: z.optional(z.object({ market: address, block: whole })),
  jobs: z.array(z.object({ id: z.string(), running, refusal: text, detail: text })),
});

const cleaned = (_key: string, value: unknown): unknown =>
  typeof value === "string" ? shortLine(value, MAX_TEXT) : value;

export const reportedId = (jobId: string): string => jobId.slice(2, 18);

/** Leaves out the last jobs if they do not fit. */
export function encodeReport(report: WorkerReport): string {
  const bytesOf = (value: unknown): number => new TextEncoder().encode(JSON.stringify(value, cleaned)).length;
  let room = MAX_REPORT_BYTES - bytesOf({ ...report, jobs: [] });
  const jobs: ReportedJob[] = [];
  for (const job of report.jobs) {
    room -= bytesOf(job) + 1;
    if (room < 0) break;
    jobs.push(job);
  }
  return JSON.stringify({ ...report, jobs }, cleaned);
}

/** Undefined if it is malformed. */
export function decodeReport(encoded: string): WorkerReport | undefined {
  try {
    return schema.parse(JSON.parse(encoded, cleaned));
  } catch {
    return undefined;
  }
}

import { type ExpectedJob, type OutputsPush, parseCid, type SignedBundle } from "@conun/sdk/internal/storage";
import type { Hex } from "@conun/vm";
import * as z from "zod/mini";
import type { Ledger } from "../ledger.ts";
import { scoreOf, shardOfContent, shardOfJob } from "./placement.ts";

const whole = z.int().check(z.nonnegative());
const hex = (digits: number) =>
  z.custom<Hex>((text) => typeof text === "string" && text.length === 2 + digits && /^0x[0-9a-fA-F]*$/.test(text));
const cid = z.string().check(
  z.refine((text) => {
    try {
      return parseCid(text).toString() === text;
    } catch {
      return false;
    }
  }),
);

const pinEntry = z.object({
  kind: z.literal("pin"),
  cid,
  size: whole,
  until: z.nullable(whole),
  receipt: z.optional(z.object({ root: hex(64), until: whole })),
  isHold: z.optional(z.boolean()),
});
const jobEntry = z.object({
  kind: z.literal("job"),
  jobId: hex(64),
  chainId: whole,
  market: hex(40),
  manifest: cid,
  taskCount: whole,
  batchSize: whole,
  outputBytes: whole,
  ends: whole,
  until: whole,
});
const outputEntry = z.object({
  kind: z.literal("output"),
  jobId: hex(64),
  batch: whole,
  slot: whole,
  turn: whole,
  cid,
});

export interface PinEntry {
  readonly kind: "pin";
  readonly cid: string;
  readonly size: number;
  readonly until: number | null;
  /** Where it is a bundle that was signed for. */
  readonly receipt?: Omit<SignedBundle, "cid"> | undefined;
  /** It keeps files of a job, whose blocks other holds may have brought already. */
  readonly isHold?: boolean | undefined;
}

/** What members keep for each other: a pin with its content, a job, or the bundle that was taken for an assignment. */
export type Entry = PinEntry | ({ readonly kind: "job" } & ExpectedJob) | ({ readonly kind: "output" } & OutputsPush);

export const entrySchema: z.ZodMiniType<Entry> = z.discriminatedUnion("kind", [pinEntry, jobEntry, outputEntry]);

/** The name of an entry, as the triggers of the inventory write it too. */
export function idOf(entry: Entry): string {
  if (entry.kind === "pin") return `pin/${entry.cid}`;
  return entry.kind === "job"
    ? `job/${entry.jobId}`
    : `output/${entry.jobId}/${entry.batch}/${entry.slot}/${entry.turn}`;
}

export function shardOf(id: string): number {
  const [kind, key = ""] = id.split("/");
  return kind === "pin" ? shardOfContent(key) : shardOfJob(key);
}

/** 40 bits by which two versions of an entry differ: millions of them can be added up. */
export function markOf(entry: Entry): number {
  // The marks in stored inventories were made without `isHold`.
  const fields = [...Object.keys(entry).sort(), "root"].filter((field) => field !== "isHold");
  return scoreOf(JSON.stringify(entry, fields)) % 2 ** 40;
}

/** An entry as it is in the books; undefined if there is none, or if blocks of its content are missing. */
export function readEntry(ledger: Ledger, id: string): Entry | undefined {
  const [kind, key = "", ...numbers] = id.split("/");
  if (kind === "pin") {
    const pin = ledger.getPin(key);
    if (pin === null || !ledger.isWhole(key)) return undefined;
    const signed = ledger.receipts.find("cid", key);
    const hold = ledger.holds.has(key) && { isHold: true };
    return { kind, ...pin, ...hold, receipt: signed && { root: signed.root, until: signed.until } };
  }
  if (kind === "job") {
    const job = ledger.jobs.find(key as Hex);
    return job && { kind, ...job };
  }
  const [batch = 0, slot = 0, turn = 0] = numbers.map(Number);
  const assignment = { jobId: key as Hex, batch, slot, turn };
  const taken = ledger.jobs.output({ ...assignment, cid: "" });
  return taken === undefined ? undefined : { kind: "output", ...assignment, cid: taken };
}

/** Whether one version of an entry makes another needless. Members judge alike, so that all end with the same. */
export function covers(own: Entry | undefined, offered: Entry): boolean {
  if (own === undefined) return false;
  if (own.kind === "pin" && offered.kind === "pin") {
    const isSigned = (own.receipt?.until ?? -1) >= (offered.receipt?.until ?? -1);
    return isSigned && untilOf(own) >= untilOf(offered);
  }
  return untilOf(own) === untilOf(offered) ? markOf(own) >= markOf(offered) : untilOf(own) > untilOf(offered);
}

/** Unix time in seconds until which an entry is kept. That of an assignment goes with its job. */
export const untilOf = (entry: Entry): number => (entry.kind === "output" ? null : entry.until) ?? Infinity;

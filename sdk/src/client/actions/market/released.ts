// Actions of releases that add nothing to `readContract` and `writeContract`.
import type { Client } from "../../client.ts";
import { readContract as read } from "../../read.ts";
import { type Written, writeContract as write } from "../../write.ts";
import { type ActionFields, numbered, type ReadParameters, type WriteParameters } from "../parameters.ts";

type Read<F extends keyof ActionFields, R> = (client: Client, parameters: ReadParameters<F>) => Promise<R>;
type Write<F extends keyof ActionFields> = (
  client: Client,
  parameters: WriteParameters<F>,
) => Promise<Written<"market">>;

/** @deprecated Use `readContract` with `auditRateOf`. */
export const getAuditRate: Read<"spec" | "batch" | "owner", number> = async (c, p) =>
  Number(await read(c, "market", "auditRateOf", numbered(p), p));
/** @deprecated Use `readContract` with `barred`. */
export const getBarred: Read<"jobId" | "batch" | "owner", boolean> = (c, p) =>
  read(c, "market", "barred", numbered(p), p);
/** @deprecated Use `readContract` with `contests`. */
export const getContests: Read<"jobId" | "batch" | "slot", bigint> = (c, p) =>
  read(c, "market", "contests", numbered(p), p);
/** @deprecated Use `readContract` with `record`. */
export const getRecord: Read<"owner", bigint> = (c, p) => read(c, "market", "record", p, p);
/** @deprecated Use `readContract` with `stepPriceAt`. */
export const getStepPriceAt: Read<"spec" | "postedAt" | "time", bigint> = (c, p) =>
  read(c, "market", "stepPriceAt", p, p);
/** @deprecated Use `writeContract` with `notify`. */
export const notify: Write<"spec" | "batch"> = (c, p) => write(c, "market", "notify", numbered(p), p);
/** @deprecated Use `writeContract` with `restore`. */
export const restore: Write<"quarantineId"> = (c, p) => write(c, "market", "restore", p, p);

import { isLab } from "../access/directory.ts";
import { getJob, getWorstCase } from "../client/actions/market/jobs.ts";
import type { Client } from "../client/client.ts";
import { formatCon } from "../protocol/amounts.ts";
import { decodeExtension } from "../protocol/extension.ts";
import { batchCount } from "../protocol/spec.ts";
import type { JobState } from "../protocol/state.ts";
import { threadHoursText } from "../protocol/thread-hours.ts";
import { stageOf } from "../requester/track/progress.ts";
import type { Names } from "./names.ts";
import { waitingReasons } from "./reasons.ts";
import { type HeardWorker, knowsAllWorkers } from "./roster.ts";
import type { WaitingReason } from "./types.ts";

const conText = (wei: bigint, roundingMode: "floor" | "ceil"): string =>
  `${Number(formatCon(wei)).toLocaleString("en", { maximumSignificantDigits: 4, roundingMode })} CON`;

/** Only the last batch may be smaller than the others. */
function cheapestWaitingBatch({ spec, batches }: JobState): bigint {
  const last = batchCount(spec) - 1n;
  const touched = batches.get(last);
  return touched === undefined || stageOf(touched) === "waiting" ? last : 0n;
}

/** Why the budget keeps a waiting batch from starting; undefined if it does not. */
export async function readBudgetReason(
  client: Client,
  state: JobState,
  signal: AbortSignal | undefined,
  { batch = cheapestWaitingBatch(state), inHours = false }: { batch?: bigint | undefined; inHours?: boolean } = {},
): Promise<WaitingReason | undefined> {
  const { jobId, spec, block } = state;
  const [{ free, reserved, seed }, needed] = await Promise.all([
    // In a later block, the waiting batch's own claim may have reserved the budget.
    getJob(client, { jobId, block, signal }),
    getWorstCase(client, { spec, batch, signal }),
  ]);
  // A closed job has no seed. Its budget was refunded, and a larger one would not help.
  if (seed === 0 || free >= needed) return undefined;
  const isSponsored = spec.budget === 0n && BigInt(spec.project) !== 0n;
  const lasting = isSponsored ? "unfunded" : "used-up";
  const shortage = free + reserved >= needed ? "reserved" : lasting;
  const detail = inHours
    ? `a batch reserves ${threadHoursText(needed, "ceil")}, and the job has ${threadHoursText(free, "floor")} free`
    : `${conText(free, "floor")} is free, and a batch needs ${conText(needed, "ceil")}`;
  return { cause: "budget", shortage, machines: [], users: [], detail };
}

interface Question {
  /** Those of the job's pool, or of the network if it has none. */
  readonly workers: readonly HeardWorker[];
  readonly names: Names;
  /** Default: any that waits. */
  readonly batch?: bigint;
  /** For how long the job has waited. */
  readonly seconds: number;
}

/** Why a job's unclaimed tasks wait. On the open market, whose workers are not known, only the budget can be a reason. */
export async function readWaitingReasons(
  client: Client,
  state: JobState,
  { workers, names, batch, seconds }: Question,
  signal: AbortSignal | undefined,
): Promise<WaitingReason[]> {
  const budget = await readBudgetReason(client, state, signal, { batch, inHours: isLab(names.directory) });
  if (budget !== undefined && budget.shortage !== "reserved") return [budget];
  const isKnown = decodeExtension(state.spec).pool !== 0 || (knowsAllWorkers(client, names) && workers.length > 0);
  const reported = isKnown ? waitingReasons(state.jobId, workers, names, seconds) : [];
  return budget === undefined ? reported : [budget, ...reported.filter(({ cause }) => cause !== "budget")];
}

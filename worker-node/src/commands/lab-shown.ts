/** What `status` and `why` say on a lab's machine, where the invitation provides gas and stake. */
import { count } from "@conun/cli-kit";
import type { Obstacle } from "../services/status/obstacles.ts";
import { SAFE_TO_SWITCH_OFF } from "../services/status/switch-off.ts";
import type { WorkerStatus } from "../services/status/worker-status.ts";
import type { RefusalSummary } from "../services/work/refusal-book.ts";
import type { RefusalReason } from "../strategy/refusal.ts";
import type { CommandContext } from "./context.ts";

/** A worker that is off is known by the state that it wrote last. */
export const speaksOfLab = ({ verbose }: CommandContext, status: WorkerStatus | undefined): boolean =>
  status?.isLab === true && verbose !== true;

export function labSwitchOffText({ leased = 0, claimed, commitments }: WorkerStatus): string {
  const batches = leased + (claimed?.batches ?? 0) + commitments.filter(({ status }) => status === "committed").length;
  if (batches === 0) return SAFE_TO_SWITCH_OFF;
  return `keep this machine on until it has finished ${count(batches, "batch", "batches")} of tasks; if it goes off now, that work is repeated`;
}

const NO_SERVER = { what: "The lab's server does not answer.", todo: "Check that it runs: conun-worker doctor" };
const NOT_SET_UP = {
  what: "This machine's account on the lab's server is not ready.",
  todo: "Repeat conun-worker join. --verbose has the details.",
};

/** By code; undefined for one that does not concern a lab. */
const OBSTACLES: Readonly<Record<string, Partial<Obstacle> | undefined>> = {
  off: { what: "The worker does not run." },
  silent: { what: "The worker has not reported recently." },
  "chain-error": NO_SERVER,
  "chain-silent": NO_SERVER,
  "no-owner": NOT_SET_UP,
  "no-coins": NOT_SET_UP,
  "new-market": { what: "The lab's server was upgraded.", todo: "Wait: this machine follows when its work is final." },
  "no-prices": undefined,
};

export function labObstacles(obstacles: readonly Obstacle[]): Obstacle[] {
  const reworded = obstacles.flatMap((one) =>
    one.code in OBSTACLES && !OBSTACLES[one.code] ? [] : { ...one, ...OBSTACLES[one.code] },
  );
  return [...new Map(reworded.map((one) => [one.what, one])).values()];
}

const IN_HAND = "This machine has as much unconfirmed work as it may. It takes more when that is final.";

const MEANINGS: Readonly<Partial<Record<RefusalReason, string>>> = {
  "stake-at-risk": IN_HAND,
  "allotment-full": IN_HAND,
  "job-on-hold": IN_HAND,
  "no-stake": `${NOT_SET_UP.what} ${NOT_SET_UP.todo}`,
  "no-resolver-stake": `${NOT_SET_UP.what} ${NOT_SET_UP.todo}`,
  "gas-low": `${NOT_SET_UP.what} ${NOT_SET_UP.todo}`,
  "defence-short": `${NOT_SET_UP.what} ${NOT_SET_UP.todo}`,
};

/** Where a refusal is about money, its examples are too. */
export function labRefusal(refusal: RefusalSummary): RefusalSummary {
  const meaning = MEANINGS[refusal.reason];
  return meaning === undefined ? refusal : { ...refusal, reason: "waiting", meaning, examples: [] };
}

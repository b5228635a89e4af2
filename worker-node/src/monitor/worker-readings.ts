import { toNumber } from "@conun/cli-kit/internal";
import { HOLD_REASONS } from "../idle/rules.ts";
import { reasonOf } from "../services/status/told-hold.ts";
import type { WorkerStatus } from "../services/status/worker-status.ts";
import type { Reading, Sample } from "./gauges.ts";

/** What a worker is doing; exactly one holds. Those after `works` are why tasks stand still. */
const STATES = ["starting", "draining", "stopped", "watches", "works", ...HOLD_REASONS] as const;

function stateOf({ run, state, works }: WorkerStatus): (typeof STATES)[number] {
  if (state !== "working") return state;
  if (run?.hold !== undefined) return reasonOf(run.hold);
  return works ? "works" : "watches";
}

/** Results of a worker's own that are on chain and not paid yet. */
function open({ commitments }: WorkerStatus, wanted: string) {
  return commitments.filter(({ status }) => status === wanted);
}

/** The worker and its tasks. */
export const WORKER: readonly Reading<WorkerStatus>[] = [
  {
    ...{ name: "conun_worker_up", type: "gauge", help: "Whether the worker has begun to work and was not stopped" },
    read: ({ state }) => [[{}, state === "working" ? 1 : 0]],
  },
  {
    ...{ name: "conun_worker_state", type: "gauge", labels: ["reason"] },
    help: "1 for the worker's current activity, or the reason its tasks are paused",
    read: (status) => STATES.map((reason) => [{ reason }, reason === stateOf(status) ? 1 : 0]),
  },
  {
    ...{ name: "conun_worker_updated_timestamp_seconds", type: "gauge", help: "When these values were taken" },
    read: ({ updatedAt }) => [[{}, updatedAt / 1000]],
  },
  {
    ...{ name: "conun_worker_tasks", type: "gauge", help: "Tasks in progress", labels: ["state"] },
    read: ({ cores, waitingTasks = 0 }) => [
      [{ state: "running" }, cores.running],
      [{ state: "waiting" }, waitingTasks],
    ],
  },
  {
    ...{ name: "conun_worker_cores", type: "gauge", help: "Tasks that can run at a time" },
    read: ({ cores }) => [[{}, cores.limit]],
  },
  {
    ...{ name: "conun_worker_results", type: "gauge", labels: ["state"] },
    help: "Own results that are committed and await their reveal, or revealed and open to challenge",
    read: (status) => ["committed", "revealed"].map((state) => [{ state }, open(status, state).length]),
  },
  {
    ...{ name: "conun_worker_bonds_at_risk", type: "gauge" },
    help: "CON that can be lost if nobody answers when one of its results is challenged",
    read: (status) => [[{}, toNumber(open(status, "revealed").reduce((sum, { bond }) => sum + BigInt(bond ?? 0), 0n))]],
  },
  {
    ...{ name: "conun_worker_answer_seconds", type: "gauge" },
    help: "Time that the worker has for an answer when a result is challenged, at least",
    read: ({ disputes }) => [[{}, disputes.answerSeconds]],
  },
  {
    ...{ name: "conun_worker_refusals", type: "gauge", labels: ["reason", "of"] },
    help: "Jobs and batches on the market that are not worked on",
    read: ({ refusals }) =>
      refusals.flatMap(({ reason, jobs, batches }): Sample[] => [
        [{ reason, of: "jobs" }, jobs],
        [{ reason, of: "batches" }, batches],
      ]),
  },
];

/** Its money. */
export const MONEY: readonly Reading<WorkerStatus>[] = [
  {
    ...{ name: "conun_pending_amount", type: "gauge" },
    help: "CON that the owner has earned and not withdrawn, with all operators",
    read: ({ account }) => [[{}, toNumber(BigInt(account.credit))]],
  },
  {
    ...{ name: "conun_slashed_total", type: "counter", help: "CON lost to fraud proofs and outvoted results" },
    read: ({ slashed }) => (slashed === undefined ? [] : [[{}, toNumber(BigInt(slashed))]]),
  },
];

/** The chain and its endpoints. */
export const CHAIN: readonly Reading<WorkerStatus>[] = [
  {
    ...{ name: "conun_head_lag_seconds", type: "gauge", help: "Age of the newest block that the worker has read" },
    read: ({ chain }) => [[{}, Math.max(0, Date.now() / 1000 - chain.blockTime)]],
  },
  {
    ...{ name: "conun_rpc_errors_total", type: "counter", labels: ["endpoint"] },
    help: "Times that an endpoint did not answer or lagged",
    read: ({ chain }) => chain.endpoints.map(({ origin, errors }) => [{ endpoint: origin }, errors]),
  },
  {
    ...{ name: "conun_tx_pending", type: "gauge", help: "Pending transactions" },
    read: ({ pendingTransactions }) => [[{}, pendingTransactions]],
  },
  {
    ...{ name: "conun_tx_oldest_pending_seconds", type: "gauge", help: "Age of the oldest pending transaction, or 0" },
    read: ({ pendingSince }) => [[{}, pendingSince === undefined ? 0 : (Date.now() - pendingSince) / 1000]],
  },
];

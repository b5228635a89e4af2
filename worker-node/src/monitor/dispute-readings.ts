import { toNumber } from "@conun/cli-kit/internal";
import type { SideStatus } from "../services/disputes/dispute-status.ts";
import { reasonOf } from "../services/status/told-hold.ts";
import type { WorkerStatus } from "../services/status/worker-status.ts";
import type { Reading, Sample } from "./gauges.ts";

const coins = (wei: string): number => toNumber(BigInt(wei));

/** What is told of both sides of games. */
function bySide(
  name: string,
  type: "gauge" | "counter",
  help: string,
  field: keyof SideStatus,
  in_: (value: string) => number,
): Reading<WorkerStatus> {
  const read = ({ disputes: { challenged, defended } }: WorkerStatus): readonly Sample[] => [
    [{ side: "defender" }, in_(defended[field])],
    [{ side: "challenger" }, in_(challenged[field])],
  ];
  return { name, type, help, labels: ["side"], read };
}

/** Standstill, disputes and looks. Coins are those of the chain. */
export const DISPUTES: readonly Reading<WorkerStatus>[] = [
  {
    ...{ name: "conun_worker_held", type: "gauge", help: "Whether tasks are paused", labels: ["reason"] },
    read: ({ run }) => [[{ reason: run?.hold ? reasonOf(run.hold) : "" }, run?.hold ? 1 : 0]],
  },
  {
    ...{ name: "conun_worker_held_seconds_total", type: "counter", labels: ["reason"] },
    help: "Seconds for which tasks were paused",
    read: ({ run }) => Object.entries(run?.heldSeconds ?? {}).map(([reason, seconds]) => [{ reason }, seconds]),
  },
  bySide("conun_worker_disputes_running", "gauge", "Running disputes", "running", Number),
  bySide("conun_worker_disputes_won_total", "counter", "Disputes won", "won", Number),
  bySide("conun_worker_disputes_lost_total", "counter", "Disputes lost", "lost", Number),
  bySide("conun_worker_disputes_bonds_coins", "gauge", "Native tokens locked in running disputes", "bonds", coins),
  bySide("conun_worker_disputes_won_coins_total", "counter", "Native tokens gained in won disputes", "coinsWon", coins),
  bySide(
    "conun_worker_disputes_lost_coins_total",
    "counter",
    "Native tokens lost in lost disputes",
    "coinsLost",
    coins,
  ),
  bySide("conun_worker_disputes_rewards_con_total", "counter", "CON rewards from fraud proofs", "rewards", coins),
  {
    ...{ name: "conun_worker_disputes_gas_coins_total", type: "counter", help: "Native tokens spent on dispute moves" },
    read: ({ disputes }) => [[{}, coins(disputes.gasSpent)]],
  },
  {
    ...{
      name: "conun_worker_disputes_waiting",
      type: "gauge",
      help: "Wrong results that cannot be challenged for lack of gas",
    },
    read: ({ disputes }) => [[{}, disputes.waiting]],
  },
  {
    ...{
      name: "conun_worker_defence_missing_coins",
      type: "gauge",
      help: "Native tokens missing from the defence reserve",
    },
    read: ({ disputes }) => [[{}, coins(disputes.purse?.missing ?? "0")]],
  },
  {
    ...{ name: "conun_worker_challenge_coins", type: "gauge", help: "Native tokens needed for one challenge" },
    read: ({ disputes }) => [[{}, coins(disputes.purse?.perChallenge ?? "0")]],
  },
  {
    ...{
      name: "conun_worker_refuted_total",
      type: "counter",
      help: "Own results that were overturned, up to the last 50",
    },
    read: ({ refuted }) => [[{}, refuted.length]],
  },
  {
    ...{ name: "conun_worker_watch_queued", type: "gauge", help: "Batches queued for verification" },
    read: ({ watch }) => [[{}, watch.queued]],
  },
  {
    ...{ name: "conun_worker_watch_looks_total", type: "counter", labels: ["verdict"] },
    help: "Results of other workers that were verified",
    read: ({ watch }) => watch.looks.map(({ verdict, looks }) => [{ verdict }, looks]),
  },
  {
    ...{ name: "conun_worker_watch_core_seconds_total", type: "counter", labels: ["verdict"] },
    help: "Core seconds spent on verification",
    read: ({ watch }) => watch.looks.map(({ verdict, coreSeconds }) => [{ verdict }, coreSeconds]),
  },
];

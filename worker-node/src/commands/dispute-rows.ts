import { count, duration, roughAmount, roughCon } from "@conun/cli-kit/internal";
import { LOCAL_CHAIN_ID } from "@conun/sdk";
import type { SideStatus } from "../services/disputes/dispute-status.ts";
import { ranOut } from "../services/status/left-open.ts";
import type { WorkerStatus } from "../services/status/worker-status.ts";
import { refillText } from "../strategy/gas-supply.ts";

type Row = [string, string];

const coins = (wei: string): string => `${roughAmount(BigInt(wei))} native tokens`;

/** Results of this worker that did not stand. */
export function refutedRows(refuted: WorkerStatus["refuted"]): Row[] {
  const last = refuted.at(-1);
  if (last === undefined) return [];
  const sum = refuted.reduce((total, { slashed }) => total + BigInt(slashed), 0n);
  const where = `the last: batch ${last.batch} of ${last.job.slice(0, 12)}.., transaction ${last.tx}`;
  return [["proven wrong", `${refuted.length} results of yours, ${roughCon(sum)} slashed; ${where}`]];
}

/** Batches of this worker whose time ran out. */
export function lateRows(status: Pick<WorkerStatus, "late">): Row[] {
  const text = ranOut(status);
  return text === undefined ? [] : [["late", text]];
}

/** What this machine would have to do if all its results were challenged. */
export function replayRows({ replays }: Pick<WorkerStatus, "replays">): Row[] {
  if (replays === undefined || (replays.results === 0 && !replays.full)) return [];
  const { results, seconds, full } = replays;
  const load = `${count(results, "result")}; disputes over all their tasks would take ${duration(seconds)} of replays at worst`;
  return [["to defend", `${load}${full ? ", so it takes no more for now: see conun-worker why" : ""}`]];
}

/** Games, what they brought, and what they need. */
export function disputeRows({ disputes, watch }: WorkerStatus): Row[] {
  const { defended, challenged, running, purse, waiting, profit, gasSpent } = disputes;
  const rows: Row[] = running.map(({ side, job, batch, position, state, round, rest }) => [
    "dispute",
    `${side === "defender" ? "over your result" : "over another worker's result"}: batch ${batch} of ${job.slice(0, 12)}.., ` +
      `position ${position}, ${state}, round ${round}${rest === undefined || rest === "wait" ? "" : `, ${rest}`}`,
  ]);
  if (played(defended)) rows.push(["defended", sideText(defended)]);
  if (played(challenged) || waiting > 0) {
    const rewards = BigInt(challenged.rewards);
    const more = rewards === 0n ? "" : `, rewards of ${roughCon(rewards)} when their quarantine is over`;
    const held = waiting === 0 ? "" : `, ${waiting} wrong results cannot be challenged for lack of gas`;
    rows.push(["challenged", `${sideText(challenged)}${more}${held}`]);
  }
  const challenges = watch.enabled || played(challenged) || waiting > 0;
  if (rows.length > 0 || challenges) rows.push(["profit", `${coins(profit)}, after ${coins(gasSpent)} of gas`]);
  if (purse !== undefined) {
    const { defence, missing, challenges: reach, perChallenge } = purse;
    const lack = missing === "0" ? "" : `, ${coins(missing)} of it missing: send some to the operator`;
    rows.push(["gas reserve", `${coins(defence)} for defending${lack}`]);
    if (challenges) rows.push(["capital", `${coins(perChallenge)} for a challenge; enough for ${reach} more`]);
  }
  return rows;
}

/** What to say to a watcher whose coins reach for no challenge; undefined if they reach. */
export function poorWatcher({ operator, account, chain, disputes: { purse } }: WorkerStatus): string | undefined {
  if (purse === undefined || purse.challenges !== "0") return undefined;
  const kept = purse.defence === "0" ? "" : `, besides ${coins(purse.defence)} reserved for defending (defend.games)`;
  const fund =
    chain.chainId === LOCAL_CHAIN_ID ? `, or on the local network run \`conun wallet fund ${operator}\`` : "";
  const todo = account.paysInCon ? refillText(operator) : `Send it native tokens for gas${fund}.`;
  return (
    `Wrong results cannot be challenged yet: ${operator} holds ${coins(account.gas)}, and a challenge takes ` +
    `${coins(purse.perChallenge)}${kept}. ${todo}`
  );
}

export function watchRows({ watch }: WorkerStatus): Row[] {
  if (!watch.enabled && watch.looks.length === 0) return [];
  const looks = watch.looks.map(({ verdict, looks: number }) => `${number} ${verdict}`).join(", ");
  const seconds = watch.looks.reduce((sum, { coreSeconds }) => sum + coreSeconds, 0);
  const now = `${watch.looking} now, ${watch.queued} queued, ${watch.passed} skipped`;
  return [
    ["watched", `${looks === "" ? "nothing yet" : looks}; ${now}`],
    ["verification time", `${seconds.toFixed(1)} s of a core`],
  ];
}

function played({ running, won, lost, cancelled }: SideStatus): boolean {
  return [running, won, lost, cancelled].some((number) => number !== "0");
}

function sideText({ running, won, lost, bonds, coinsWon, coinsLost }: SideStatus): string {
  return `${won} disputes won (${coins(coinsWon)}), ${lost} lost (${coins(coinsLost)}), ${running} running with ${coins(bonds)}`;
}

import { duration } from "@conun/cli-kit/internal";
import { LACKS_LOGS } from "../../chain/endpoint-log.ts";
import { workerErrors } from "../../errors.ts";
import { refillText } from "../../strategy/gas-supply.ts";
import { MOVE_STAKE, OUTDATED_MARKET } from "../upgrade-watch.ts";
import { unopenedText } from "./left-open.ts";
import { reasonOf } from "./told-hold.ts";
import type { WorkerStatus } from "./worker-status.ts";

/** Something that keeps all work or all pay away. */
export interface Obstacle {
  /** For programs, and for translations. */
  readonly code: string;
  readonly what: string;
  readonly todo: string;
}

/** Seconds without a new block after which something is wrong. */
const SILENT = 120;

/** Whether tasks run, and if not, why and until when. */
export function runText({ mode, hold }: NonNullable<WorkerStatus["run"]>): string {
  if (hold === undefined) return mode === "auto" ? "run, as nobody uses this machine" : "run";
  const left =
    hold.until === undefined ? "" : `; they resume in ${duration((hold.until - Date.now()) / 1000)} at the earliest`;
  return `paused for ${duration(hold.seconds)}: ${hold.text}${left}`;
}

/** What is in the way of a worker that runs. @param minGas Wei below which nothing is claimed. */
export function obstaclesIn(status: WorkerStatus, minGas: bigint): Obstacle[] {
  const { account, chain, fleet, operator, owner, run, state, works } = status;
  const found: Obstacle[] = [];
  if (run?.hold !== undefined) {
    found.push({ code: reasonOf(run.hold), what: `Tasks ${runText(run)}.`, todo: run.hold.todo });
  }
  if (fleet?.problem !== undefined) {
    found.push({ code: "fleet-file", what: fleet.problem, todo: "Correct the file; it is read again at once." });
  }
  if (chain.error !== undefined)
    found.push({ code: "chain-error", what: `The chain cannot be read: ${chain.error}`, todo: "conun-worker doctor" });
  for (const { origin, lacksLogs } of chain.endpoints) {
    if (lacksLogs !== undefined)
      found.push({ code: "endpoint-logs", what: `${origin} leaves out logs: it ${lacksLogs}.`, todo: LACKS_LOGS });
  }
  const silent = (Date.now() - chain.seenAt) / 1000;
  if (silent > SILENT)
    found.push({
      code: "chain-silent",
      what: `No new block was seen for ${duration(silent)}.`,
      todo: "Check the endpoints with conun-worker doctor.",
    });
  const refill = account.paysInCon ? refillText(operator) : undefined;
  if (!status.stakesOnDemand)
    found.push(...accountObstacles({ owner, works, gas: BigInt(account.gas), refill }, minGas));
  if (status.newMarket !== undefined) {
    const what = `The network has a new market, ${status.newMarket}, and new jobs go there.`;
    const waits = "The worker switches when its results in the old market are final.";
    found.push({ code: "new-market", what, todo: account.allottedUnits === "0" ? waits : MOVE_STAKE });
  } else if (status.isMarketOutdated && works) {
    found.push({ code: "outdated-market", ...OUTDATED_MARKET });
  }
  const unopened = unopenedText(status);
  if (unopened !== undefined) {
    found.push({ code: "unopened", what: `${unopened}.`, todo: workerErrors.OPENING_MISSING.hint });
  }
  if (state === "draining")
    found.push({ code: "stopping", what: "The worker is stopping.", todo: "Start it again when it has stopped." });
  return found;
}

interface Standing {
  readonly owner: string | undefined;
  readonly works: boolean;
  readonly gas: bigint;
  /** What to do about too little gas, where CON pays for it. */
  readonly refill?: string | undefined;
}

export function accountObstacles({ owner, works, gas, refill }: Standing, minGas: bigint): Obstacle[] {
  const found: Obstacle[] = [];
  if (owner === undefined && works) {
    const todo =
      "conun-worker init --owner ADDRESS, then the owner runs what it prints. Only conun-worker watch needs none.";
    found.push({ code: "no-owner", what: "No owner has authorised this operator.", todo });
  }
  if (gas < minGas) {
    const todo = refill ?? "Send it native tokens for gas: open results need them too.";
    found.push({ code: "no-coins", what: "The operator cannot pay for transactions.", todo });
  }
  return found;
}

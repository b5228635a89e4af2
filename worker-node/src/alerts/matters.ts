import { count, roughAmount } from "@conun/cli-kit/internal";
import { outText, outTodo } from "../fleet/out.ts";
import { stillOwedText } from "../fleet/public/pay/report.ts";
import { leftOpen, ranOut } from "../services/status/left-open.ts";
import { obstaclesIn } from "../services/status/obstacles.ts";
import type { WorkerStatus } from "../services/status/worker-status.ts";
import { DAMAGED } from "../store/damage.ts";
import { lowGas, refillText } from "../strategy/gas-supply.ts";
import { wrongText } from "../strategy/wrong-result.ts";
import type { Matter } from "./book.ts";

const MINUTE_MS = 60_000;

/** The chain is away; also while a worker starts that has no state yet. */
export function noChain(why: string, status?: WorkerStatus): Matter {
  // The time to answer runs from when it last saw the chain.
  const blind = status && { ...status, updatedAt: status.chain.seenAt };
  const text = [why, ...(blind === undefined ? [] : leftOpen(blind, undefined, "have it reach the chain"))].join(" ");
  return { key: "chain", text, over: "The chain is reachable again.", patienceMs: 5 * MINUTE_MS };
}

/** What needs the owner of a worker that runs. @param minGas Wei below which nothing is claimed. */
export function mattersOf(status: WorkerStatus, minGas: bigint): readonly Matter[] {
  const found: Matter[] = [];
  for (const { code, what, todo } of obstaclesIn(status, minGas)) {
    if (code === "no-coins") {
      found.push({ key: "gas", text: `${what} ${todo}`, over: "The operator can pay for gas again.", patienceMs: 0 });
    } else if (code === "new-market" || code === "outdated-market") {
      found.push({ key: "market", text: `${what} ${todo}`, over: "The worker serves the new market.", patienceMs: 0 });
    } else if (code === "wrong") {
      found.push({ key: "fault", text: `${what} ${todo}`, over: "This machine is computing again.", patienceMs: 0 });
    } else if (code === "unopened") {
      found.push({
        key: "unopened",
        text: `${what} ${todo}`,
        over: "All commitments can be revealed again.",
        patienceMs: 0,
      });
    } else if (code === "endpoint-logs" && !found.some(({ key }) => key === "logs")) {
      found.push({
        key: "logs",
        text: `${what} ${todo}`,
        over: "The endpoints return all logs again.",
        patienceMs: 5 * MINUTE_MS,
      });
    } else if (code.startsWith("chain-") && !found.some(({ key }) => key === "chain")) {
      found.push(noChain(what, status));
    }
  }
  if (status.damagedJournal !== undefined) {
    const text = `At its start ${DAMAGED.what}: ${status.damagedJournal}. ${DAMAGED.todo}`;
    found.push({ key: `journal:${status.damagedJournal}`, text, over: undefined, patienceMs: 0 });
  }
  if (status.public?.problem !== undefined) {
    const { what, todo } = status.public.problem;
    found.push({ key: "payouts", text: `${what} ${todo}`, over: "Public nodes can be paid again.", patienceMs: 0 });
  }
  const gas = BigInt(status.account.gas);
  if (status.account.paysInCon && !status.stakesOnDemand && gas < lowGas(minGas)) {
    const text = `The operator's gas runs low: ${roughAmount(gas)} CON are left. ${refillText(status.operator)}`;
    found.push({ key: "gas-low", text, over: "The operator has enough for gas again.", patienceMs: 0 });
  }
  const late = status.commitments.filter(({ at, status: stage }) => stage === "committed" && at === undefined).length;
  if (late > 0) {
    const text = `${count(late, "result")} should have been revealed by now, and the bonds are at risk: check the log.`;
    found.push({ key: "reveal", text, over: "No result is late any more.", patienceMs: 3 * MINUTE_MS });
  }
  for (const { job, batch, slot, slashed, tx } of status.refuted) {
    const text = `A result was overturned (batch ${batch} of ${job.slice(0, 12)}..): ${roughAmount(BigInt(slashed))} CON are lost.`;
    found.push({ key: `refuted:${tx}/${batch}/${slot}`, text, over: undefined, patienceMs: 0 });
  }
  for (const seat of status.fleet?.out ?? []) {
    const text = `${outText(seat)} ${outTodo(seat)}`;
    found.push({ key: `out:${seat.seat}/${seat.at}`, text, over: `${seat.name} was readmitted.`, patienceMs: 0 });
  }
  for (const wrong of status.wrong ?? []) {
    found.push({ key: `wrong:${wrong.job}/${wrong.batch}`, text: wrongText(wrong), over: undefined, patienceMs: 0 });
  }
  // Of many batches one after the other it tells once.
  const lost = ranOut(status);
  const key = `late:${status.late?.at(-1)?.tx}`;
  if (lost !== undefined) found.push({ key, text: `${lost}.`, over: undefined, patienceMs: MINUTE_MS });
  return found;
}

/** A worker that stops needs its owner where something can be lost, or others compute for it. */
export function stopMatter(status: WorkerStatus, why: string | undefined): Matter | undefined {
  const open = leftOpen(status).concat(stillOwedText(status.public) ?? []);
  if (open.length === 0 && status.fleet === undefined && why === undefined) return undefined;
  const what = `The ${status.fleet === undefined ? "worker" : "fleet coordinator"} stopped${why === undefined ? "" : `: ${why}`}`;
  const text = [what, ...open].map((sentence) => sentence.replace(/\.?$/, ".")).join(" ");
  return { key: "stopped", text, over: "It runs again.", patienceMs: 0 };
}

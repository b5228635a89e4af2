/** What `status`, `why`, `finish` and `doctor` say on a lab's machine, where the invitation provides gas and stake. */
import { count } from "@conun/cli-kit/internal";
import { type CheckResult, fail, ok } from "../doctor/check.ts";
import { serverTroubleIn } from "../lab-server.ts";
import type { Obstacle } from "../services/status/obstacles.ts";
import { SAFE_TO_SWITCH_OFF } from "../services/status/switch-off.ts";
import type { WorkerStatus } from "../services/status/worker-status.ts";
import type { RefusalSummary } from "../services/work/refusal-book.ts";
import type { RefusalReason } from "../strategy/refusal.ts";
import type { CommandContext } from "./context.ts";

/** A worker that is off is known by the state that it wrote last. */
export const speaksOfLab = ({ verbose }: CommandContext, status: WorkerStatus | undefined): boolean =>
  status?.isLab === true && verbose !== true;

export function labSwitchOffText({ claimed, commitments, scheduledTasks }: WorkerStatus): string {
  const batches = (claimed?.batches ?? 0) + commitments.filter(({ status }) => status === "committed").length;
  const work = [
    ...(scheduledTasks === undefined ? [] : [count(scheduledTasks, "task")]),
    ...(batches === 0 ? [] : [`${count(batches, "batch", "batches")} of tasks`]),
  ];
  if (work.length === 0) return SAFE_TO_SWITCH_OFF;
  return `keep this machine on until it has finished ${work.join(" and ")}; if it goes off now, that work is repeated`;
}

/** For a worker that has results to stand by, even if it has no batch in hand. */
export function labFinishingText(status: WorkerStatus): string {
  const text = labSwitchOffText(status);
  return text === SAFE_TO_SWITCH_OFF ? "keep this machine on until its results are final" : text;
}

const NOT_SET_UP = {
  what: "This machine's account on the lab's server is not ready.",
  todo: "Repeat conun-worker join. --verbose has the details.",
};

/** By code; undefined for one that does not concern a lab. */
const OBSTACLES: Readonly<Record<string, Partial<Obstacle> | undefined>> = {
  off: { what: "The worker does not run." },
  silent: { what: "The worker has not reported recently." },
  "chain-silent": {
    what: "The worker has had no news from the lab's server for minutes.",
    todo: "conun-worker doctor",
  },
  "no-owner": NOT_SET_UP,
  "no-coins": NOT_SET_UP,
  "new-market": { what: "The lab's server was upgraded.", todo: "Wait: this machine follows when its work is final." },
  "no-prices": undefined,
};

function serverObstacle(obstacle: Obstacle): Obstacle {
  const trouble = serverTroubleIn(obstacle.what);
  if (trouble !== undefined) return { ...obstacle, what: `The lab's server ${trouble.state}.`, todo: trouble.todo };
  return { ...obstacle, what: obstacle.what.replace("The chain cannot be read", "The lab's server cannot be used") };
}

export function labObstacles(obstacles: readonly Obstacle[]): Obstacle[] {
  const reworded = obstacles.flatMap((one) => {
    if (one.code === "chain-error") return serverObstacle(one);
    return one.code in OBSTACLES && !OBSTACLES[one.code] ? [] : { ...one, ...OBSTACLES[one.code] };
  });
  return [...new Map(reworded.map((one) => [one.what, one])).values()];
}

/** The checks of what the invitation provides. */
const OF_ACCOUNT = ["contracts", "logs", "requests", "gas", "stake", "prices", "payouts", "disputes"];

function labCheck(result: CheckResult): CheckResult {
  const { name, level, detail } = result;
  if (name === "clock") return { ...result, detail: detail.replace("the chain", "the server") };
  if (name === "worker") return { ...result, detail: detail.replace(/; .*/s, "; it has unfinished work") };
  if (name !== "rpc") return result;
  const plain = detail
    .replace(/: chain \d+, block \d+,/, " answers in")
    .replace(/^No RPC address answered \w+/, detail.includes("temporarily unavailable") ? "not ready" : "no answer");
  const todo = level === "ok" ? undefined : "Check that the lab's server runs, and that this machine can reach it.";
  return { name: "server", level, detail: plain, todo };
}

/** Sums the checks of the account up in one line. They all fail while the server is unreachable, and are then left out. */
export function labChecks(results: readonly CheckResult[]): CheckResult[] {
  const ofAccount = results.filter(({ name }) => OF_ACCOUNT.includes(name));
  const shown = results.filter((result) => !ofAccount.includes(result)).map(labCheck);
  if (ofAccount.length === 0 || shown.some(({ name, level }) => name === "server" && level === "fail")) return shown;
  const isReady = ofAccount.every(({ level }) => level !== "fail");
  return [...shown, isReady ? ok("account", "ready") : fail("account", NOT_SET_UP.what, NOT_SET_UP.todo)];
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

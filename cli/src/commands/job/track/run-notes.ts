/** What a waiting command says about fraud and trouble. */

import { coinName, roughAmount } from "@conun/cli-kit/internal";
import { type Client, describeError, formatCon } from "@conun/sdk";
import { type ChallengeCost, mayHaveSegments, type RunEvent, type WrongResult } from "@conun/sdk/internal";
import type { Context } from "../../../globals.ts";
import { isAsTrusted } from "../../../lab/summary.ts";
import { type Words, wordsFor } from "../../../lab/words.ts";
import { COMMAND } from "../../../name.ts";
import { count } from "../../../output/output.ts";
import { tellChallenge } from "../../dispute/challenge.ts";
import { tellClaims } from "../../dispute/claims.ts";

/** Wrong tasks that a warning names. */
const NAMED = 10;
const TROUBLES = {
  checking: "results cannot be checked on this machine",
  buying: "checks that this machine cannot keep up with could not be bought from workers",
  challenging: "a challenge failed, and is retried until its window ends",
  closing: "all results have arrived, but keep this command running to release the rest of the budget",
} as const;

const ownersOf = (results: readonly WrongResult[]): string[] => [...new Set(results.map(({ owner }) => owner))];

/** Empty in a lab. @param lead What joins it to its sentence. */
function costText(lead: string, { deployment }: Client, { bonds, gas }: ChallengeCost, words: Words): string {
  if (words.isLab) return "";
  return `${lead}each challenge needs a refundable bond of ${formatCon(bonds)} ${coinName(deployment)} and at most ${roughAmount(gas, "up")} for gas`;
}

/** Prints a run's warnings. A dishonest worker can have hundreds of batches, so only `--verbose` repeats them per batch. */
export function runNotes(context: Context, client: Client): (event: RunEvent) => void {
  const { out, verbose } = context;
  const words = wordsFor(context);
  const told = new Set<string>();
  const once = (line: string, keys: readonly string[] = [line]): void => {
    const known = told.size;
    for (const key of keys) told.add(key);
    if (verbose || told.size > known) out.note(line);
  };
  return (event) => {
    switch (event.type) {
      case "wrong":
      case "challenging":
      case "unchallenged": {
        const keys = event.results.map(
          ({ jobId, owner, isMisbilled }) => `${event.type} ${jobId} ${owner} ${isMisbilled}`,
        );
        return once(fraudText(client, event, words), keys);
      }
      case "challenged": {
        const { results, refuted } = event;
        if (refuted < results.length) once(`warning: a wrong result of ${workersText(results)} could not be refuted`);
        const reward = words.isLab
          ? ""
          : ` When the reward is due, claim it with: ${COMMAND} dispute reward ${results[0]?.jobId}`;
        if (refuted > 0) once(`Refuted ${workersText(results)}.${reward}`);
        return;
      }
      case "dispute": {
        const { progress } = event;
        const isMove = progress.stage === "playing" && ["game", "over"].includes(progress.event.type);
        if (isMove && !verbose) return;
        // Many disputes wait for the same reason, such as an account without funds.
        const rest = progress.stage === "playing" && progress.event.type === "rest" ? progress.event.rest : undefined;
        return tellChallenge({ ...context, out: { ...out, note: (line) => once(line, [rest ?? line]) } }, progress);
      }
      case "waiting":
        return once(`warning: ${event.reason}`);
      case "checking":
        return out.note(event.posted.message, event.posted.purpose === "check" ? "status" : undefined);
      case "verdict":
        // A lab's summary says so.
        if (words.isLab && isAsTrusted(event.verdict)) return;
        return event.verdict.outcome === "passed" || (event.verdict.isTrusted && event.verdict.outcome === "unchecked")
          ? out.note(event.verdict.message, "status")
          : out.note(`warning: ${event.verdict.message}`);
      case "replaced":
        return out.note(`warning: the result of batch ${event.batch} was replaced by another worker's`);
      case "reopened":
        return out.note(
          `Refuted batches are waiting for another worker${words.isLab ? "" : ", whose results decide who earns the reward"}; if you exit now, run \`${COMMAND} job get ${event.job.id}\` later to finish the job.`,
        );
      case "reward":
        if (words.isLab) return;
        return tellClaims({ ...context, out: { ...out, note: (line) => once(line, ["reward"]) } }).onClaim?.(
          event.reward,
        );
      case "trouble":
        return once(`warning: ${TROUBLES[event.doing]}: ${describeError(event.error).message}`);
    }
  };
}

function workersText(results: readonly WrongResult[]): string {
  const owners = ownersOf(results);
  return `${owners.length === 1 ? "worker" : "workers"} ${owners.join(", ")}`;
}

function fraudText(
  client: Client,
  event: Extract<RunEvent, { type: "wrong" | "challenging" | "unchallenged" }>,
  words: Words,
): string {
  const { results } = event;
  const [who, jobId] = [workersText(results), results[0]?.jobId];
  if (event.type === "challenging") {
    return `Challenging the wrong batches of ${who}${costText("; ", client, event.cost, words)}. Keep this command running until the disputes end.`;
  }
  if (event.type === "unchallenged") {
    const { reason, cost, error } = event;
    const limit =
      cost &&
      `The limit for challenges does not allow it, and --max-coins sets that limit${costText("; ", client, cost, words)}.`;
    const why = reason === "unsigned" ? "This command signs nothing." : (limit ?? describeError(error).message);
    return `warning: wrong batches of ${who} will be ${words.paid} unless challenged. ${why}`;
  }
  const tasks = [...new Set(results.flatMap((one) => one.tasks))].sort((a, b) => a - b);
  const named = `${tasks.slice(0, NAMED).join(", ")}${tasks.length > NAMED ? ", ..." : ""}`;
  const which = tasks.length === 0 ? "" : ` for ${count(tasks.length, "task")} (${named})`;
  const remedy = mayHaveSegments(event.job.spec)
    ? "Their unconfirmed segments are recomputed locally, and a task goes on from its last right checkpoint once the wrong one is refuted or outvoted."
    : results.every(({ node }) => node !== undefined)
      ? "One node of their public fleet computed them. All its tasks are recomputed locally, and more of the fleet's others are checked."
      : "All their tasks are recomputed locally, and you get those results.";
  const where = jobId === event.job.id ? "" : ` in job ${jobId}`;
  const fault = results.every(({ isMisbilled }) => isMisbilled)
    ? "billed a number of steps that does not match their results"
    : `returned wrong results${which}`;
  return `warning: ${who} ${fault}${where}. ${remedy}`;
}

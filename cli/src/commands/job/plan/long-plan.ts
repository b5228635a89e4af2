import { coinName, duration, roughAmount } from "@conun/cli-kit/internal";
import { type Estimate, expectedWindow, isPrivate } from "@conun/sdk";
import { isConfirmable, max } from "@conun/sdk/internal";
import type { Conun } from "@conun/sdk/node";
import { PRICED_STEPS, ratesOf } from "@conun/sdk/protocol";
import type { Context } from "../../../globals.ts";
import { dataText } from "../../../lab/plan.ts";
import { wordsFor } from "../../../lab/words.ts";
import { COMMAND } from "../../../name.ts";
import { aboutCon, describeRates, withWorth } from "../../../output/money.ts";
import { mibText, pairs, type Row } from "../../../output/output.ts";
import type { JobOptions } from "../options.ts";
import { type Checking, describeGuarantee, readerOf } from "./plan-lines.ts";

const HOUR = 3_600;

/** The plan of a job whose tasks run with checkpoints; undefined for other jobs. @param budget Wei for all its segments. */
export async function longPlan(
  context: Context,
  conun: Conun,
  { spec, measured, expected }: Pick<Estimate, "spec" | "measured" | "expected">,
  budget: bigint,
  { sampleSegments, relay: mayRelay, check }: Pick<JobOptions, "sampleSegments" | "relay"> & Checking,
): Promise<string | undefined> {
  if (measured?.segments === undefined) return undefined;
  const { steps, seconds, checkpointBytes } = measured.segments;
  const { client } = conun;
  const [rates, reader] = [ratesOf(client.chainId, client.money), readerOf(context)];
  const tasks = spec.taskCount;
  // `expected` is for the steps that were measured, with fees and audits.
  const payFor = (some: bigint): bigint => spec.taskFee + (some * spec.maxStepPrice) / PRICED_STEPS;
  const perSegment = (expected * payFor(steps)) / max(1n, tasks * payFor(measured.meanSteps));
  const isRelayed = mayRelay !== false && (await conun.hasRelay(context).catch(() => false));
  const confirms = sampleSegments !== true && isConfirmable(spec);
  const perHour = BigInt(Math.ceil(((confirms ? 2 : 1) * Number(perSegment) * HOUR) / seconds));
  // What the first and the last segments reserve and do not spend is refunded, and buys no time.
  const usable = budget - 2n * tasks * perSegment;
  const bought =
    perHour === 0n
      ? ""
      : `, which buys about ${duration((HOUR * Number(usable)) / Number(perHour))}${tasks > 1n ? " of all tasks together" : ""}`;
  const window = expectedWindow({ spec, measured: { ...measured, meanSteps: steps } });
  const relay = isRelayed
    ? "the storage service continues the tasks while this machine is off, and could forge results together with workers"
    : `none: the tasks pause when this command ends, and \`${COMMAND} job get JOB\` resumes them`;
  const head: Row[] = [
    [
      "tasks",
      `${tasks.toLocaleString("en")}; a task takes more than ${duration(Math.max(1, Math.floor(measured.seconds)))}`,
    ],
    ["checkpoints", `every ${duration(Math.max(1, seconds))}; the first has ${mibText(checkpointBytes)}`],
  ];
  const words = wordsFor(context);
  if (words.isLab) {
    const second =
      "a second machine confirms each segment, which doubles the time used; --sample-segments turns this off";
    return pairs([
      ...head,
      ["quota", `up to ${words.estimate(budget)}; only the time used counts`],
      ["checks", confirms ? second : "segments are not confirmed by a second machine"],
      ["relay", isRelayed ? "the lab's server continues the tasks while this machine is off" : relay],
      ["data", dataText(isPrivate(spec))],
    ]);
  }
  const later = mayRelay === false ? "" : "; without --no-relay, also a relay that the storage service offers later";
  const holder = isRelayed
    ? "the storage service, which gets the key to the budget and the gas, and could take them; --no-relay keeps them with you"
    : `you, in an account that is derived from your wallet${later}`;
  const gas = await conun.longRunGas(spec, budget, context);
  return pairs([
    ...head,
    ["cost", `not known yet: ${withWorth(perHour, rates, reader)} per hour of a task; ${describeRates(rates, reader)}`],
    ["budget", `at most ${aboutCon(budget)}${bought}; the unspent part is refunded`],
    [
      "gas",
      `up to ${roughAmount(gas, "up")} ${coinName(client.deployment)} in addition to the budget; the unspent part is refunded`,
    ],
    ["held by", holder],
    [
      "segments",
      confirms
        ? "a second owner confirms each one, which is half of the cost above; --sample-segments turns this off"
        : "not confirmed by a second owner; while this machine is off, only audits check them",
    ],
    ["relay", relay],
    ["results", `${describeGuarantee(spec, { check })}; final up to ${duration(window)} after they arrive`],
  ]);
}

import { batchCount, type Estimate } from "@conun/sdk";
import { type PoolNames } from "@conun/sdk/internal/pools";
import { decodeExtension, type Rates } from "@conun/sdk/protocol";
import { WASM_PAGE_BYTES } from "@conun/vm";
import { aboutCon, describeRates, type Reader, withWorth } from "../../../output/money.ts";
import { count, mibText, pairs } from "../../../output/output.ts";
import { verificationText } from "../results/guarantee.ts";
import { type Checking, startUpText, taskTimeText } from "./plan-lines.ts";

type Plan = Pick<Estimate, "spec" | "measured" | "expected" | "unknown" | "readers"> &
  Partial<Pick<Estimate, "guarantee">> &
  Checking;

/** The plan of a job that rests on trust in a pool; undefined for other jobs. @param budget Wei. */
export function poolPlan(
  plan: Plan,
  names: PoolNames,
  budget: bigint,
  rates: Rates,
  reader: Reader,
): string | undefined {
  const { spec, measured, expected, guarantee, unknown, readers = [] } = plan;
  if (guarantee?.kind !== "pool") return undefined;
  const batches = count(Number(batchCount(spec)), "batch", "batches");
  // Without a measurement, a trial may still change the batches.
  const sizes =
    measured === undefined
      ? ""
      : ` in ${batches}, ${measured.cut ? "at least" : "about"} ${taskTimeText(measured)} each${startUpText(measured)}`;
  const memory = mibText(Number(spec.limits.pages) * WASM_PAGE_BYTES);
  const owners = [...new Set(readers.map(({ owner }) => names.member(owner)))];
  return pairs([
    ["tasks", `${spec.taskCount.toLocaleString("en")}${sizes}, for pool ${names.pool(decodeExtension(spec).pool)}`],
    ["limits", `${memory} of memory and ${mibText(Number(spec.limits.outputBytes))} of output per task`],
    [
      "cost",
      `${measured === undefined ? "up to" : "about"} ${withWorth(expected, rates, reader)}; ${describeRates(rates, reader)}`,
    ],
    ["", unknown],
    ["budget", `at most ${aboutCon(budget)}; the unspent part is refunded`],
    ["guarantee", verificationText(guarantee, plan.check)],
    ["data", guarantee.privacy],
    ["encrypted to", owners.length === 0 ? undefined : `you and the workers of ${owners.join(", ")}`],
  ]);
}

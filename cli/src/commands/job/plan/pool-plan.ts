import { batchCount, type Estimate, type LoadedProgram } from "@conun/sdk";
import type { Rates } from "@conun/sdk/internal";
import { CHECKED_SHARE, threadHoursText } from "@conun/sdk/internal";
import { describeTimeLimit } from "@conun/sdk/internal/node";
import { trustedPoolIn } from "@conun/sdk/internal/pools";
import type { Names } from "@conun/sdk/internal/status";
import { taskLimitsOf } from "@conun/sdk/private";
import { decodeExtension } from "@conun/sdk/protocol";
import { WASM_PAGE_BYTES } from "@conun/vm/internal";
import { aboutCon, describeRates, type Reader, withWorth } from "../../../output/money.ts";
import { count, mibText, pairs, type Row } from "../../../output/output.ts";
import { verificationText } from "../results/guarantee.ts";
import { type Checking, startUpText, taskTimeText } from "./plan-lines.ts";

export type PoolPlan = Pick<Estimate, "spec" | "measured" | "expected" | "unknown" | "readers" | "storesFiles"> &
  Partial<Pick<Estimate, "guarantee">> &
  Checking &
  ProgramKind;

export type ProgramKind = Pick<LoadedProgram["traits"], "isDeterministic"> & {
  readonly stepsPerSecond?: number | undefined;
};

/** A program's text need not show that it depends on these. */
export const MAY_DIFFER: readonly Row[] = [
  ["may differ", "from this machine: the last digits of floating-point results, and the order of unsorted file lists"],
  ["", "By default, tasks run on their own Linux system, in the folder /out, with UTC and the C locale."],
];

/** The spot checks that a lab's job can get. */
export function checksText({ spec, check, isDeterministic }: PoolPlan, { directory }: Names): string {
  if (check === 0) return "results are not checked";
  const isTrusted = check === undefined && trustedPoolIn(directory, spec) !== undefined;
  const leastTasks = 1 / CHECKED_SHARE;
  if (isTrusted && spec.taskCount < leastTasks) return `a job of fewer than ${leastTasks} tasks gets no spot checks`;
  // This machine checks WebAssembly itself, but a container's check needs another owner's machine.
  const owners = new Set(directory?.machines.map(({ owner }) => owner));
  if (!isDeterministic && decodeExtension(spec).pool === directory?.pool?.id && owners.size < 2)
    return "results are not checked until the lab has a second machine";
  return isTrusted
    ? `up to one result in ${leastTasks} is spot-checked while the job runs`
    : "results are spot-checked";
}

/** @param outputBytes Undefined if large outputs are stored as files. */
export function spaceText(memoryBytes: number, outputBytes: number | undefined): string {
  const output = outputBytes === undefined ? "output up to the disk limit" : `${mibText(outputBytes)} of output`;
  return `${mibText(memoryBytes)} of memory and ${output}`;
}

export function limitsText({ spec, storesFiles }: PoolPlan): string {
  const outputBytes = storesFiles ? undefined : Number(taskLimitsOf(spec).outputBytes);
  return spaceText(Number(spec.limits.pages) * WASM_PAGE_BYTES, outputBytes);
}

/** The members that can read a private job; undefined for other jobs. */
export function readersText({ readers = [] }: Pick<PoolPlan, "readers">, names: Names): string | undefined {
  const owners = [...new Set(readers.map(({ owner }) => names.member(owner)))];
  return owners.length === 0 ? undefined : owners.join(", ");
}

/** The plan of a job that rests on trust in a pool; undefined for other jobs. @param budget Wei. */
export function poolPlan(
  plan: PoolPlan,
  names: Names,
  budget: bigint,
  rates: Rates,
  reader: Reader,
): string | undefined {
  const { spec, measured, expected, guarantee, unknown, stepsPerSecond } = plan;
  if (guarantee?.kind !== "pool") return undefined;
  const batches = count(Number(batchCount(spec)), "batch", "batches");
  const sizes =
    measured === undefined
      ? ""
      : ` in ${batches}, ${measured.cut ? "at least" : "about"} ${taskTimeText(measured)} each${startUpText(measured)}`;
  const readers = readersText(plan, names);
  const { pool } = decodeExtension(spec);
  const isLab = names.directory?.closed === true && names.directory.pool?.id === pool;
  const bound = measured === undefined ? "up to" : "about";
  const terms: Row[] = isLab
    ? [
        ["usage", `${bound} ${threadHoursText(expected)}; only the time used counts against your quota`],
        ["", unknown && stepsPerSecond ? describeTimeLimit(spec, stepsPerSecond) : undefined],
        ["reserved", `${threadHoursText(budget)} (${aboutCon(budget)}), until the job ends`],
        ["guarantee", `The lab's machines are trusted, and ${checksText(plan, names)}.`],
        [
          "data",
          guarantee.isPrivate ? guarantee.privacy : "Other invited users can read it, unless the job is private.",
        ],
      ]
    : [
        ["cost", `${bound} ${withWorth(expected, rates, reader)}; ${describeRates(rates, reader)}`],
        ["", unknown],
        ["budget", `at most ${aboutCon(budget)}; the unspent part is refunded`],
        ["guarantee", verificationText(guarantee, plan.check)],
        ["data", guarantee.privacy],
      ];
  return pairs([
    ["tasks", `${spec.taskCount.toLocaleString("en")}${sizes}, for pool ${names.pool(pool)}`],
    ["limits", `${limitsText(plan)} per task`],
    ...(plan.isDeterministic ? [] : MAY_DIFFER),
    ...terms,
    ["encrypted to", readers && `you and the workers of ${readers}`],
  ]);
}

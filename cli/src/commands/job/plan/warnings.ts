import { duration } from "@conun/cli-kit/internal";
import type { Client, ConunError, JobSpec } from "@conun/sdk";
import type { Measurement } from "@conun/sdk/internal";
import { missingIn } from "@conun/sdk/scripts";
import { DIFFERENCES, differenceKind, differenceText } from "@conun/vm/internal";
import type { RefusalReason } from "@conun/worker-node/internal";
import { defaultTaskSeconds, refusedByDefault } from "@conun/worker-node/internal/cli";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { MARKET_WORDS } from "../../../lab/words.ts";
import { quoted, quotedEnd, wordsOf } from "../../../output/words.ts";
import { adviceOn } from "../../program/advice.ts";
import { outcome } from "../results/results.ts";

/** Prints the SDK's warnings, which an estimate and its posting both give. */
export function warnOnce({ out }: Pick<Context, "out">): (text: string) => void {
  const printed = new Set<string>();
  return (text) => {
    if (!printed.has(text)) out.note(`warning: ${text}`);
    printed.add(text);
  };
}

const ENDLESS =
  "look for an infinite loop or a loop with a time limit; if the task is just slow, omit --seconds and --steps";

/**
 * What went wrong with tasks that were run here, with the words of the first one; undefined if all ended well.
 *
 * @param measured Nothing is known where no task was run.
 */
export function describeFailures(measured: Measurement | undefined): string | undefined {
  const [first, ...others] = measured?.failures ?? [];
  if (first === undefined) return undefined;
  const name = first.task === 0 ? "the first task" : `task ${first.task}`;
  const more = others.length === 0 ? "" : `, and ${others.length} more of ${measured?.tasks} failed`;
  const how = first.kind === "trapped" ? `a ${outcome(first)}` : outcome(first);
  const words = quoted(first.log);
  const advice = first.trap === "outOfSteps" ? ENDLESS : adviceOn(words);
  const parts = [`${name} ended with ${how} locally${more}`, advice ?? "", words].filter((part) => part !== "");
  return parts.reduce((text, part) => `${text.replace(/\.$/, "")}; ${part}`);
}

/** Why long tasks get no checkpoints, and what follows from that. */
export function describeNoCheckpoints(
  { code, message, details: { needed } }: ConunError,
  words = MARKET_WORDS,
): string {
  const why =
    code === "BUDGET_TOO_SMALL" && typeof needed === "bigint"
      ? `checkpoints need a budget of ${words.amount(needed, "up")}; raise --budget, or shorten the segments with --segment-seconds`
      : message;
  return `the tasks run without checkpoints, so one is first run to its end here, within 2^40 steps: ${why}`;
}

/** That the tasks which were run here gave nothing, where no failure says why; undefined if one wrote something. */
export function describeEmptiness(measured: Measurement | undefined): string | undefined {
  const { results = [], cut = false } = measured ?? {};
  if (cut || results.some(({ output }) => output.length > 0)) return undefined;
  if (!results.some((result) => outcome(result) === "ok")) return undefined;
  const which = results.length === 1 ? "the task that was" : `all ${results.length} tasks that were`;
  const how = "a program reads standard input, and prints its result or writes files to /out";
  return `${which} run locally wrote nothing, and empty results use the budget too; ${how}`;
}

/** That tasks which were run here all gave the same output, as replicates with a fixed seed do. */
export function describeSameness(measured: Measurement | undefined): string | undefined {
  const results = measured?.results ?? [];
  const [first] = results;
  if (first === undefined || first.output.length === 0 || results.length < 2 || measured?.trial) return undefined;
  if (results.some((one) => outcome(one) !== "ok" || Buffer.compare(one.output, first.output) !== 0)) return undefined;
  return `all ${results.length} tasks that were run locally gave the same output; if they should differ, check that the program reads its input and does not use a fixed seed. For a .wasm file, the clock is such a seed, because it is the same in every task`;
}

/** Whether {@link requireAble} refuses the job because the sandbox has ended a task whose result would differ. */
export function stopsAtDifference(measured: Measurement | undefined, isUnseen: boolean): boolean {
  const { failures = [], tasks = 0 } = measured ?? {};
  return (isUnseen || failures.length === tasks) && failures.some(({ code }) => differenceKind(code) !== undefined);
}

/** @throws CliError `PROGRAM_FAILED` if the sandbox ended a task because its result would differ from a native run. */
function requireNoDifference(failures: NonNullable<Measurement["failures"]>, lead: string): void {
  for (const { task, code, log } of failures) {
    const kind = differenceKind(code);
    if (kind === undefined) continue;
    const { cause, remedy } = DIFFERENCES[kind];
    const message = `${lead}: task ${task} would give another result than on your machine. ${cause}`;
    const place = quotedEnd(Buffer.from(new TextDecoder().decode(log).replace(differenceText(kind), "").trim()));
    throw cliError("PROGRAM_FAILED", `${message}\n${place}`.trimEnd(), {
      hint: remedy,
      details: { task, difference: kind },
    });
  }
}

/** What engines say of a script that is none. */
const NO_SCRIPT = /\b(SyntaxError|IndentationError|TabError|syntax errors? found)\b/;

/**
 * Refuses a program with which no task can work: all that were run here failed, and the first one for want of what is
 * nowhere, or because it cannot be read.
 *
 * @param isUnseen Whether nobody will be asked: then it is enough that all failed, or that the sandbox ended one for a
 * result that would differ from a native run.
 * @param stage Whether the job was posted while the tasks ran.
 * @throws CliError `PROGRAM_FAILED`.
 */
export function requireAble(measured: Measurement | undefined, isUnseen: boolean, stage?: "posted"): void {
  const { failures = [], tasks = 0 } = measured ?? {};
  const [first] = failures;
  const lead = stage === "posted" ? "The local trial failed" : "Nothing was posted";
  if (stopsAtDifference(measured, isUnseen)) requireNoDifference(failures, lead);
  if (first === undefined || failures.length < tasks) return;
  const words = quoted(first.log);
  const advice = adviceOn(words);
  const details = { task: first.task, outcome: outcome(first), log: wordsOf(first.log), missing: missingIn(words) };
  if (advice === undefined && !NO_SCRIPT.test(words)) {
    if (!isUnseen) return;
    const hint =
      "Fix the program or its inputs. If these failures are expected, add --allow-failures; failed tasks use the budget too.";
    const message = `${lead}: every task that was tried locally failed; ${describeFailures(measured)}`;
    throw cliError("PROGRAM_FAILED", message, { hint, details });
  }
  const hint = advice ?? "Fix the error that the script reports.";
  throw cliError("PROGRAM_FAILED", `${lead}: no task can succeed. ${outcome(first)}; ${words}`, {
    hint,
    details,
  });
}

/** What is too much for workers with default settings, and what the requester can change about it. */
const CHANGES: Partial<Record<RefusalReason, readonly [what: string, todo: string]>> = {
  "window-too-long": [
    "its challenge window is too long",
    "lower --batch-size or --steps, since the window must allow for recomputing a batch",
  ],
  "memory-too-large": [
    "a task may use too much memory",
    "lower --memory, or raise the workers' limit with `conun dev --memory` or `work.max_memory_mib`",
  ],
  "output-too-large": ["a task may write too much output", "lower --max-output"],
  "no-spare-replica": ["a single wrong result makes a batch fail", "set --retries to 1 or more"],
  "pool-not-accepted": ["its pool decides by votes", "omit --votes, or have the members set `accept.pools`"],
  "resolver-not-accepted": ["they do not accept its dispute resolver", "omit --resolver"],
};

/** Why workers leave a job alone unless their owners changed the settings; undefined if they take it. */
export function describeRefusal(spec: JobSpec, { deployment }: Pick<Client, "deployment">): string | undefined {
  const refusal = refusedByDefault(spec, deployment);
  if (refusal === undefined) return undefined;
  const [what, todo] = CHANGES[refusal.reason] ?? [refusal.reason, "see docs/reference/worker.md"];
  return `workers with default settings will skip this job: ${what} (${refusal.detail}); ${todo}`;
}

/** Why workers that are no faster than this machine give the job up; undefined if they do not, or nobody knows. */
export function describeSlowness(measured: Measurement | undefined): string | undefined {
  if (measured === undefined || measured.segments !== undefined) return undefined;
  const [longest, most] = [
    (measured.seconds * Number(measured.maxSteps)) / Number(measured.meanSteps),
    defaultTaskSeconds(),
  ];
  if (!(longest > most)) return undefined;
  const given = `workers with default settings give up after ${duration(most)}`;
  return `a task took ${duration(longest)} locally, and ${given}: only faster workers will take this job; split its work into more inputs`;
}

/** Seconds in which no worker can see a job, compute a task and claim it: a lottery comes before the first claims. */
const HURRY_SECONDS = 20;

/** Why nobody may come in time; undefined if the time is long enough. @param seconds From posting on; a day if left out. */
export function describeHurry(seconds: number | undefined): string | undefined {
  if (seconds === undefined || seconds >= HURRY_SECONDS) return undefined;
  const time = `${seconds} s to find the job, compute a task and claim it`;
  return `the match timeout is too short for any worker: ${time}; set --match-timeout to a minute or more`;
}

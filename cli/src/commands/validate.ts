import { conunPaths } from "@conun/sdk/node";
import { ownWords } from "@conun/sdk/scripts";
import { ProgramRefused } from "@conun/vm";
import { printableName } from "@conun/vm/internal";
import { splitOutput } from "@conun/vm/internal/pack";
import { createPool } from "@conun/vm/pool";
import { cliError } from "../errors.ts";
import { readInput, readNamed } from "../files.ts";
import type { Context } from "../globals.ts";
import { aboutCon } from "../output/money.ts";
import { pairs } from "../output/output.ts";
import { preview, quoted } from "../output/words.ts";
import { announcedLayout } from "./job/results/layout.ts";
import { trapOf } from "./job/results/outcomes.ts";
import { outcome } from "./job/results/results.ts";
import { whyUnreadable, writeFiles } from "./job/results/task-files.ts";
import { adviceOn } from "./program/advice.ts";
import { checkNatively, requireSame, summaryOf } from "./program/native/check.ts";
import { nativeProgramAt } from "./program/native/program.ts";
import { usualPrice } from "./program/price.ts";
import { readProgram, type SourceOptions } from "./program/source.ts";
import { runTrial } from "./program/trial.ts";
import { uploadOptionsOf } from "./program/upload-options.ts";

export interface CheckOptions extends SourceOptions {
  readonly input?: string;
  /** A file with what the program should print. */
  readonly expect?: string;
  readonly arg?: readonly string[];
  readonly steps?: number;
  /** Folder for what it leaves in /out. */
  readonly out?: string;
  /** Whether to run it outside the sandbox too, and compare. */
  readonly native?: boolean;
  readonly interpreter?: string;
  readonly nativeSeconds?: number;
}

const NATIVE_SECONDS = 60;

/**
 * `conun validate PROGRAM`: says whether a program runs, and if not, why and how to build it so that it does. With an input
 * it is run on that, too.
 */
export async function validateCommand(
  context: Context,
  path: string,
  { input, expect, arg, out, steps, native, interpreter, nativeSeconds, ...source }: CheckOptions,
): Promise<void> {
  if (!native && (interpreter ?? nativeSeconds) !== undefined)
    throw cliError("USAGE", "--interpreter and --native-seconds need --native.", {
      hint: "Add --native, or omit them.",
    });
  const program = native ? await nativeProgramAt(path, source) : undefined;
  const expected = expect === undefined ? undefined : await readNamed("expected output", expect);
  const stdin =
    input === undefined && expected === undefined && !native ? undefined : await readInput(context.signal, input);
  const modules: string[] = [];
  const { bytes } = await readProgram(context, path, { ...source, out }, (paths) => modules.push(...paths));
  await using pool = createPool({ size: 1, lowPriority: false, cache: conunPaths().pinnedCode });
  const { signal } = context;
  const { programId, module, info } = await pool
    .load(bytes, { signal, onLongPin: context.out.note })
    .catch((error: unknown) => {
      if (!(error instanceof ProgramRefused)) throw error;
      const { problems } = error.report;
      const lines = problems.map((problem) => `${problem.where}: ${problem.what}\n    ${problem.hint}`);
      context.out.result({ ok: false, path, problems }, lines.join("\n"));
      throw cliError("PROGRAM_REFUSED", `${path} cannot run on CONUN: ${problems.length} problem(s).`);
    });
  const ended = stdin && (await runTrial(context, pool, { path, programId, stdin, arg, steps }));
  const tried = ended && { ...ended, log: await ownWords(ended.log, bytes), trap: trapOf(ended) };
  const how = tried && outcome(tried);
  const output = tried?.output ?? new Uint8Array(0);
  const { stdout, ...left } = splitOutput(output);
  const isExpected = expected === undefined || tried === undefined || expected.equals(stdout);
  const seconds = nativeSeconds ?? NATIVE_SECONDS;
  const report =
    program &&
    tried &&
    (await checkNatively(
      {
        program,
        modules,
        files: uploadOptionsOf({ ...source, out }),
        args: arg ?? [],
        stdin,
        interpreter,
        seconds,
        signal,
      },
      { exit: tried.kind === "halted" ? tried.code % 256 : "crash", stdout, files: left.files },
    ));
  context.out.result(
    {
      ok: how === undefined || (how === "ok" && isExpected && report?.difference === undefined),
      path,
      programId,
      size: bytes.length,
      pinnedSize: module.length,
      info,
      ...(tried === undefined ? {} : { tried }),
      ...(report === undefined ? {} : { native: report }),
    },
    [
      pairs([
        ["program", `${path} runs on CONUN`],
        ["program id", programId],
        ["size", `${bytes.length} bytes, ${module.length} with metering`],
        ["tried", tried && `${how}, ${tried.steps} steps, ${tried.outputLength} bytes`],
        ["costs", tried && `about ${aboutCon(usualPrice(tried.steps))} per task at typical prices`],
        ["files", left.files.size === 0 ? undefined : [...left.files.keys()].map(printableName).join(", ")],
        ["native", report && summaryOf(report)],
        ["not tried", tried === undefined ? "add --input FILE to also run it locally" : undefined],
      ]),
      ...(stdout.length === 0 ? [] : ["", preview(stdout)]),
    ].join("\n"),
  );
  if (tried === undefined) return;
  const unreadable = whyUnreadable(output);
  if (unreadable !== undefined) context.out.note(`warning: ${unreadable}`);
  if (out !== undefined) await writeFiles(out, await announcedLayout(context.out, out, left));
  const words = quoted(tried.log);
  if (words !== "") context.out.note(words);
  const more = steps === undefined ? "split the work into more inputs" : "raise --steps";
  const limited = tried.trap === "outOfSteps" ? `It did not finish: look for an infinite loop, or ${more}.` : undefined;
  const advice = how === "ok" ? undefined : (limited ?? adviceOn(words));
  if (report !== undefined) requireSame(path, report, advice);
  if (how === "ok" && !isExpected) {
    throw cliError("PROGRAM_FAILED", `The output of ${path} does not match ${expect}. It printed: ${preview(stdout)}`, {
      hint: "Fix the program or the expected output.",
    });
  }
  if (how !== "ok") {
    const hint = advice ?? "Fix the problem that its standard error reports, and check it again.";
    throw cliError("PROGRAM_FAILED", `${path} ended with ${how}.`, { hint });
  }
}

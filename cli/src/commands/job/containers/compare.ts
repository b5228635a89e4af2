/** `--compare SCRIPT`: the user's own test of whether two runs of a task agree. */
import { execFile } from "node:child_process";
import { access, constants, mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { extname, join, resolve } from "node:path";
import type { TaskResult } from "@conun/sdk";
import type { CheckOptions } from "@conun/sdk/internal";
import { checkedSections, isLost, streamingComparers } from "@conun/sdk/internal/node";
import { conunPaths } from "@conun/sdk/node";
import { splitOutput } from "@conun/vm/internal/pack";
import { cliError } from "../../../errors.ts";
import { quoted } from "../../../output/words.ts";
import { readRecord, updateRecord } from "../record/record.ts";
import { layoutOf } from "../results/layout.ts";
import { writeStored } from "../results/stored-files.ts";
import { writeFiles } from "../results/task-files.ts";
import type { CompareOptions } from "./options.ts";

const TIMEOUT_SECONDS = 600;
const PYTHON = process.platform === "win32" ? "python" : "python3";
const INTERPRETERS: Readonly<Record<string, string>> = { ".py": PYTHON, ".js": "node", ".mjs": "node", ".sh": "sh" };

type Output = Pick<TaskResult, "output" | "stored">;
type Parts = ReturnType<typeof splitOutput>;

/** Keeps the comparison that was asked for, if any, for later commands about the same job. */
export async function rememberComparison(jobId: string, options: CompareOptions): Promise<void> {
  const { tolerance, compare, compareIgnore } = options;
  if (compare !== undefined) return updateRecord(jobId, { comparison: { compare: resolve(compare) } });
  if ((tolerance ?? compareIgnore) === undefined) return;
  await updateRecord(jobId, ({ comparison: before }) => ({
    comparison: { tolerance: tolerance ?? before?.tolerance, compareIgnore: compareIgnore ?? before?.compareIgnore },
  }));
}

/** How a job's spot checks compare results: as the options say, or else as an earlier command was told. */
export async function comparisonOf(
  jobId: string,
  options: CompareOptions,
  signal: AbortSignal,
): Promise<Pick<CheckOptions, keyof CompareOptions>> {
  await rememberComparison(jobId, options);
  const { compare, ...builtIn } = (await readRecord(jobId)).comparison ?? {};
  return { ...builtIn, compare: compare === undefined ? undefined : await comparerOf(compare, signal) };
}

/**
 * Compares two results by running a script on them, in the form in which they are written to the results folder.
 *
 * @throws CliError USAGE if there is no such script. The function throws COMPARE_FAILED if the script gives no answer.
 */
export async function comparerOf(
  script: string,
  signal?: AbortSignal,
): Promise<(a: Output, b: Output, task: number) => Promise<boolean>> {
  const path = resolve(script);
  const interpreter = (await namesInterpreter(path)) ? undefined : INTERPRETERS[extname(path)];
  await access(path, interpreter === undefined ? constants.X_OK : constants.R_OK).catch((cause: unknown) => {
    const hint = "Give --compare a .py, .js or .sh file, or an executable.";
    throw cliError("USAGE", `The comparison script ${script} cannot be run.`, { cause, hint });
  });
  const compare = async (a: Output, b: Output, task: number): Promise<boolean> => {
    // The temporary folder may be in memory.
    const parent = (a.stored ?? b.stored) === undefined ? tmpdir() : conunPaths().cache;
    await mkdir(parent, { recursive: true });
    const folder = await mkdtemp(join(parent, "conun-compare-"));
    try {
      const outputs = withoutMessages([a, b].map(({ output }) => splitOutput(output)));
      const paths = [join(folder, "1"), join(folder, "2")];
      const lost: unknown[] = [];
      for (const [i, { stored }] of [a, b].entries()) {
        const path = paths[i] as string;
        const writing = stored
          ? writeStored(path, await layoutOf(path, stored), stored, { signal })
          : write(path, outputs[i] as Parts);
        await writing.catch((error: unknown) => (isLost(error) ? lost.push(error) : Promise.reject(error)));
      }
      if (lost.length === 2) throw lost[0];
      if (lost.length === 1) return false;
      const args = interpreter === undefined ? paths : [path, ...paths];
      return await new Promise((answer, fail) => {
        const options = { signal, timeout: TIMEOUT_SECONDS * 1000, encoding: "buffer" } as const;
        execFile(interpreter ?? path, args, options, (error, _, log) => {
          // An uncaught exception also exits with 1, and must not count against a worker.
          if (error === null || (error.code === 1 && log.length === 0)) return answer(error === null);
          const why = quoted(log) || error.message;
          fail(signal?.reason ?? cliError("COMPARE_FAILED", `${script} gave no answer for task ${task}: ${why}`));
        }).stdin?.end();
      });
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
  };
  streamingComparers.add(compare);
  return compare;
}

/** Whether a file is executable and begins with `#!`. */
async function namesInterpreter(path: string): Promise<boolean> {
  if (process.platform === "win32" || !(extname(path) in INTERPRETERS)) return false;
  const text = access(path, constants.X_OK).then(() => readFile(path, "latin1"));
  return (await text.catch(() => "")).startsWith("#!");
}

/** The answers of Python tasks as JSON alone, if both outputs are such answers. */
function withoutMessages(outputs: readonly Parts[]): readonly Parts[] {
  const answers = outputs.flatMap((one) => {
    const sections = checkedSections(one.stdout);
    return sections?.length === 1 ? [{ ...one, stdout: sections[0] }] : [];
  });
  return answers.length === outputs.length ? answers : outputs;
}

async function write(path: string, parts: Parts): Promise<void> {
  const layout = await layoutOf(path, parts);
  await (layout.files.has("") ? writeFile(path, parts.stdout) : writeFiles(path, layout));
}

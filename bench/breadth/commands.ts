// Tiny commands and scripts through a lab's scheduler, with two machines of one thread. They take turns with xargs.
import { execFile } from "node:child_process";
import { copyFile, mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { at } from "../../scripts/lib/workspace.ts";
import type { Computer } from "../../test/lib/lab.ts";
import { numberLines, withDesktops } from "../lab/desktops.ts";
import { median, round } from "../lib/figures.ts";
import { nativePython } from "../lib/native-python.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { repeat, secondsRow } from "../python/lab.ts";

const FILES = 1_000;
const FITS = 100;
const LAB = { machines: 2, threads: 1 } as const;

interface Case {
  readonly name: string;
  readonly goal: number;
  /** Task number N prints N. */
  readonly tasks: number;
  /** The words of `job map` before and after `--out FOLDER`. */
  readonly map: readonly [before: readonly string[], after: readonly string[]];
  /** A shell command that does the same with two processes. */
  readonly peer: string;
}

export async function secondsOf(work: () => Promise<unknown>): Promise<number> {
  const began = performance.now();
  await work();
  return (performance.now() - began) / 1000;
}

function requireNumbers(texts: readonly string[], tasks: number): void {
  const numbers = texts.map(Number).sort((a, b) => a - b);
  if (numbers.join("\n") !== numberLines(tasks)) throw new Error(`wrong results: ${numbers.join()}`);
}

async function compare(context: BenchContext, user: Computer, { name, goal, tasks, map, peer }: Case): Promise<Row[]> {
  const inLab = async (out: string): Promise<number> => {
    const seconds = await secondsOf(() => user.run(["conun", "job", "map", ...map[0], "--out", out, ...map[1]]));
    const folder = join(user.folder, out);
    const files = (await readdir(folder)).filter((file) => /^\d/.test(file));
    requireNumbers(await Promise.all(files.map((file) => readFile(join(folder, file), "utf8"))), tasks);
    return seconds;
  };
  const withXargs = async (): Promise<void> => {
    const { stdout } = await promisify(execFile)("sh", ["-c", peer], { cwd: user.folder, signal: context.signal });
    requireNumbers(stdout.trimEnd().split("\n"), tasks);
  };
  await inLab("first");
  const runs = await repeat(context, async (run) => ({
    xargs: await secondsOf(withXargs),
    own: await inLab(`out-${run}`),
  }));
  return [
    { name: `${name}_over_xargs`, value: round(median(runs.own) / median(runs.xargs)), unit: "x xargs", goal },
    secondsRow(name, runs.own),
    secondsRow(`${name}_xargs`, runs.xargs),
  ];
}

export const commandRows = (context: BenchContext): Promise<Row[]> =>
  withDesktops(
    context.signal,
    async ({ lab, image }) => {
      const user = await lab.user("student");
      await mkdir(join(user.folder, "files"));
      for (let file = 0; file < FILES; file++) await writeFile(join(user.folder, "files", `${file}.txt`), `${file}\n`);
      const map = [
        ["files", "--image", image],
        ["--", "cat"],
      ] as const;
      const peer = "find files -type f | xargs -P 2 -n 1 cat";
      return await compare(context, user, { name: "commands", goal: 3, tasks: FILES, map, peer });
    },
    LAB,
  );

export async function importRows(context: BenchContext): Promise<Row[]> {
  const python = await nativePython(context.signal);
  return await withDesktops(
    context.signal,
    async ({ lab }) => {
      const user = await lab.user("student");
      await copyFile(at("bench", "breadth", "fit.py"), join(user.folder, "fit.py"));
      await writeFile(join(user.folder, "slopes.txt"), `${numberLines(FITS)}\n`);
      const map = [["fit.py", "--native", "--lines", "slopes.txt"], []] as const;
      const peer = `xargs -P 2 -I N sh -c 'echo N | "$0" fit.py' "${python}" < slopes.txt`;
      return await compare(context, user, { name: "imports", goal: 0.08, tasks: FITS, map, peer });
    },
    LAB,
  );
}

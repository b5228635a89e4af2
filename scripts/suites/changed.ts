import { globSync, readFileSync } from "node:fs";
import { dirname, join, normalize } from "node:path";
import { mustRun } from "../lib/run.ts";
import { at, PROJECTS, ROOT } from "../lib/workspace.ts";
import { importsOf } from "../lint/packages.ts";
import { readTimes } from "./times.ts";

/** Seconds of tests that one waits for after an edit. */
const BUDGET = 25;
/** Seconds that a file is taken to need which never ran here. */
const UNKNOWN = 3;

/** Test files that an edit may have broken: those to run now, and those that would take too long. */
export interface Shares {
  readonly now: readonly string[];
  readonly later: readonly string[];
}

/** What an edit asks for. */
export interface Affected extends Shares {
  readonly changed: readonly string[];
  /** Changed files that no test reaches. */
  readonly untested: readonly string[];
}

async function git(...args: string[]): Promise<string[]> {
  return (await mustRun("git", args)).split("\n").filter((line) => line !== "");
}

/** Files that differ from the last commit, new ones included. */
export async function changedFiles(): Promise<string[]> {
  const [edited, added] = await Promise.all([
    git("diff", "--name-only", "--diff-filter=d", "--relative", "HEAD"),
    git("ls-files", "--others", "--exclude-standard"),
  ]);
  return [...edited, ...added];
}

interface Manifest {
  readonly name: string;
  readonly exports?: Readonly<Record<string, string | { readonly "conun-source"?: string }>>;
}

/** The source of each entry point of our packages, by the name that imports it. */
export function entryPoints(): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const folder of PROJECTS) {
    const { name, exports = {} } = JSON.parse(readFileSync(at(folder, "package.json"), "utf8")) as Manifest;
    for (const [entry, target] of Object.entries(exports)) {
      const source = typeof target === "string" ? target : target["conun-source"];
      if (source !== undefined) found.set(join(name, entry), join(folder, source));
    }
  }
  return found;
}

/** Sources that a file imports, or names by path because it starts them: from its folder, its package or the root. */
export function sourcesIn(
  text: string,
  file: string,
  entries: ReadonlyMap<string, string>,
  files: ReadonlySet<string>,
): string[] {
  const imported = importsOf(text).map((target) => entries.get(target));
  const folders = [dirname(file), file.split("/", 1)[0] ?? "", ""];
  const named = [...text.matchAll(/["']([\w./-]+\.(?:ts|sol))["']/g)].map(([, path = ""]) =>
    folders.map((folder) => normalize(join(folder, path))).find((path) => files.has(path)),
  );
  return [...new Set([...imported, ...named])].filter((source) => source !== undefined);
}

/** Who uses a source, by path from the root. */
function users(): Map<string, string[]> {
  const files = globSync(
    "{contracts,vm,sdk,storage-node,worker-node,network-node,pay-node,cli,subgraph,examples,scripts,test,bench}/**/*.{ts,sol}",
    {
      cwd: ROOT,
      exclude: (path) => /node_modules|generated|artifacts|(^|\/)dist$/.test(path),
    },
  );
  const [entries, known] = [entryPoints(), new Set(files)];
  const found = new Map<string, string[]>();
  for (const file of files) {
    for (const source of sourcesIn(readFileSync(at(file), "utf8"), file, entries, known)) {
      found.set(source, [...(found.get(source) ?? []), file]);
    }
  }
  return found;
}

/** Test files that reach a changed file, the nearest first. */
export function testsOf(changed: readonly string[], users: ReadonlyMap<string, readonly string[]>): string[] {
  const seen = new Set(changed);
  for (const file of seen) for (const next of users.get(file) ?? []) seen.add(next);
  return [...seen].filter((file) => /\.test\.ts$|\.t\.sol$/.test(file) && !file.endsWith(".heavy.test.ts"));
}

/** Shares test files out by the time that they took when they ran last. */
export function within(files: readonly string[], times: ReadonlyMap<string, number>, budget = BUDGET): Shares {
  const now: string[] = [];
  const later: string[] = [];
  let left = budget;
  for (const file of files) {
    const seconds = times.get(file) ?? UNKNOWN;
    if (seconds > left) later.push(file);
    else {
      now.push(file);
      left -= seconds;
    }
  }
  return { now, later };
}

/** Test files for what differs from the last commit. */
export async function affected(): Promise<Affected> {
  const [changed, used] = [await changedFiles(), users()];
  const untested = changed.filter((file) => testsOf([file], used).length === 0);
  return { changed, untested, ...within(testsOf(changed, used), readTimes()) };
}

/** What a run of these tests does not cover, and why there is none where nothing runs. */
export function notCovered({ changed, untested, now, later }: Affected): string[] {
  const lines = untested.length === 0 ? [] : [`no test reaches ${untested.join(", ")}`];
  if (later.length > 0) lines.push("left out, for they take longer:");
  for (const files of Map.groupBy(later, (file) => file.split("/", 1)[0]).values()) {
    lines.push(`  pnpm test ${files.join(" ")}`);
  }
  if (changed.length === 0) lines.push("nothing ran: nothing differs from the last commit");
  else if (now.length === 0 && later.length === 0) lines.push("nothing ran: no test reaches what was changed");
  else if (now.length === 0) lines.push(`nothing ran: each of these tests takes longer than ${BUDGET} s`);
  return lines;
}

// Which test files an edit can affect.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { mustRun, run } from "../lib/run.ts";
import { ROOT } from "../lib/workspace.ts";
import { dataFilesIn, entryPoints, sourcesIn } from "./references.ts";
import { isTestFile } from "./suites.ts";

/** For each file, the files that use it. */
export type Users = ReadonlyMap<string, readonly string[]>;
type Rule = readonly [sources: RegExp, users: RegExp];

/** Uses that no import or path shows: build products, and folders that are read whole. */
const INDIRECT: readonly Rule[] = [
  [
    /^(package\.json|pnpm-[\w-]+\.yaml|\.mocharc\.json|tsconfig\.base\.json|test\/lib\/seed\.ts)$/,
    /\.test\.ts$|\.t\.sol$/,
  ],
  [
    /^(contracts\/.*\.(sol|br)|ignition\/.*|hardhat\.config\.ts|scripts\/generate\.ts)$/,
    /^contracts\/src\/|^test\/(solidity|contracts)\//,
  ],
  [/^test\/vectors\/|^test\/solidity\/.*(?<!\.t)\.sol$/, /^test\/(solidity|contracts)\//],
  [/^app\/(?!test\/).*(?<!\.md)$/, /^app\/test\/browser\/|^worker-node\/test\/web\//],
  [/^subgraph\/(src\/|schema\.graphql|subgraph\.yaml)/, /^subgraph\/test\//],
  [/^python\//, /^test\/lib\/python\.ts$/],
  [/^vm\/(assembly\/|src\/.*\.wat$)/, /^vm\/test\/built-files/],
  [/\.md$/, /^test\/lib\/documents\.ts$/],
];

/** Tests that scan all sources. They are affected by any edit, but say nothing about its behaviour. */
export const SCANNERS: readonly string[] = ["test/pages.test.ts"];

async function gitFiles(root: string, command: string, ...args: string[]): Promise<string[]> {
  return (await mustRun("git", [command, "-z", ...args], { cwd: root })).split("\0").filter((path) => path !== "");
}

/**
 * Files that were edited, added, moved or deleted since this branch left `ref`, committed or not.
 * @throws Error if `ref` names no commit.
 */
export async function changedFiles(ref: string, root = ROOT): Promise<string[]> {
  const base = await run("git", ["merge-base", "--end-of-options", ref, "HEAD"], { cwd: root });
  if (base.code !== 0) throw new Error(`--changed: "${ref}" is not a commit that shares history with HEAD`);
  const edited = await gitFiles(root, "diff", "--name-only", "--no-renames", "--relative", base.stdout.trim());
  return [...edited, ...(await gitFiles(root, "ls-files", "--others", "--exclude-standard"))];
}

/** The dependency graph of the repository. @param changed May include deleted files, whose users are affected too. */
export async function readUsers(changed: readonly string[]): Promise<Users> {
  const files = new Set([...(await gitFiles(ROOT, "ls-files")), ...changed]);
  const present = [...files].filter((file) => existsSync(join(ROOT, file)));
  const users = new Map([...files].map((file): [string, string[]] => [file, []]));
  const entries = entryPoints();
  // The table of bundles names every program, but a test uses only the one that it names itself.
  for (const file of present.filter((path) => /^(?!scripts\/suites\/programs).*\.([cm]?js|tsx?|sol|css)$/.test(path))) {
    const text = readFileSync(join(ROOT, file), "utf8");
    for (const source of [...sourcesIn(text, file, entries, files), ...dataFilesIn(text, file, present)]) {
      // Messages cite pages of the manual; only tests read them.
      if (!source.endsWith(".md") || /(^|\/)test\//.test(file)) users.get(source)?.push(file);
    }
  }
  for (const [sources, pattern] of INDIRECT) {
    const matching = present.filter((file) => pattern.test(file));
    for (const file of files) if (sources.test(file)) users.get(file)?.push(...matching);
  }
  // What nothing names may be loaded by a computed path: assume that the nearest TypeScript around it does.
  for (const file of changed.filter((path) => !isTestFile(path) && testsOf([path], users).length === 0)) {
    users.get(file)?.push(...nearestCode(file, present, users));
  }
  return users;
}

function nearestCode(file: string, files: readonly string[], users: Users): string[] {
  for (const parts = file.split("/").slice(0, -1); parts.length > 0; parts.pop()) {
    const code = files.filter((other) => other.startsWith(`${parts.join("/")}/`) && other.endsWith(".ts"));
    if (testsOf(code, users).length > 0) return code;
  }
  return [];
}

/** Test files that reach a changed file, the nearest first. */
export function testsOf(changed: readonly string[], users: Users): string[] {
  const seen = new Set(changed);
  for (const file of seen) for (const next of users.get(file) ?? []) seen.add(next);
  return [...seen].filter(isTestFile);
}

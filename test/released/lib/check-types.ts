import { globSync, readFileSync } from "node:fs";
import ts from "typescript";
import { API, type Diagnostic, type Program } from "typescript7/async";
import { createFileSystemLayer } from "typescript7/fs";
import { at, PACKAGES, ROOT } from "../../../scripts/lib/workspace.ts";
import { isGenerated } from "../../../scripts/released/types/declarations.ts";
import type { CheckSource, Question } from "./check-source.ts";
import { WAS } from "./released-type.ts";
import { methodsAsProperties } from "./strict.ts";

/** A released table is asked for a name of today's longer list: a union may get more members. */
const CANNOT_INDEX = 2536;
const PARSING = { languageVersion: ts.ScriptTarget.Latest, jsDocParsingMode: ts.JSDocParsingMode.ParseNone };

type Source = readonly [path: string, text: string];

/**
 * Compiles checks against the sources of today, and says what fails.
 *
 * @param checks By the path that each would have: imports are found from there.
 * @param sources Texts that the compiler reads instead of the files on disk.
 * @returns By path what changed, each with the name of the thing.
 */
export async function changedTypes(
  checks: ReadonlyMap<string, CheckSource>,
  sources: readonly Source[] = strictSources(),
): Promise<Map<string, string[]>> {
  const project = at("tsconfig.released.json");
  const compilerOptions = { noUnusedLocals: false, noUnusedParameters: false };
  // These files exist only for the compiler. It checks lazily: today's sources only as far as the checks refer to them.
  const fileSystem = createFileSystemLayer([
    [project, JSON.stringify({ extends: "./tsconfig.base.json", compilerOptions, files: [...checks.keys()] })],
    ...[...checks].map(([path, { text }]): Source => [path, text]),
    ...sources,
  ]);
  await using compiler = new API({ cwd: ROOT });
  const snapshot = await withRareCollections(() => compiler.createSnapshot({ openProjects: [project], fileSystem }));
  const program = snapshot.getConfiguredProject(project)?.program;
  if (program === undefined) throw new Error(`TypeScript did not open ${project}`);
  const problems = new Map<string, string[]>();
  for (const [path, check] of checks) problems.set(path, await problemsOf(program, path, check));
  return problems;
}

/** The compiler frees almost nothing, so Go's garbage collector wastes time. Its first request starts it with our environment. */
async function withRareCollections<T>(start: () => Promise<T>): Promise<T> {
  const { env } = process;
  process.env = { ...env, GOGC: "400" };
  return start().finally(() => {
    process.env = env;
  });
}

/** The packages' sources with methods written as properties, which the compiler compares more strictly. */
function strictSources(): Source[] {
  return globSync(
    PACKAGES.map((folder) => `${folder}/src/**/*.ts`),
    { cwd: ROOT },
  )
    .map((file) => at(file))
    .filter((path) => !isGenerated(path))
    .map((path) => [path, methodsAsProperties(ts.createSourceFile(path, readFileSync(path, "utf8"), PARSING, true))]);
}

const messageOf = ({ text, messageChain = [] }: Diagnostic): string =>
  [text, ...messageChain.map(messageOf)].join("\n  ");

async function problemsOf(program: Program, path: string, { text, questions }: CheckSource): Promise<string[]> {
  const found = [
    ...(await program.getSyntacticDiagnostics(path)),
    ...(await program.getSemanticDiagnostics(path)),
  ].filter(({ code }) => code !== CANNOT_INDEX);
  const failures = found.map((diagnostic): [Question, string] => {
    const line = diagnostic.startPosition?.line ?? 0;
    const message = messageOf(diagnostic).replaceAll(WAS, " as released");
    const question = questions.get(line);
    if (question === undefined) throw new Error(`${path}: ${message}\n${text.split("\n")[line]}`);
    return [question, message];
  });
  const has = (name: string, asks: Question["asks"]): boolean =>
    failures.some(([question]) => question.name === name && question.asks === asks);
  const wasAsked = new Set([...questions.values()].filter(({ asks }) => asks === "kept").map(({ name }) => name));
  return failures
    .filter(([{ name, asks }]) => {
      // A union may get more members, as long as none is lost.
      if (asks === "given") return !wasAsked.has(name) || has(name, "kept");
      return asks !== "kept" || !has(name, "given");
    })
    .map(([{ name, asks }, message]) => `${name} (${asks}): ${message}`);
}

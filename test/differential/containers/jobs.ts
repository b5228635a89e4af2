// How each language's programs run on this machine, and how they become container jobs.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { at } from "../../../scripts/lib/workspace.ts";
import type { ContainerBuildOptions } from "../../../sdk/src/node/images/options.ts";
import { buildContainerProgram } from "../../../sdk/src/node/images/program.ts";
import { hostPython } from "../../../sdk/src/node/packages/conda-environment.ts";
import { header } from "../../../sdk/test/support/images.ts";
import { pythonWithRequirements } from "../../lib/python-requirements.ts";
import type { Case } from "../cases.ts";
import { LANGUAGES } from "../languages.ts";
import { folderWith, type Run, runLocally } from "./local.ts";
import type { Task } from "./workers.ts";

export const MODES = ["imports", "setup", "process", "nothing"] as const;
export type Mode = (typeof MODES)[number];

export interface Built {
  readonly program: Awaited<ReturnType<typeof buildContainerProgram>>;
  readonly notices: readonly string[];
}

export interface Job {
  locally(): Promise<Run>;
  build(): Promise<Built & { readonly task: Task }>;
}

const MAIN = 'if __name__ == "__main__":';
const PYTHON = "3.12";
const SCIENCE = readFileSync(at("python/tests/requirements.txt"), "utf8").match(/^(numpy|pandas)==.*/gm);

export const isPython = ({ language }: Case): boolean => ["python", "numpy", "pandas"].includes(language);
export const indented = (source: string): string => source.replace(/^(?=.)/gm, "    ");

/** The leading imports become the setup, unless the program has a main block of its own. */
function withMainBlock(source: string): string {
  if (source.includes(MAIN)) return source;
  const [imports] = /^((import|from) .*\n)*/.exec(source) ?? [""];
  return `${imports}${MAIN}\n${indented(source.slice(imports.length))}`;
}

async function build(script: string | undefined, options: ContainerBuildOptions): Promise<Built> {
  const notices: string[] = [];
  const program = await buildContainerProgram(script, { ...options, onNotice: (text) => notices.push(text) });
  return { program, notices };
}

const sentBy = (root: string, { files }: Case): string | undefined =>
  Object.keys(files).length > 0 ? folderWith(root, files) : undefined;

/** A script for `--native`. At home, it is in one folder with the files that are sent. */
function scriptJob(root: string, one: Case, name: string, text: string, interpreter: () => Promise<string>): Job {
  const path = one.script ?? name;
  const project = (): string => folderWith(root, { ...one.files, ...one.beside, [path]: text });
  return {
    locally: async () => runLocally(root, project(), [await interpreter(), path, ...one.args], one.stdin),
    async build() {
      const folder = project();
      return { ...(await build(join(folder, path), { files: one.script ? folder : sentBy(root, one) })), task: one };
    },
  };
}

function pythonJob(root: string, one: Case, mode: Mode): Job {
  const isPlain = one.language === "python";
  const settings = header(`dependencies = ${JSON.stringify(isPlain ? [] : SCIENCE)}`, `tool.conun.reuse = "${mode}"`);
  const body = mode === "setup" || mode === "process" ? withMainBlock(one.source) : one.source;
  return scriptJob(
    root,
    one,
    "main.py",
    settings + body,
    isPlain ? () => hostPython(PYTHON, {}) : pythonWithRequirements,
  );
}

/** By the folder of the test and the sent files. */
const environments = new Map<string, Promise<Built>>();

/** An `--env` job whose command is the arguments of its task, so that programs can share the image. */
function environmentFor(root: string, one: Case): Promise<Built> {
  const key = JSON.stringify([root, one.files]);
  if (!environments.has(key)) {
    const env = join(folderWith(root, { "environment.yml": "dependencies: []" }), "environment.yml");
    environments.set(key, build(undefined, { env, command: ["env"], files: sentBy(root, one) }));
  }
  return environments.get(key) as Promise<Built>;
}

/** The script's arguments are the folders of the sent files and of the input files. One that has no use for them works among the files. */
function shellJob(root: string, one: Case): Job {
  const hasArguments = /\$\{?[12]/.test(one.source);
  const command = (...folders: string[]): string[] => [
    "bash",
    "-c",
    one.source,
    "main",
    ...(hasArguments ? folders : []),
  ];
  const folders = (): string[] => [folderWith(root, one.files), folderWith(root, one.inputs)];
  return {
    locally: async () =>
      runLocally(root, folderWith(root, hasArguments ? {} : one.files), command(...folders()), one.stdin),
    build: async () => ({ ...(await environmentFor(root, one)), task: { ...one, args: command("/data", "/in") } }),
  };
}

let node: Record<string, Uint8Array> | undefined;

/** This Node, with libatomic, which it needs and the image lacks. */
function nodeFiles(): Record<string, Uint8Array> {
  const { sharedObjects } = process.report.getReport() as { sharedObjects: string[] };
  const paths = [process.execPath, ...sharedObjects.filter((path) => basename(path).startsWith("libatomic."))];
  return Object.fromEntries(paths.map((path) => [basename(path), readFileSync(path)]));
}

/** A C or JavaScript program, whose executable is an input file. */
function commandJob(root: string, one: Case): Job {
  const [name, text] = LANGUAGES[one.language].file(one);
  const path = join(folderWith(root, { [name]: text }), name);
  const isC = one.language === "c";
  if (isC) execFileSync("gcc", ["-w", "-static", path, "-o", `${path}.out`, "-lm"]);
  else node ??= nodeFiles();
  const local = isC ? [`${path}.out`] : [process.execPath, path];
  const inputs = isC ? { main: readFileSync(`${path}.out`) } : { ...node, [name]: text };
  const args = [...(isC ? ["/in/main"] : ["LD_LIBRARY_PATH=/in", "/in/node", `/in/${name}`]), ...one.args];
  return {
    locally: async () => runLocally(root, folderWith(root, {}), [...local, ...one.args], one.stdin),
    build: async () => ({ ...(await environmentFor(root, one)), task: { stdin: one.stdin, args, inputs } }),
  };
}

/** @param mode Only Python has one. */
export function jobOf(root: string, one: Case, mode: Mode | undefined): Job {
  if (mode !== undefined) return pythonJob(root, one, mode);
  if (one.language === "r") return scriptJob(root, one, "main.R", one.source, async () => "Rscript");
  return one.language === "shell" ? shellJob(root, one) : commandJob(root, one);
}

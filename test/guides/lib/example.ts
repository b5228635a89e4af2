// Runs a page's example: writes its files, types its commands, and compares what they print.
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join } from "node:path";
import { at } from "../../../scripts/lib/workspace.ts";
import { scriptOf } from "../../lib/command.ts";
import { type Block, blocksOf, DOCUMENTS } from "../../lib/documents.ts";
import { SOURCES } from "../../lib/lab.ts";
import type { Program } from "../../lib/process.ts";
import { pythonWithRequirements, SAVES_BYTECODE } from "../../lib/python-requirements.ts";
import { sharedCache } from "../../lib/shared-cache.ts";
import { until } from "../../lib/until.ts";
import { screenOf, startInTerminal } from "./terminal.ts";
import { matchOutput, type Step, stepsOf, withIds } from "./transcript.ts";

export type Network = "local" | "lab";

/** The reader's machine. */
export interface Reader {
  /** Its home folder. */
  readonly folder: string;
  readonly env: Readonly<Record<string, string>>;
}

const FILE = /^\w+ file=(\S+)$/;
/** Each command has a shell of its own, which repeats these. */
const CHANGES_SHELL = /^(cd|export) /;
const FAILURE = /error|fail/i;
const RUNNING_SECONDS = 300;

const isTranscript = ({ info }: Block, network: Network): boolean => info.startsWith(`console ${network}`);

export const pagesOn = (network: Network): string[] =>
  DOCUMENTS.filter((page) => blocksOf(page).some((block) => isTranscript(block, network)));

/** Puts our commands and a Python with our package on the search path. */
async function environmentOf({ folder, env }: Reader): Promise<NodeJS.ProcessEnv> {
  const python = await pythonWithRequirements();
  const node = `"${process.execPath}" --conditions=conun-source`;
  const ours = Object.entries(SOURCES).map(([name, source]) => [name, `${node} "${scriptOf(source)}"`]);
  const others = Object.entries({ node, python: `"${python}"`, snakemake: `"${python}" -m snakemake` });
  const bin = join(folder, "bin");
  mkdirSync(bin, { recursive: true });
  for (const [name = "", command] of [...ours, ...others]) {
    writeFileSync(join(bin, name), `#!/bin/sh\nexec ${command} "$@"\n`, { mode: 0o755 });
  }
  // This machine's other variables may name mirrors for packages.
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^(CI$|PYTHON|CONUN_(?!CACHE|NPM|PYPI))/.test(name),
  );
  const search = { PATH: `${bin}${delimiter}${process.env.PATH}`, PYTHONPATH: at("python/src") };
  return { ...Object.fromEntries(inherited), ...sharedCache(), ...SAVES_BYTECODE, ...env, ...search };
}

class Session implements AsyncDisposable {
  /** The commands that printed something else than the page shows, each with its real output. */
  readonly differences: string[] = [];
  readonly #cwd: string;
  readonly #env: NodeJS.ProcessEnv;
  readonly #started: Program[] = [];
  readonly #setup: string[] = [];
  readonly #ids = new Map<string, string>();

  constructor(cwd: string, env: NodeJS.ProcessEnv) {
    this.#cwd = cwd;
    this.#env = env;
  }

  /** @param keepsRunning The command is a service: it only has to print the lines that the page shows. */
  async type({ command, shown }: Step, keepsRunning: boolean): Promise<void> {
    const typed = withIds(command, this.#ids);
    const options = { name: `${this.#started.length}`, folder: dirname(this.#cwd), cwd: this.#cwd, env: this.#env };
    const program = startInTerminal([...this.#setup, typed].join("\n"), options);
    this.#started.push(program);
    if (CHANGES_SHELL.test(typed)) this.#setup.push(typed);

    let screen: string[] = [];
    const compare = async (): Promise<Map<string, string> | undefined> => {
      screen = await screenOf(program);
      return matchOutput(keepsRunning ? [...shown, "…"] : shown, screen);
    };
    const context = (): string => `$ ${typed}\n${screen.join("\n")}`;
    const code = keepsRunning ? 0 : await program.ended;
    const ids = await (keepsRunning ? until("the output", compare, { seconds: RUNNING_SECONDS, context }) : compare());
    if (ids === undefined) this.differences.push(context());
    if (code !== 0 && !FAILURE.test(shown.join())) this.differences.push(`${context()}\n(exit code ${code})`);
    for (const [id, real] of ids ?? []) this.#ids.set(id, real);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#started.map((program) => program.end()));
  }
}

/** Runs it in a new folder that has the `examples` of a clone, and the packages of a project. */
export async function runExample(page: string, network: Network, reader: Reader): Promise<void> {
  const cwd = join(reader.folder, page.replaceAll("/", "-"), "work");
  mkdirSync(cwd, { recursive: true });
  symlinkSync(at("examples"), join(cwd, "examples"));
  symlinkSync(at("node_modules"), join(cwd, "..", "node_modules"));
  await using session = new Session(cwd, await environmentOf(reader));
  for (const block of blocksOf(page)) {
    const [, file] = FILE.exec(block.info) ?? [];
    if (file !== undefined) {
      mkdirSync(dirname(join(cwd, file)), { recursive: true });
      writeFileSync(join(cwd, file), block.code);
    }
    const steps = isTranscript(block, network) ? stepsOf(block.code) : [];
    for (const step of steps) await session.type(step, block.info.endsWith(" running") && step === steps.at(-1));
  }
  if (session.differences.length > 0) throw new Error(["The real output differs:", ...session.differences].join("\n"));
}

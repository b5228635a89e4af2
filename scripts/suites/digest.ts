// A digest of everything that decides whether a test passes, apart from its seed and the programs of the system.
import { hash } from "node:crypto";
import { statSync } from "node:fs";
import { join, posix } from "node:path";
import { run } from "../lib/run.ts";
import { PROJECTS, ROOT } from "../lib/workspace.ts";
import { InputGraph } from "./inputs.ts";
import type { TestJob } from "./jobs.ts";
import { type Lockfile, lockedPackages, parseLockfile } from "./lockfile.ts";

const LOCKFILE = "pnpm-lock.yaml";
/** The fields of a package.json that decide how modules load. The lockfile stands for the dependencies. */
const MANIFEST_FIELDS = ["name", "type", "exports", "imports", "browser", "sideEffects"];
/** All dependencies of these projects count, because their compilers are started by other names. */
const WITH_ALL_DEPENDENCIES: readonly string[] = ["vm", "contracts", "subgraph"];

const PACKAGE_NAME = /(?<=["'`])(@[\w.-]+\/)?[\w.-]+(?=["'`/])/g;
const VARIABLE_NAME = /\bCONUN_\w+|(?<=process\.env\.)\w+/g;
/** The seed, and variables that only say where something is on this machine. */
const IGNORED_VARIABLES = /^(CONUN_SEED|CONUN_TEST_SHARED|PATH|HOME|XDG_\w+)$/;

/** What one file adds to a digest. */
interface FileFacts {
  readonly digest: string;
  /** The strings in its code that may name a package. */
  readonly packages: readonly string[];
  readonly variables: readonly string[];
}

const manifestOf = (project: string): string => posix.join(project, "package.json");
const MANIFESTS: readonly string[] = [".", ...PROJECTS].map(manifestOf);

const digestOfValue = (value: unknown): string => hash("sha256", JSON.stringify(value)).slice(0, 16);

function digestOfManifest(bytes: Buffer): string {
  const manifest = JSON.parse(bytes.toString()) as Record<string, unknown>;
  return digestOfValue(MANIFEST_FIELDS.map((field) => manifest[field]));
}

const changeTimeOf = (root: string, file: string): number | undefined =>
  statSync(join(root, file), { throwIfNoEntry: false })?.ctimeMs;

/** The digests of jobs in one work tree, with its uncommitted changes. */
export class InputDigests {
  readonly #root: string;
  readonly #env: NodeJS.ProcessEnv;
  readonly #changeTimes: ReadonlyMap<string, number | undefined>;
  readonly #graph: InputGraph;
  readonly #facts = new Map<string, FileFacts>();
  #lockfile: Lockfile | undefined;

  /** Only lists the files. They are read when a digest needs them. */
  static async open(root = ROOT, env = process.env): Promise<InputDigests> {
    const args = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
    const { stdout } = await run("git", args, { cwd: root });
    return new InputDigests(root, stdout.split("\0").filter(Boolean), env);
  }

  private constructor(root: string, files: readonly string[], env: NodeJS.ProcessEnv) {
    this.#root = root;
    this.#env = { ...env };
    const times = files.map((file) => [file, changeTimeOf(root, file)] as const);
    this.#changeTimes = new Map(times.filter(([, time]) => time !== undefined));
    this.#graph = new InputGraph(root, [...this.#changeTimes.keys()]);
  }

  /** The digest at the time of `open`. Undefined if an input has been edited since, or if Git does not list the job. */
  digestOf(job: TestJob): string | undefined {
    if (!job.files.every((file) => this.#changeTimes.has(file))) return undefined;
    const reached = this.#graph.inputsOf(job);
    const projects = [".", ...PROJECTS.filter((project) => reached.some((file) => file.startsWith(`${project}/`)))];
    const files = [...new Set([...reached, ...projects.map(manifestOf)])];
    const facts = files.map((file) => this.#factsOf(file));
    const digest = digestOfValue([
      [process.version, process.platform, process.arch],
      files.map((file, index) => [file, facts[index]?.digest]),
      this.#packagesOf(projects, facts),
      this.#variablesOf(facts),
    ]);
    const isUntouched = (file: string): boolean => changeTimeOf(this.#root, file) === this.#changeTimes.get(file);
    return [...files, LOCKFILE].every(isUntouched) ? digest : undefined;
  }

  #packagesOf(projects: readonly string[], facts: readonly FileFacts[]): string[] {
    const lockfile = this.#lockfile ?? parseLockfile(this.#graph.bytesOf(LOCKFILE).toString());
    this.#lockfile = lockfile;
    const named = new Set(facts.flatMap(({ packages }) => packages));
    return projects.flatMap((project) =>
      lockedPackages(lockfile, project, (name) => WITH_ALL_DEPENDENCIES.includes(project) || named.has(name)),
    );
  }

  #variablesOf(facts: readonly FileFacts[]): string[] {
    const names = new Set(["NODE_OPTIONS", ...facts.flatMap(({ variables }) => variables)]);
    const set = [...names].filter((name) => this.#env[name] !== undefined && !IGNORED_VARIABLES.test(name));
    return set.map((name) => `${name}=${this.#env[name]}`);
  }

  #factsOf(file: string): FileFacts {
    const facts = this.#facts.get(file) ?? this.#readFacts(file);
    this.#facts.set(file, facts);
    return facts;
  }

  #readFacts(file: string): FileFacts {
    const code = this.#graph.codeOf(file);
    if (code !== undefined) {
      const matches = (pattern: RegExp): string[] => [...new Set(code.match(pattern))];
      return { digest: digestOfValue(code), packages: matches(PACKAGE_NAME), variables: matches(VARIABLE_NAME) };
    }
    const bytes = this.#graph.bytesOf(file);
    const digest = MANIFESTS.includes(file) ? digestOfManifest(bytes) : hash("sha256", bytes);
    return { digest, packages: [], variables: [] };
  }
}

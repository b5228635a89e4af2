// Finds the files that a test imports, starts or reads. In doubt a file counts, because a missed one could hide a failure.
import { existsSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { transformSync } from "esbuild";
import type { TestJob } from "./jobs.ts";
import { dataFilesIn, entryPoints, sourcesIn } from "./references.ts";
import { isTestFile } from "./suites.ts";

/** The script that loads the tests of a job, and its settings. */
const runnerOf = ({ mode }: TestJob): string[] =>
  mode === "solidity"
    ? ["scripts/suites/solidity.ts"]
    : ["scripts/suites/mocha-worker.ts", ".mocharc.json", "test/lib/seed.ts"];

/** Inputs that no import or literal path shows: the sources of generated files, and files with computed paths. */
const IMPLIED: readonly (readonly [user: RegExp, inputs: RegExp])[] = [
  [/^contracts\/src\//, /^(hardhat\.config|scripts\/generate|scripts\/contracts\/compiled)\.ts$/],
  [/^(hardhat\.config|test\/onchain\/lib\/compile)\.ts$/, /^(contracts\/.*\.(sol|br|json)|ignition\/.*(?<!\.md))$/],
  [/^test\/solidity\//, /^test\/vectors\//],
  [/^vm\/src\/pool\/entry\.ts$/, /^(scripts\/bundle\/executor\.ts|vm\/tsconfig\.json|tsconfig\.base\.json)$/],
  [/^subgraph\//, /^(subgraph\/(src\/.*|[^/]+\.(graphql|yaml|json))|contracts\/src\/index\.ts|scripts\/prepare\.ts)$/],
  [/^test\/contracts\/lib\/rehearsal\.ts$/, /^scripts\/contracts-\w+\.ts$/],
];

/** These scripts serve all tests. The files that they name, of the app, the worker or geth, belong to other tests. */
const NOT_FOLLOWED = /^scripts\/(prepare|bundle\/bundle|suites\/mocha-worker)\.ts$/;
const ASSEMBLY_SCRIPT = /\/assembly\/|^subgraph\/src\//;

/** Whether Node runs the file as TypeScript, so that its types and comments have no effect. */
const isModule = (file: string): boolean => file.endsWith(".ts") && !ASSEMBLY_SCRIPT.test(file);
const isData = (file: string): boolean => !isModule(file) && !isTestFile(file) && !file.endsWith(".md");

/** The folder two levels below the root that contains a file, such as `vm/test/`. */
const areaOf = (file: string): string | undefined => /^[^/]+\/[^/]+\//.exec(file)?.[0];

function withoutTypesAndComments(source: string): string {
  const tsconfigRaw = { compilerOptions: { verbatimModuleSyntax: true } };
  try {
    return transformSync(source, { loader: "ts", minifyWhitespace: true, tsconfigRaw, logLevel: "silent" }).code;
  } catch {
    // The test will report the syntax error.
    return source;
  }
}

/** The files of a work tree and the references between them. */
export class InputGraph {
  readonly #root: string;
  readonly #files: readonly string[];
  readonly #fileSet: ReadonlySet<string>;
  readonly #entryPoints: ReadonlyMap<string, string>;
  readonly #dataByArea: ReadonlyMap<string | undefined, readonly string[]>;
  readonly #code = new Map<string, string | undefined>();
  readonly #references = new Map<string, readonly string[]>();

  constructor(root: string, files: readonly string[]) {
    this.#root = root;
    this.#files = files;
    this.#fileSet = new Set(files);
    this.#entryPoints = entryPoints(root);
    this.#dataByArea = Map.groupBy(files.filter(isData), areaOf);
  }

  /** The job's test files, and every file that they reach. */
  inputsOf(job: TestJob): string[] {
    const reached = new Set([...job.files, ...runnerOf(job)]);
    const areas = new Set<string | undefined>([undefined]);
    const rules = new Set(IMPLIED);
    for (const file of reached) {
      for (const other of this.#referencesOf(file)) reached.add(other);
      for (const rule of [...rules].filter(([user]) => user.test(file))) {
        rules.delete(rule);
        for (const other of this.#files) if (rule[1].test(other)) reached.add(other);
      }
      // Code often reads the data around it by a computed path.
      const area = areaOf(file);
      if (areas.has(area) || !(isModule(file) || isTestFile(file))) continue;
      areas.add(area);
      for (const other of this.#dataByArea.get(area) ?? []) reached.add(other);
    }
    return [...reached].filter((file) => this.#fileSet.has(file)).sort();
  }

  /** Empty for a file that has been deleted meanwhile. */
  bytesOf(file: string): Buffer {
    const path = join(this.#root, file);
    return existsSync(path) ? readFileSync(path) : Buffer.alloc(0);
  }

  /** The text of a source file, as far as it has an effect. Undefined for any other file. */
  codeOf(file: string): string | undefined {
    if (!this.#code.has(file) && /\.(ts|mjs|sol)$/.test(file) && this.#fileSet.has(file)) {
      const source = this.bytesOf(file).toString();
      this.#code.set(file, isModule(file) ? withoutTypesAndComments(source) : source);
    }
    return this.#code.get(file);
  }

  #referencesOf(file: string): readonly string[] {
    const references = this.#references.get(file) ?? this.#findReferences(file);
    this.#references.set(file, references);
    return references;
  }

  #findReferences(file: string): string[] {
    const code = this.codeOf(file);
    if (code === undefined || NOT_FOLLOWED.test(file)) return [];
    const named = sourcesIn(code, file, this.#entryPoints, this.#fileSet);
    const data = dataFilesIn(code, file, this.#files).filter(isData);
    if (/(^|\/)test\//.test(file)) return [...named, ...data, ...this.#inNamedFolders(code, file).filter(isData)];
    // The product cites pages of the manual, and its configuration names tests. It reads neither.
    return [...named, ...data].filter((other) => !other.endsWith(".md") && !isTestFile(other));
  }

  /** The files in each folder with which a template literal begins, as in `examples/${name}`. */
  #inNamedFolders(code: string, file: string): string[] {
    const prefixes = [...code.matchAll(/`([./]*\w[\w./-]*\/)[\w.-]*\$\{/g)].map(([, prefix = ""]) => prefix);
    const folders = prefixes.flatMap((prefix) => [prefix, posix.join(posix.dirname(file), prefix)]);
    return folders.flatMap((folder) => this.#files.filter((other) => other.startsWith(folder)));
  }
}

import { globSync, readFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { isInternal } from "../lib/internal.ts";
import { at, PROJECTS, ROOT } from "../lib/workspace.ts";

/** Which of our packages each may use: the dependencies run one way. Sideways is as wrong as back. */
const MAY_USE: ReadonlyMap<string, readonly string[]> = new Map([
  ["contracts", []],
  ["vm", []],
  ["sdk", ["contracts", "vm"]],
  ["cli-kit", ["sdk"]],
  ["storage-node", ["contracts", "vm", "sdk"]],
  ["worker-node", ["contracts", "vm", "sdk", "cli-kit", "storage-node"]],
  ["network-node", ["contracts", "vm", "sdk", "cli-kit", "storage-node"]],
  ["pay-node", ["contracts", "vm", "sdk", "cli-kit"]],
  ["cli", ["contracts", "vm", "sdk", "cli-kit", "storage-node", "worker-node", "network-node", "pay-node", "examples"]],
  ["subgraph", ["contracts", "vm", "sdk", "cli-kit", "worker-node", "cli"]],
]);

const IMPORT = /\b(?:from|import|require|import\.meta\.resolve)\s*\(?\s*["']([^"']+)["']/g;

/** Module names that a source imports, exports from or resolves. */
export const importsOf = (source: string): string[] => [...source.matchAll(IMPORT)].map((match) => match[1] ?? "");

/** Why an import in a file of a package is wrong, or undefined when it is right. */
export function wrongImport(folder: string, file: string, target: string): string | undefined {
  const own = at(folder);
  if (target.startsWith(".")) {
    const path = resolve(dirname(file), target);
    if (path.startsWith(`${own}/`)) return undefined;
    return `imports ${target}, outside of its package: import the package by name`;
  }
  const used = /^@conun\/([^/]+)/.exec(target)?.[1];
  if (used === undefined || used === folder || MAY_USE.get(folder)?.includes(used)) return undefined;
  return `imports @conun/${used}, but ${folder} comes before it (contracts, vm -> sdk -> cli-kit, storage-node -> worker-node, network-node, pay-node -> cli -> subgraph)`;
}

/** TypeScript of a package, without what is made from other things. */
const sourcesOf = (folder: string): string[] =>
  globSync(`${folder}/{src,node}/**/*.ts`, { cwd: ROOT, exclude: (path) => path.includes("generated") });

/** Imports against the direction of the packages, or past a package's entry points. */
export function importProblems(): string[] {
  return [...MAY_USE.keys()].flatMap((folder) =>
    sourcesOf(folder).flatMap((file) =>
      importsOf(readFileSync(at(file), "utf8"))
        .map((target) => wrongImport(folder, at(file), target))
        .filter((problem) => problem !== undefined)
        .map((problem) => `${file} ${problem}`),
    ),
  );
}

/** What users copy from: the manual, the READMEs and the example programs. */
const EXAMPLES = ["README.md", "*/README.md", "docs/**/*.md", "examples/**/*.{ts,js,mjs,md}"];

/** The imports of internal entry points in an example, which would break in a user's project at the next release. */
export const internalImports = (file: string, text: string): string[] =>
  importsOf(text)
    .filter(isInternal)
    .map((target) => `${file} imports ${target}, which is not offered to users: use a public entry point`);

export const exampleProblems = (): string[] =>
  globSync(EXAMPLES, { cwd: ROOT, exclude: (path) => path.includes("node_modules") }).flatMap((file) =>
    internalImports(file, readFileSync(at(file), "utf8")),
  );

interface Manifest {
  readonly name: string;
  readonly scripts?: Readonly<Record<string, string>>;
  readonly packageManager?: string;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

/** The root's link to the SDK, for installs from the git address. pnpm-workspace.yaml overrides it. */
const SDK_LINK = "file:dist/sdk";

const dependenciesOf = (manifest: Manifest): [name: string, version: string][] =>
  Object.entries({ ...manifest.dependencies, ...manifest.devDependencies, ...manifest.optionalDependencies }).filter(
    ([, version]) => version !== SDK_LINK,
  );

/** pnpm would run its own command instead of a script with one of these names. */
const PNPM_COMMANDS = new Set(
  [
    "add audit change deploy exec install link list outdated pack patch prune publish rebuild remove setup store update",
    "version why",
  ].flatMap((names) => names.split(" ")),
);

/** What is wrong with a package.json: ranges instead of versions, names that pnpm takes, a field that breaks the set-up. */
export function manifestProblems(file: string, manifest: Manifest): string[] {
  const problems: string[] = [];
  for (const [name, version] of dependenciesOf(manifest)) {
    const exact = /^(npm:.+@)?\d+\.\d+\.\d+(-[\w.]+)?$/.test(version) || version === "workspace:*";
    if (!exact) problems.push(`${file}: ${name} is "${version}": give one exact version`);
  }
  for (const name of Object.keys(manifest.scripts ?? {})) {
    if (PNPM_COMMANDS.has(name)) problems.push(`${file}: script "${name}" has the name of a pnpm command`);
  }
  if (manifest.packageManager !== undefined) problems.push(`${file}: packageManager breaks the install with npx pnpm`);
  return problems;
}

export function allManifestProblems(): string[] {
  return ["", ...PROJECTS].flatMap((folder) => {
    const path = at(folder, "package.json");
    const manifest = JSON.parse(readFileSync(path, "utf8")) as Manifest;
    return manifestProblems(relative(ROOT, path), manifest);
  });
}

/** Dependencies that exist once: two versions of them would mean two incompatible sets of types. */
export function versionProblems(): string[] {
  const seen = new Map<string, { version: string; file: string }>();
  const problems: string[] = [];
  for (const folder of ["", ...PROJECTS]) {
    const file = join(folder, "package.json");
    const manifest = JSON.parse(readFileSync(at(file), "utf8")) as Manifest;
    for (const [name, version] of dependenciesOf(manifest)) {
      const first = seen.get(name);
      if (first === undefined) seen.set(name, { version, file });
      else if (first.version !== version)
        problems.push(`${name} is ${version} in ${file}, ${first.version} in ${first.file}`);
    }
  }
  return problems;
}

// Builds what other scripts read, when it is out of date: `node scripts/prepare.ts contracts|subgraph|app|packages|executor ...`.
// Prints to stderr only, so that a script's standard output stays its own.
import { createHash } from "node:crypto";
import { existsSync, globSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { executorOfCheckout } from "../vm/src/pool/entry.ts";
import { packedProblem, readBuild, readPacked } from "./contracts/compiled.ts";
import { PACKED } from "./contracts/pack-format.ts";
import { withLock } from "./lib/lock.ts";
import { main } from "./lib/main.ts";
import { mustRun } from "./lib/run.ts";
import { at, bin, EXECUTOR, PACKAGES, ROOT } from "./lib/workspace.ts";

interface Product {
  readonly name: string;
  /** Files that it is built from, by pattern. */
  readonly sources: readonly string[];
  /** What is there once it was built. */
  readonly result: string;
  readonly build: () => Promise<void>;
}

const CONTRACTS: Product = {
  name: "contracts",
  sources: [
    "contracts/**/*.sol",
    "ignition/parameters/*.json5",
    "hardhat.config.ts",
    "package.json",
    "contracts/package.json",
    "scripts/generate.ts",
    "scripts/contracts/compiled.ts",
    PACKED,
  ],
  result: "contracts/src/generated/abi/index.ts",
  build: async () => {
    const packed = await readPacked();
    if (packed === undefined) await prepareArtifacts();
    else process.stderr.write("Unpacking the compiled contracts.\n");
    const { generate } = await import("./generate.ts");
    await generate(packed ?? readBuild());
  },
};

const SUBGRAPH: Product = {
  name: "subgraph",
  sources: [
    "subgraph/src/**/*.ts",
    "subgraph/schema.graphql",
    "subgraph/subgraph.yaml",
    "subgraph/package.json",
    "contracts/src/generated/abi/*.json",
  ],
  result: "subgraph/build/subgraph.yaml",
  build: () =>
    building("subgraph", async () => {
      for (const command of ["codegen", "build"]) {
        await mustRun(at("subgraph", "node_modules", ".bin", "graph"), [command], { cwd: at("subgraph") });
      }
    }),
};

const APP: Product = {
  name: "app",
  sources: [
    "app/{src,public,scripts}/**/*",
    "app/{index.html,package.json,vite.config.ts}",
    "worker-node/src/fleet/{framing,public/protocol}.ts",
    "{contracts,vm,sdk}/src/**/*.{ts,json}",
  ],
  result: "app/app.tar.gz",
  build: () => building("app", () => mustRun(process.execPath, ["scripts/build.ts"], { cwd: at("app") })),
};

const NPM_PACKAGES: Product = {
  name: "packages",
  sources: [
    ...APP.sources,
    `{${PACKAGES.join(",")}}/{src/**/*,package.json,tsup.config.ts}`,
    "examples/*/*.wasm",
    "scripts/{build.ts,lib/*,bundle/*}",
    "pnpm-lock.yaml",
  ],
  result: "cli/dist/main.js",
  build: () => building("packages", () => mustRun(process.execPath, ["scripts/build.ts"])),
};

/** Milliseconds between two signs that something is still being built. */
const SIGN_MS = 20_000;

/** Does what takes long, and says so. */
async function building(name: string, work: () => Promise<unknown>): Promise<void> {
  process.stderr.write(`Building the ${name}: this may take minutes.\n`);
  const began = Date.now();
  const sign = setInterval(() => {
    process.stderr.write(`Building the ${name}: ${Math.round((Date.now() - began) / 1000)} s\n`);
  }, SIGN_MS);
  await work().finally(() => clearInterval(sign));
}

/** Folders without sources; typechain names some of its own after the files of contracts. */
const isSkipped = (path: string): boolean => /(^|\/)(node_modules|typechain)$/.test(path);

const filesOf = ({ sources }: Product): string[] =>
  globSync([...sources], { cwd: ROOT, exclude: isSkipped }).filter((path) => statSync(at(path)).isFile());

function digestOf(product: Product): string {
  const hash = createHash("sha256");
  for (const path of filesOf(product).sort()) hash.update(JSON.stringify([path, readFileSync(at(path), "utf8")]));
  return hash.digest("hex");
}

/** Builds a product unless nothing changed since the last time. */
async function prepare(product: Product): Promise<void> {
  const stamp = at("cache", `${product.name}.stamp`);
  const isCurrent = (): boolean =>
    existsSync(at(product.result)) && existsSync(stamp) && readFileSync(stamp, "utf8") === digestOf(product);
  if (isCurrent()) return;
  await withLock(at("cache", `${product.name}.lock.db`), async () => {
    if (isCurrent()) return;
    const digest = digestOf(product);
    await product.build();
    writeFileSync(stamp, digest);
  });
}

/** The files that the TypeScript of @conun/contracts is made from. */
export const contractSources = (): string[] => filesOf(CONTRACTS);

/** Contracts that count their lines are not those that are deployed. */
const NOT_COUNTED = { HARDHAT_COVERAGE: "false" };

/** Writes the TypeScript of @conun/contracts where it is out of date; compiles only if the packed contracts are, too. */
export const prepareContracts = (): Promise<void> => prepare(CONTRACTS);

/** Makes Hardhat's own artifacts/, for what runs inside of Hardhat: Solidity tests, Ignition, storage layouts. */
export async function prepareArtifacts(): Promise<void> {
  await withLock(at("cache", "artifacts.lock.db"), async () => {
    if ((await packedProblem()) === undefined) return;
    await building("contracts", () => mustRun(bin("hardhat"), ["build", "--no-tests"], { env: NOT_COUNTED }));
  });
}

/** Builds the subgraph, and before it the contracts, where they are out of date. */
export async function prepareSubgraph(): Promise<void> {
  await prepareContracts();
  await prepare(SUBGRAPH);
}

/** Builds the web app, and before it the contracts, where they are out of date. */
export async function prepareApp(): Promise<void> {
  await prepareContracts();
  await prepare(APP);
}

/** Builds the npm packages, and before them the contracts, where they are out of date. */
export async function preparePackages(): Promise<void> {
  await prepareContracts();
  await prepare(NPM_PACKAGES);
}

/** Bundles the pool's executor where it is out of date: whatever runs from the sources then starts that one. */
export async function prepareExecutor(): Promise<void> {
  if (executorOfCheckout(at("vm", "src"), EXECUTOR) === EXECUTOR) return;
  await (await import("./bundle/executor.ts")).bundleExecutor();
  // Its process would stay as long as ours.
  await (await import("esbuild")).stop();
}

/** What is built, by the name that scripts call it. */
export const products: Readonly<Record<string, () => Promise<void>>> = {
  contracts: prepareContracts,
  subgraph: prepareSubgraph,
  app: prepareApp,
  packages: preparePackages,
  executor: prepareExecutor,
};

if (import.meta.url === pathToFileURL(process.argv[1] ?? "").href) {
  await main(async () => {
    for (const name of process.argv.slice(2)) await products[name]?.();
  });
}

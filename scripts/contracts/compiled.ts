// The compiled contracts: as Hardhat leaves them in artifacts/, and as they come with the repository, in one file.
import { createHash } from "node:crypto";
import { existsSync, globSync, readFileSync, writeFileSync } from "node:fs";
import { join, sep } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { brotliCompressSync, constants } from "node:zlib";
import { ROOT } from "../lib/workspace.ts";
import { readCompilations } from "./compilation.ts";
import { type Artifact, PACKED, type Packed, type Places, unpack } from "./pack-format.ts";

export const PACK_AGAIN = "run `npx -y pnpm@12 contracts:pack`, and commit it";

/** Packages that decide the code: the compiler, what names the sources for it, and what these import. */
const TOOLS = ["solc", "hardhat", "@openzeppelin/contracts"];

const filesOf = (root: string, pattern: string): string[] =>
  globSync(pattern, { cwd: root, exclude: (path) => /(^|[\\/])(node_modules|generated)$/.test(path) })
    .map((path) => path.replaceAll(sep, "/"))
    .sort();

/** Digest of all that decides the bytecode: the Solidity, the versions of the tools, the compiler's settings. */
async function sourcesDigest(root: string): Promise<string> {
  const read = (path: string): string => readFileSync(join(root, path), "utf8");
  const { devDependencies } = JSON.parse(read("package.json")) as { devDependencies: Record<string, string> };
  const { default: config } = await import("../../hardhat.config.ts");
  const { profiles } = config.solidity as unknown as { profiles: { default: { compilers: { settings: unknown }[] } } };
  const decisive = [
    filesOf(root, "contracts/**/*.sol").map((path) => [path, read(path)]),
    TOOLS.map((name) => devDependencies[name]),
    profiles.default.compilers.map(({ settings }) => settings),
  ];
  return createHash("sha256").update(JSON.stringify(decisive)).digest("hex");
}

/** The compiler names immutables by numbers that depend on what else it compiled in that run: here they count from 0. */
function numbered(immutables: Artifact["immutableReferences"] = {}): Artifact["immutableReferences"] {
  const first = (places: Places): number => places[0]?.start ?? 0;
  return Object.fromEntries(
    Object.values(immutables)
      .sort((a, b) => first(a) - first(b))
      .entries(),
  );
}

/** What Hardhat has built of our own contracts, without what tells one run of the compiler from another. */
export function readBuild(root = ROOT, folder = "artifacts"): Artifact[] {
  return (
    filesOf(root, `${folder}/contracts/**/*.sol/*.json`)
      .map((path) => JSON.parse(readFileSync(join(root, path), "utf8")) as Artifact)
      // Hardhat keeps what it made of sources that are gone.
      .filter(({ sourceName }) => existsSync(join(root, sourceName)))
      .map((artifact) => {
        const { contractName, sourceName, abi, bytecode, deployedBytecode } = artifact;
        const { linkReferences, deployedLinkReferences, immutableReferences } = artifact;
        const links = { linkReferences, deployedLinkReferences, immutableReferences: numbered(immutableReferences) };
        return { contractName, sourceName, abi, bytecode, deployedBytecode, ...links };
      })
  );
}

/** The contracts that came with the repository; undefined unless they are those of its sources. */
export async function readPacked(root = ROOT): Promise<readonly Artifact[] | undefined> {
  const packed = unpack(root);
  return packed?.sources === (await sourcesDigest(root)) ? packed.artifacts : undefined;
}

/** Writes Hardhat's build, which has to be that of the sources, into the file. */
export async function pack(root = ROOT, folder = "artifacts"): Promise<void> {
  const packed: Packed = {
    sources: await sourcesDigest(root),
    artifacts: readBuild(root, folder),
    compilations: readCompilations(join(root, folder)),
  };
  // A window that holds all of it: ABIs and code repeat one another from afar.
  const params = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 };
  writeFileSync(join(root, PACKED), brotliCompressSync(JSON.stringify(packed), { params }));
}

/** How the file differs from Hardhat's build of the sources; undefined if it does not. */
export async function packedProblem(root = ROOT, folder = "artifacts"): Promise<string | undefined> {
  const packed = await readPacked(root);
  if (packed === undefined) return `${PACKED} is not made from these sources: ${PACK_AGAIN}.`;
  const built = readBuild(root, folder);
  const beyond = (some: readonly Artifact[], others: readonly Artifact[]): string[] =>
    some.filter((one) => !others.some((other) => isDeepStrictEqual(one, other))).map((one) => one.contractName);
  const names = [...new Set([...beyond(built, packed), ...beyond(packed, built)])];
  return names.length === 0 ? undefined : `${PACKED} differs from the build in ${names.join(", ")}: ${PACK_AGAIN}.`;
}

/** Like {@link packedProblem}, but also compares source maps and input digests, which only a clean build reproduces. */
export async function cleanBuildProblem(root: string, folder: string): Promise<string | undefined> {
  const problem = await packedProblem(root, folder);
  if (problem !== undefined) return problem;
  if (isDeepStrictEqual(unpack(root)?.compilations, readCompilations(join(root, folder)))) return undefined;
  return `${PACKED} differs from the build in its source maps or input digests: ${PACK_AGAIN}.`;
}

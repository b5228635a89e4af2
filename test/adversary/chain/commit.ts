import { execFileSync } from "node:child_process";
import { existsSync, globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import type { Artifact } from "@nomicfoundation/ignition-core";

const require = createRequire(import.meta.url);
export const ROOT = join(import.meta.dirname, "../../..");
export const CACHE = join(ROOT, "cache/adversary");

/** The folder in which contracts, deployment and parameters of a commit lie, as git has them. */
export function folderOf(commit: string): string {
  const folder = join(CACHE, commit);
  if (existsSync(join(folder, "ignition"))) return folder;
  const archive = execFileSync("git", ["archive", commit, "contracts", "ignition"], { cwd: ROOT, maxBuffer: 2 ** 28 });
  mkdirSync(folder, { recursive: true });
  execFileSync("tar", ["-x", "-C", folder], { input: archive });
  return folder;
}

interface Output {
  readonly errors?: { severity: string; formattedMessage: string }[];
  readonly contracts: Record<string, Record<string, { abi: unknown[]; evm: { bytecode: { object: string } } }>>;
}

/** A contract of a commit, compiled with today's settings when it is first asked for. */
export async function compiled(folder: string, contractName: string): Promise<Artifact> {
  const file = join(folder, `${contractName}.json`);
  if (existsSync(file)) return JSON.parse(readFileSync(file, "utf8")) as Artifact;
  const [sourceName] = globSync(`contracts/*/${contractName}.sol`, { cwd: folder });
  if (sourceName === undefined) throw new Error(`The commit has no contract ${contractName}.`);
  process.stderr.write(`Compiling ${sourceName} ...\n`);
  const read = (path: string) =>
    readFileSync(path.startsWith("@") ? require.resolve(path) : join(folder, path), "utf8");
  const { default: config } = await import("../../../hardhat.config.ts");
  const { settings } = (config.solidity as unknown as { profiles: { production: { settings: object } } }).profiles
    .production;
  const input = {
    language: "Solidity",
    sources: { [sourceName]: { content: read(sourceName) } },
    settings: { ...settings, outputSelection: { [sourceName]: { [contractName]: ["abi", "evm.bytecode.object"] } } },
  };
  const solc = require("solc") as { compile(input: string, callbacks: object): string };
  const imports = { import: (path: string) => ({ contents: read(path) }) };
  const output = JSON.parse(solc.compile(JSON.stringify(input), imports)) as Output;
  const error = output.errors?.find(({ severity }) => severity === "error");
  const contract = output.contracts?.[sourceName]?.[contractName];
  if (contract === undefined) throw new Error(error?.formattedMessage ?? `${sourceName} has no ${contractName}.`);
  const bytecode = `0x${contract.evm.bytecode.object}`;
  const artifact = { contractName, sourceName, abi: contract.abi, bytecode, linkReferences: {} };
  writeFileSync(file, JSON.stringify(artifact));
  return artifact as Artifact;
}

// The record of a solc job that lets a later job with the same input reuse its code.
import { hash } from "node:crypto";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { CompilerInput, CompilerOutput, SolidityBuildInfo, SolidityBuildInfoOutput } from "hardhat/types/solidity";
import type { Artifact, Compilation } from "./pack-format.ts";

const compilerDigest = (version: string, { settings }: CompilerInput): string =>
  hash("sha256", JSON.stringify([version, { ...settings, outputSelection: undefined }]));

const sourceDigest = ({ sources }: CompilerInput, name: string): string => hash("sha256", sources[name]?.content ?? "");

/** The jobs whose build info is in an artifacts folder. */
export function readCompilations(folder: string): Compilation[] {
  const read = (path: string): unknown => JSON.parse(readFileSync(join(folder, path), "utf8"));
  return globSync("build-info/*.output.json", { cwd: folder }).map((path) => {
    const { solcLongVersion, input } = read(path.replace(".output.json", ".json")) as SolidityBuildInfo;
    const { output } = read(path) as SolidityBuildInfoOutput;
    const sources = Object.entries(output.sources).sort(([, a], [, b]) => a.id - b.id);
    const sourceMaps: Record<string, [string, string]> = {};
    for (const [source, contracts] of Object.entries(output.contracts ?? {})) {
      if (!source.startsWith("project/")) continue;
      for (const [name, { evm }] of Object.entries(contracts)) {
        if (!evm?.bytecode?.object || !evm.deployedBytecode) continue;
        sourceMaps[`${source}:${name}`] = [evm.bytecode.sourceMap, evm.deployedBytecode.sourceMap];
      }
    }
    return {
      compiler: compilerDigest(solcLongVersion, input),
      sources: Object.fromEntries(sources.map(([name]) => [name, sourceDigest(input, name)])),
      sourceMaps,
    };
  });
}

/** Whether a recorded job compiled every source of this input, with the same compiler and settings. */
export const coversInput = (compilation: Compilation, version: string, input: CompilerInput): boolean =>
  compilation.compiler === compilerDigest(version, input) &&
  Object.keys(input.sources).every((name) => compilation.sources[name] === sourceDigest(input, name));

/** Adds the code of a recorded job to the output of an analysis-only job. */
export function restoreCode(output: CompilerOutput, compilation: Compilation, artifacts: readonly Artifact[]): void {
  // A job with fewer sources numbers them differently. The id is the third field of a source map entry.
  const ids = Object.keys(compilation.sources).map((name) => output.sources[name]?.id);
  const renumber = (sourceMap: string): string =>
    sourceMap.replace(
      /((?:^|;)[^:;]*:[^:;]*:)(\d+)/g,
      (_, range: string, id: string) => range + (ids[Number(id)] ?? id),
    );
  for (const artifact of artifacts) {
    const source = `project/${artifact.sourceName}`;
    const evm = output.contracts?.[source]?.[artifact.contractName]?.evm;
    if (evm === undefined) continue;
    const [creation, runtime] = compilation.sourceMaps[`${source}:${artifact.contractName}`] ?? ["", ""];
    Object.assign(evm, {
      bytecode: {
        object: artifact.bytecode.slice(2),
        sourceMap: renumber(creation),
        linkReferences: artifact.linkReferences,
      },
      deployedBytecode: {
        object: artifact.deployedBytecode.slice(2),
        sourceMap: renumber(runtime),
        linkReferences: artifact.deployedLinkReferences,
        immutableReferences: artifact.immutableReferences,
      },
    });
  }
}

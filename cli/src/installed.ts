// What the commands need beside their code, wherever it is: files of packages, or the inside of a single executable.
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { getAsset, isSea } from "node:sea";
import { fileURLToPath } from "node:url";
import { unpackedAsset } from "@conun/cli-kit/internal";
import { raytraceProgram } from "@conun/examples/raytrace/tiles";
import { conunPaths } from "@conun/sdk/node";
import manifest from "../package.json" with { type: "json" };
import { cliError } from "./errors.ts";
import { EVAL } from "./eval.ts";
import { pathText } from "./output/words.ts";

export const VERSION: string = manifest.version;

/** Arguments that have this Node run a script given as text. It finds modules by `process.getBuiltinModule`. */
export const evalArguments = (code: string): string[] => [isSea() ? EVAL : "--eval", code];

export async function raytracer(): Promise<Uint8Array> {
  return isSea() ? new Uint8Array(getAsset("raytrace.wasm")) : readFile(raytraceProgram);
}

/** Path of a program to try things with, which counts primes, as one types it here. */
export function primesPath(): string {
  const beside = import.meta.url.endsWith(".ts") ? "../../examples/primes/primes.wasm" : "./primes.wasm";
  const path = isSea() ? unpacked("primes.wasm", "primes.wasm") : fileURLToPath(new URL(beside, import.meta.url));
  return pathText(path);
}

const ANVIL = process.platform === "win32" ? "anvil.exe" : "anvil";

/** Path of the local chain's program. Throws CliError `CHAIN_NOT_STARTED` if it is missing. */
export function anvilProgram(): string {
  if (isSea()) return unpacked("anvil", ANVIL);
  const near = createRequire(createRequire(import.meta.url).resolve("@foundry-rs/anvil/package.json"));
  const name = `@foundry-rs/anvil-${process.platform}-${process.arch === "x64" ? "amd64" : process.arch}`;
  try {
    return near.resolve(`${name}/bin/${ANVIL}`);
  } catch (cause) {
    throw cliError("CHAIN_NOT_STARTED", `The local chain is not installed for this platform: ${name} is missing.`, {
      hint: "Reinstall with optional dependencies, or use another chain with --rpc.",
      cause,
    });
  }
}

function unpacked(asset: string, name: string): string {
  try {
    return unpackedAsset(asset, name);
  } catch (cause) {
    throw cliError("CHAIN_NOT_STARTED", `${name} cannot be unpacked into ${conunPaths().cache}.`, {
      hint: "Free some space there, or choose another cache folder (XDG_CACHE_HOME on Linux).",
      cause,
    });
  }
}

import { existsSync, rmSync, writeFileSync } from "node:fs";
import { cp } from "node:fs/promises";
import { join } from "node:path";
import { conunPaths } from "@conun/sdk/node";
import { withLock } from "../../../scripts/lib/lock.ts";
import { at } from "../../../scripts/lib/workspace.ts";
import { digestOf } from "../../../sdk/src/node/packages/download.ts";
import { SAVES_BYTECODE } from "../../../test/lib/python-requirements.ts";
import { run, useContainerNetwork } from "./containers.ts";

const CONDA = ["python=3.12", "pytorch-cpu", "torchvision", "pip"];
const PYPI = ["timm", "transformers"];
/** The environment that computes the expected results. It is installed once per machine, and cannot be moved. */
const PREFIX = join(conunPaths().cache, "tests", digestOf(JSON.stringify([CONDA, PYPI])).slice(0, 16));

const host = (command: string, args: string[], input?: string | Buffer, env = {}) =>
  run("micromamba", ["run", "--prefix", PREFIX, command, ...args], input, { ...SAVES_BYTECODE, ...env });

async function install(): Promise<void> {
  const marker = join(PREFIX, "complete");
  if (existsSync(marker)) return;
  rmSync(PREFIX, { recursive: true, force: true });
  run("micromamba", ["create", "-y", "--prefix", PREFIX, "--override-channels", "-c", "conda-forge", ...CONDA]);
  host("pip", ["install", "--no-compile", ...PYPI]);
  writeFileSync(marker, "");
}

/** The interpreter of that environment. */
export async function pythonWithTorch(): Promise<string> {
  await withLock(`${PREFIX}.lock.db`, install);
  return join(PREFIX, "bin/python");
}

export const jsonLines = (text: Buffer | string) =>
  String(text)
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));

export const distance = (a: number[], b: number[]) =>
  Math.max(...a.map((value, i) => Math.abs(value - (b[i] as number))));

/** A container network, and PyTorch on this machine, for the enclosing suite. */
export function usePyTorchExamples() {
  before(pythonWithTorch);
  const { path, map } = useContainerNetwork();

  /** Copies an example into the network's folder. */
  async function copyOf(example: string) {
    await cp(at("examples", example), path(example), { recursive: true });
    const model = path(example, "model");
    const python = (script: string, input?: string | Buffer, args: string[] = []) =>
      host("python", [path(example, script), ...args], input, { DATA: model, OMP_NUM_THREADS: "1" });
    const download = (...words: string[]) => host("hf", ["download", ...words, "--local-dir", model]);
    return { python, download };
  }
  return { path, map, copyOf };
}

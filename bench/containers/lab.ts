// A local network whose two workers form the pool "lab", and the command that posts to it.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { Conun } from "@conun/sdk/node";
import { at } from "../../scripts/lib/workspace.ts";
import { type Dev, withDev } from "../lib/dev.ts";

export interface Lab extends Dev {
  readonly conun: Conun;
  /** For the benchmark's own files. */
  readonly folder: string;
}

export interface Mapped {
  /** From the start of the command until it has written all results. */
  readonly seconds: number;
  readonly outputs: readonly string[];
}

export async function withFolder<T>(work: (folder: string) => Promise<T>): Promise<T> {
  const folder = await mkdtemp(join(tmpdir(), "conun-containers-"));
  return work(folder).finally(() => rm(folder, { recursive: true, force: true }));
}

export const withLab = <T>(work: (lab: Lab) => Promise<T>): Promise<T> =>
  withFolder((folder) => withDev(0, (conun, dev) => work({ ...dev, conun, folder }), 2, ["--containers"]));

/** Runs `conun job map` in the pool, without spot checks. `onStart` gets the command's process id. */
export async function map(
  { env, folder }: Lab,
  job: { readonly program: readonly string[]; readonly command?: readonly string[] },
  inputs: readonly (string | Uint8Array)[],
  onStart?: (pid: number) => void,
): Promise<Mapped> {
  const place = await mkdtemp(join(folder, "job-"));
  const [from, out] = [join(place, "inputs"), join(place, "out")];
  await mkdir(from);
  await Promise.all(inputs.map((input, index) => writeFile(join(from, `${index}`), input)));
  const options = ["--pool", "lab", "--out", out, "--check", "0", "--yes"];
  const args = ["job", "map", ...job.program, from, ...options, ...(job.command ? ["--", ...job.command] : [])];

  const began = performance.now();
  const child = spawn(at("bin", "conun"), args, {
    env: { ...process.env, ...env },
    stdio: ["ignore", "ignore", "pipe"],
  });
  onStart?.(child.pid as number);
  const [log, [code]] = await Promise.all([text(child.stderr), once(child, "exit")]);
  const seconds = (performance.now() - began) / 1000;
  if (code !== 0) throw new Error(`conun ${args.join(" ")} ended with ${code}:\n${log}`);

  const files = (await readdir(out)).filter((name) => /^\d/.test(name));
  files.sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10));
  const outputs = await Promise.all(files.map((name) => readFile(join(out, name), "utf8")));
  if (outputs.length !== inputs.length) throw new Error(`${outputs.length} results for ${inputs.length} tasks`);
  await rm(place, { recursive: true });
  return { seconds, outputs };
}

// `conun job map` on waiting tasks, in this process.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { encryptKeystoreJsonSync, type Wallet } from "ethers";
import { run } from "../../cli/src/run.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { inputOf, outputOf } from "../../test/lib/simulation/waiting-program.ts";
import type { Network } from "./network.ts";
import { waitingRuntime } from "./waiting-runtime.ts";

export const LOCAL_THREADS = 8;
const PASSWORD = "a wallet of a benchmark";

export type Services = Pick<Network, "rpc" | "deployment"> & { readonly storage: string };

/** Writes the files of a `job map` into a new folder, and returns its arguments. Those from `--rpc` on suit any command. */
export function mapArguments(
  { rpc, deployment, storage }: Services,
  requester: Wallet,
  folder: string,
  lines: readonly string[],
): string[] {
  mkdirSync(folder);
  const file = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text, { mode: 0o600 });
    return join(folder, name);
  };
  const inputs = file("inputs.txt", `${lines.join("\n")}\n`);
  return [
    ...["job", "map", at("examples/primes/primes.wasm"), "--lines", inputs, "--yes"],
    ...["--rpc", rpc, "--storage", storage, "--deployment", file("deployment.json", JSON.stringify(deployment))],
    ...["--wallet", file("wallet.json", encryptKeystoreJsonSync(requester, PASSWORD, { scrypt: { N: 1024 } }))],
    ...["--password-file", file("password", PASSWORD)],
  ];
}

/**
 * Maps tasks of these durations, and returns the seconds until the command returns as it does on a terminal: with all
 * files written and checked. Throws if a file is missing or wrong.
 */
export async function mapWaitingTasks(
  services: Services,
  requester: Wallet,
  folder: string,
  durations: readonly number[],
): Promise<number> {
  const names = durations.map((_, task) => `${requester.address.slice(2, 8)}-${task}`);
  const inputs = durations.map((ms, task) => inputOf(`${names[task]}`, ms));
  const out = join(folder, "results");
  const args = [...mapArguments(services, requester, folder, inputs), "--out", out];
  const began = Date.now();
  const code = await run(args, { runtime: waitingRuntime(LOCAL_THREADS) });
  const seconds = (Date.now() - began) / 1000;
  if (code !== 0) throw new Error(`job map has exited with ${code}`);
  const [wrong] = wrongTasks(out, names);
  if (wrong !== undefined) throw new Error(`task ${wrong} is wrong`);
  return seconds;
}

/** The waiting tasks of these names whose file in a results folder is missing or wrong. */
export function wrongTasks(out: string, names: readonly string[]): number[] {
  const written = readdirSync(out).filter((name) => name.endsWith(".out"));
  const files = new Map(written.map((name) => [Number.parseInt(name, 10), join(out, name)]));
  return names.flatMap((name, task) => {
    const file = files.get(task);
    return file !== undefined && readFileSync(file, "utf8") === outputOf(name) ? [] : task;
  });
}

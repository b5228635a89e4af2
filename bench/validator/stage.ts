import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type MemberFolder, urlOf } from "@conun/network-node/internal";
import { filePassword, writeKeystore } from "@conun/sdk/node";
import { startStaff } from "../../cli/src/commands/network/staff.ts";
import type { Context } from "../../cli/src/globals.ts";
import { Upgrades } from "../../network-node/src/member/upgrades.ts";
import { found } from "../../network-node/test/lib/network.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { type Program, startCommand } from "../../test/lib/process.ts";
import type { BenchContext } from "../lib/report.ts";
import { poll } from "../network/members.ts";
import { capMemory, type MemoryCap } from "./memory-cap.ts";

export const CAP_BYTES = 2e9;

/** One validator under a memory cap, and two workers outside it. */
export interface Stage extends AsyncDisposable {
  readonly path: string;
  readonly folder: MemberFolder;
  readonly url: string;
  readonly validator: Program;
  /** Undefined where none can be set. */
  readonly cap: MemoryCap | undefined;
  readonly hasIndex: boolean;
  /** Runs a job with default options until it is final. @returns Its seconds. */
  job(): Promise<number>;
}

export async function openStage({ args, signal, log }: BenchContext): Promise<Stage> {
  await using stack = new AsyncDisposableStack();
  const path = mkdtempSync(join(tmpdir(), "conun-validator-"));
  stack.defer(() => rmSync(path, { recursive: true, force: true }));
  let cap: MemoryCap | undefined;
  try {
    cap = stack.use(capMemory(CAP_BYTES));
  } catch (error) {
    log(`NO MEMORY CAP: a memory cgroup cannot be made here (${(error as Error).message}). Run as root on Linux.`);
  }

  const [folder] = (await found(join(path, "test"), 1)) as [MemberFolder];
  const url = urlOf(folder.settings);
  const env = { ...process.env, CONUN_CONFIG_DIR: join(path, "config"), CONUN_DATA_DIR: join(path, "data") };
  const index = args.includes("no-index") ? ["--no-index"] : [];
  const [file, ...words] = [...(cap?.prefix ?? []), at("bin", "conun"), "network", "start", folder.path, ...index];
  const validator = startCommand(file as string, words, { name: "validator", folder: path, env });
  stack.defer(async () => void (await validator.end()));
  await validator.line();
  const indexState = async () => /the index has caught up|no index.*/.exec(validator.log)?.[0] ?? false;
  const state = index.length > 0 ? "no index" : await poll(500, indexState, signal);
  log(state);
  const member = { folder, url, upgrades: new Upgrades(folder) };
  const staff = await startStaff({ out: { note: log }, signal } as Context, member, { workers: 2, forgers: 0 });
  stack.defer(() => staff.stop());

  const [wallet, password] = [join(path, "wallet.json"), join(path, "password")];
  writeFileSync(password, "a wallet of a benchmark", { mode: 0o600 });
  await writeKeystore(wallet, folder.keys.account, [filePassword(password)]);
  const who = ["--network", url, "--wallet", wallet, "--password-file", password, "--yes"];
  let runs = 0;
  const job = async (): Promise<number> => {
    const began = performance.now();
    const words = ["job", "run", at("examples", "primes", "primes.wasm"), "--input", "-", "--final", ...who];
    const options = { name: "job", folder: path, env, input: `${1_000_000 + runs++}` };
    const command = startCommand(at("bin", "conun"), words, options);
    const interrupt = (): void => command.signal("SIGKILL");
    signal.addEventListener("abort", interrupt);
    const code = await command.ended.finally(() => signal.removeEventListener("abort", interrupt));
    if (code !== 0) throw new Error(`job run has failed:\n${command.log}\n${validator.log}`);
    return (performance.now() - began) / 1000;
  };
  const all = stack.move();
  const end = () => all.disposeAsync();
  return { path, folder, url, validator, cap, hasIndex: !state.startsWith("no"), job, [Symbol.asyncDispose]: end };
}

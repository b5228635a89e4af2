// Workers as processes of their own, set up by the commands of the manual.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, open, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { at } from "../../scripts/lib/workspace.ts";
import { command, type Variables } from "./commands.ts";

export interface KillableWorker {
  start(): Promise<void>;
  /** Ends it as a power failure would. */
  kill(): Promise<void>;
}

/** A staked worker with its own owner and default settings. It is not started. */
export async function createWorker(name: string, network: Variables): Promise<KillableWorker> {
  const folder = join(network.CONUN_CONFIG_DIR as string, name);
  const password = join(folder, "password");
  await mkdir(folder, { recursive: true });
  await writeFile(password, "a password for test tokens", { mode: 0o600 });
  const env = { ...network, CONUN_CONFIG_DIR: folder, CONUN_PASSWORD_FILE: password };
  const state = ["--state-dir", join(folder, "state")];
  const { address } = await command<{ address: string }>("conun", ["wallet", "new"], env);
  const { operator } = await command<{ operator: string }>("conun-worker", ["init", ...state], env);
  for (const account of [address, operator]) await command("conun", ["wallet", "fund", account], network);
  await command("conun-worker", ["stake", "setup", "2000", "--wallet-password-file", password, ...state], env);

  let child: ChildProcess | undefined;
  return {
    async start() {
      await using log = await open(join(folder, "log"), "a");
      child = spawn(at("bin", "conun-worker"), ["start", ...state], {
        env: { ...process.env, ...env },
        stdio: ["ignore", log.fd, log.fd],
        detached: true,
      });
    },
    async kill() {
      if (child?.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
      process.kill(-child.pid, "SIGKILL");
      await once(child, "exit");
    },
  };
}

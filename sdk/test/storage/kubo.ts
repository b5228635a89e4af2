import { execFile, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { until } from "../../../test/lib/until.ts";

export const hasKubo = (): boolean => spawnSync("ipfs", ["version"]).status === 0;

/** Starts an offline Kubo node with an empty repository. Its "test" profile listens on free loopback ports. */
export async function startKubo(): Promise<{ readonly url: string; stop(): Promise<void> }> {
  const folder = mkdtempSync(join(tmpdir(), "conun-kubo-"));
  const env = { ...process.env, IPFS_PATH: folder, IPFS_TELEMETRY: "off" };
  await promisify(execFile)("ipfs", ["init", "--profile", "test,autoconf-off"], { env });
  const daemon = spawn("ipfs", ["daemon", "--offline"], { env, stdio: ["ignore", "ignore", "inherit"] });
  const exited = once(daemon, "exit");
  const address = join(folder, "api");
  const port = await until("Kubo listens", () => {
    if (daemon.exitCode !== null) throw new Error(`Kubo exited with ${daemon.exitCode}`);
    return existsSync(address) && /\/tcp\/(\d+)/.exec(readFileSync(address, "utf8"))?.[1];
  });
  return {
    url: `http://127.0.0.1:${port}`,
    async stop() {
      daemon.kill("SIGKILL");
      await exited;
      rmSync(folder, { recursive: true });
    },
  };
}

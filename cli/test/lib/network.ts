import { type ChildProcess, type SpawnOptions, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { scriptOf } from "../../../test/lib/command.ts";
import { TEST_DEV } from "../../../test/lib/dev-network.ts";

/** What a process came to. */
export interface EndedProcess {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** A local network for one test file, in a process and a folder of its own. */
export interface DevNetwork {
  readonly rpc: string;
  readonly storage: string;
  /** The owners of the honest workers, and of the others. */
  readonly owners: readonly string[];
  readonly forgers: readonly string[];
  path(...parts: string[]): string;
  /** Starts a script of `cli/` in the network's folder. */
  start(script: string, args: readonly string[], nodeOptions?: readonly string[]): ChildProcess;
  stop(): Promise<void>;
}

export async function startDev(workers: number, liars = 0, more: readonly string[] = []): Promise<DevNetwork> {
  const folder = await mkdtemp(join(tmpdir(), "conun-cli-dev-"));
  const path = (...parts: string[]) => join(folder, ...parts);
  const env = {
    CONUN_CONFIG_DIR: path("config"),
    CONUN_DATA_DIR: path("data"),
    DOCKER_CONFIG: path("docker"),
    TMPDIR: folder,
  };
  const options: SpawnOptions = { env: { ...process.env, ...env }, stdio: ["ignore", "pipe", "pipe"] };
  const start = (script: string, args: readonly string[], nodeOptions: readonly string[] = []) =>
    spawn(process.execPath, ["--conditions=conun-source", ...nodeOptions, scriptOf(`cli/${script}`), ...args], options);
  const crew = ["--workers", String(workers), "--forgers", String(liars)];
  const dev = start("src/main.ts", [...TEST_DEV, ...crew, ...more, "--output", "json"]);
  const [line] = (await once(createInterface({ input: dev.stdout as NodeJS.ReadableStream }), "line")) as [string];
  const { rpc, storage, owners, forgers } = JSON.parse(line) as DevNetwork;
  const stop = async () => {
    if (dev.exitCode === null) {
      dev.kill("SIGINT");
      await once(dev, "exit");
    }
    await rm(folder, { recursive: true, force: true });
  };
  return { rpc, storage, owners, forgers, path, start, stop };
}

/** Waits for a process and keeps what it prints. */
export async function endOf(child: ChildProcess): Promise<EndedProcess> {
  const ended = once(child, "close") as Promise<[number | null]>;
  const said = [child.stdout, child.stderr].map((stream) => text(stream as NodeJS.ReadableStream));
  const [[code], stdout = "", stderr = ""] = await Promise.all([ended, ...said]);
  return { code, stdout, stderr };
}

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { Conun, conunPaths, loadNetwork } from "@conun/sdk/node";
import { at } from "../../scripts/lib/workspace.ts";

/** A running `conun dev`. */
export interface Dev {
  readonly pid: number;
  /** The variables with which a command finds it. */
  readonly env: Readonly<Record<string, string>>;
}

/**
 * Starts `conun dev`, by default with its two honest workers, and gives a requester on it to some work.
 *
 * @param launcher A command that runs the rest of its arguments.
 */
export async function withDev<T>(
  forgers: number,
  work: (conun: Conun, dev: Dev) => Promise<T>,
  honest = 2,
  more: readonly string[] = [],
  launcher: readonly string[] = [],
): Promise<T> {
  await using stage = new AsyncDisposableStack();
  const folder = await mkdtemp(join(tmpdir(), "conun-plan-"));
  stage.defer(() => rm(folder, { recursive: true, force: true }));
  const env = { CONUN_CONFIG_DIR: join(folder, "config"), CONUN_DATA_DIR: join(folder, "data") };
  const workers = ["--workers", String(honest), "--forgers", String(forgers)];
  const options = ["--port", "0", "--storage-port", "0", ...workers, ...more, "--output", "json"];
  const [program, ...words] = [...launcher, process.execPath, "--conditions=conun-source", at("cli", "src", "main.ts")];
  const dev = spawn(program, [...words, "dev", ...options], {
    env: { ...process.env, ...env },
    stdio: ["ignore", "pipe", "inherit"],
  });
  const ended = once(dev, "exit");
  stage.defer(async () => {
    dev.kill("SIGINT");
    await ended;
  });
  await Promise.race([once(createInterface({ input: dev.stdout }), "line"), ended]);
  if (dev.exitCode !== null) throw new Error(`conun dev ended with ${dev.exitCode}`);
  const network = await loadNetwork("local", { paths: conunPaths(env) });
  return await work(stage.use(await Conun.connect({ network })), { pid: dev.pid as number, env });
}

// The single executable as a worker, on Linux and under Wine, with the keys that a market has made for those names.
import { cpSync } from "node:fs";
import { join } from "node:path";
import { bundle } from "../../scripts/release/bundle.ts";
import { makeExecutable } from "../../scripts/release/executable.ts";
import { fetchParts } from "../../scripts/release/packages.ts";
import { PLATFORMS } from "../../scripts/release/platforms.ts";
import type { Market } from "../../test/lib/market.ts";
import { type Program, startCommand } from "../../test/lib/process.ts";
import { PASSWORD_FILE } from "../../test/lib/worker.ts";
import { startPc, startWorker } from "../../test/windows/lib/pc.ts";
import { treeOf } from "../lib/processes.ts";

export interface WorkerHost {
  start(): Promise<Program>;
  /** The processes of Linux whose time counts. */
  pids(): readonly number[];
}

const SETTINGS = { CONUN_RUN_MODE: "always" };

/** The arguments of a worker that runs in the folder of its key. */
const argumentsFor = ({ node }: Market): string[] => [
  ...["start", "--rpc", node.url, "--deployment", "deployment.json", "--state-dir", "state"],
  ...["--key", "key.json", "--password-file", PASSWORD_FILE],
];

export async function linuxHost(market: Market): Promise<WorkerHost> {
  const folder = join(market.folder, "linux");
  const [parts, code] = await Promise.all([fetchParts(PLATFORMS[0], () => {}), bundle(join(folder, "conun.js"))]);
  const program = join(folder, "conun-worker");
  await makeExecutable(program, parts.name, { ...parts, script: code.file });
  let worker: Program | undefined;
  return {
    async start() {
      worker = startCommand(program, argumentsFor(market), {
        name: "worker",
        folder,
        env: { ...SETTINGS, HOME: folder },
      });
      await worker.line();
      return worker;
    },
    pids: () => (worker === undefined ? [] : treeOf(worker.pid)),
  };
}

export async function windowsHost(market: Market): Promise<WorkerHost & AsyncDisposable> {
  const wine = await startPc();
  const cwd = "C:\\worker";
  cpSync(join(market.folder, "windows"), wine.path(cwd), { recursive: true });
  return {
    start: () => startWorker(wine, argumentsFor(market), { cwd, env: SETTINGS }),
    pids: () => wine.linuxPids(),
    [Symbol.asyncDispose]: () => wine[Symbol.asyncDispose](),
  };
}

import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { mixed, mixer, mixerInput } from "../../lib/programs.ts";
import { until } from "../../lib/until.ts";
import type { MarketFacts } from "../lib/recorded.ts";
import { happens, nextBlock, request, startMarket, stopClock } from "./market.ts";
import type { Release } from "./release.ts";

export interface PoolFacts extends MarketFacts<"privateFinished" | "privateWaiting" | "poolWaiting" | "long"> {
  /** What the long task must write, computed without the sandbox. */
  readonly longOutput: string;
}

/** A task of about six segments. */
const LONG = { turns: 100_000_000, value: 0x5eed, segmentSteps: "160000000" } as const;
/** Segments of it that the release computes. */
export const RECORDED_SEGMENTS = 2;

/** Records a pool of one worker with a finished private job, two jobs that wait, and a long run that a relay drives. */
export async function recordPool(release: Release, folder: string, out: string): Promise<void> {
  const { requester, worker, owner, topics, map, save } = await startMarket(release, folder, "pool");
  const conun = (args: readonly string[]) => release.run("conun", args, requester);
  const post = async (args: readonly string[]): Promise<string> => String((await conun(args)).jobId);
  await conun(["pool", "create", "lab", "--yes"]);
  await conun(["pool", "add", "lab", owner, "--yes"]);
  const working = release.start("conun-worker", ["start"], worker);
  await working.first();
  await until("the worker has published its key", async () =>
    JSON.stringify(await conun(["pool", "show", "lab"])).includes('"publicKey":"'),
  );
  const privateFinished = await post(map("privateFinished", [10, 1000], "--pool", "lab", "--private"));

  await stopClock();
  writeFileSync(join(requester, "mixer.wasm"), mixer);
  mkdirSync(join(requester, "inputs"));
  writeFileSync(join(requester, "inputs", "seed"), mixerInput(LONG.turns, LONG.value));
  const reveals = (await request<unknown[]>("eth_getLogs", { fromBlock: "0x0", topics: [topics.ResultRevealed] }))
    .length;
  working.signal("SIGSTOP");
  const segments = ["--segment-steps", LONG.segmentSteps, "--window", "1", "--audit-rate", "0"];
  const long = await post(["job", "map", "mixer.wasm", "inputs", "--budget", "5", ...segments, "--no-wait", "--yes"]);
  // One block at a time, so that the worker is gone before it can claim the next segment.
  await request("evm_setAutomine", false);
  working.signal("SIGCONT");
  await happens("the first segments", [topics.ResultRevealed], working, nextBlock, reveals + RECORDED_SEGMENTS);
  await working.end("SIGKILL");
  await request("evm_setAutomine", true);

  const waiting = ["--pool", "lab", "--no-wait"];
  const privateWaiting = await post(map("privateWaiting", [2000], ...waiting, "--private"));
  const poolWaiting = await post(map("poolWaiting", [3000], ...waiting, "--window", "1", "--audit-rate", "0"));
  const jobs = { privateFinished, privateWaiting, poolWaiting, long };
  await save(join(out, "pool"), { jobs, longOutput: mixed(LONG.turns, LONG.value) });
}

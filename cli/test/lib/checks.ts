import { readdir, readFile, writeFile } from "node:fs/promises";
import type { Hex } from "@conun/sdk";
import { Conun } from "@conun/sdk/node";
import { type DevNetwork, startDev } from "./network.ts";

const PRIMES = new URL("../../../examples/primes/primes.wasm", import.meta.url).pathname;
/** Limits, with the number of primes up to them. */
const TASKS = Array.from({ length: 40 }, (_, task) => (task % 2 === 0 ? ["1000000", "78498\n"] : ["100000", "9592\n"]));
export const RIGHT = TASKS.map(([, output]) => output);

/** A local network with a file of those tasks, for the suite around the call. */
export function onNetwork(workers: number, forgers: number, tasks = TASKS) {
  let network: DevNetwork;
  let conun: Conun;
  before(async () => {
    network = await startDev(workers, forgers);
    await writeFile(network.path("lines"), tasks.map(([input]) => input).join("\n"));
    process.env.CONUN_DATA_DIR = network.path("data");
    conun = await Conun.connect({ network: "local" }).finally(() => delete process.env.CONUN_DATA_DIR);
  });
  after(async () => {
    await conun?.close();
    await network?.stop();
  });
  const start = (...args: string[]) => network.start("src/main.ts", args);
  const map = (out: string, ...options: string[]) =>
    start("job", "map", PRIMES, "--lines", network.path("lines"), "--out", network.path(out), "--yes", ...options);
  const files = async (out: string) => {
    const names = (await readdir(network.path(out))).sort();
    const outputs = names.filter((name) => name.endsWith(".out")).map((name) => network.path(out, name));
    const texts = await Promise.all(outputs.map((path) => readFile(path, "utf8")));
    return { texts, isMarked: names.some((name) => name.startsWith("NOT-FINAL")) };
  };
  const jobIn = (said: string) => conun.attach(/^job (0x\w{64})$/m.exec(said)?.[1] as Hex);
  const pass = async (seconds: number) => {
    for (const [method, ...params] of [["evm_increaseTime", seconds], ["evm_mine"]]) {
      const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
      await fetch(network.rpc, { method: "POST", headers: { "content-type": "application/json" }, body });
    }
  };
  return { start, map, files, jobIn, pass, network: () => network, conun: () => conun };
}

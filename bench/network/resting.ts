import { cpSync, globSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { IDLE_SECONDS } from "../../network-node/src/consensus/clock.ts";
import { wakeFor } from "../../network-node/src/consensus/waker.ts";
import { askComet } from "../../network-node/src/engines/cometbft.ts";
import { ownRpcOf } from "../../network-node/src/member/client.ts";
import { request } from "../../test/lib/node.ts";
import { round } from "../lib/figures.ts";
import type { Row } from "../lib/report.ts";
import { type Host, type Members, poll } from "./members.ts";

/** Those of an idle hour. */
const BLOCKS = 3_600 / IDLE_SECONDS;
const IDLE_MS = 4 * IDLE_SECONDS * 1000;
const TICKS_A_SECOND = 100;

const heightOf = ({ folder }: Host): Promise<number> =>
  request(ownRpcOf(folder), "eth_blockNumber", []).then(Number, () => -1);

/** Bytes of the files below a folder. */
export function sizeOf(path: string): number {
  const files = globSync("**", { cwd: path }).map((name) => statSync(join(path, name), { throwIfNoEntry: false }));
  return files.reduce((sum, file) => sum + (file?.isFile() ? file.size : 0), 0);
}

/** Has the empty blocks of an idle hour made at once, a second apart. */
async function idleHour(host: Host, signal: AbortSignal): Promise<number> {
  const last = (await heightOf(host)) + BLOCKS;
  const wake = async (): Promise<number | false> => {
    const height = await heightOf(host);
    if (height >= last) return height;
    const tx = wakeFor(height + 1).toString("base64");
    await askComet(host.folder.settings, "broadcast_tx_async", { tx }).catch(() => undefined);
    return false;
  };
  return poll(250, wake, signal);
}

/** What an idle hour adds to a member's disk, and how fast one that has missed it catches up. */
export async function away({ hosts, path, context: { signal } }: Members): Promise<Row[]> {
  const [other, , , host] = hosts;
  const [data, before] = [join(host.folder.path, "data"), join(path, "before")];
  // Between two clean stops: geth holds the newest changes in memory.
  await host.process.end();
  cpSync(data, before, { recursive: true });
  const size = sizeOf(data);
  host.start("--no-index");
  await host.process.line();
  const last = await idleHour(other, signal);
  await host.process.end();
  const grown = sizeOf(data) - size;

  rmSync(data, { recursive: true });
  renameSync(before, data);
  host.start("--no-index");
  const from = await poll(10, () => heightOf(host).then((height) => height >= 0 && height), signal);
  const first = await poll(10, () => heightOf(host).then((height) => height > from + 1 && height), signal);
  const began = performance.now();
  // The newest blocks come by the consensus, a second later.
  const reached = await poll(10, () => heightOf(host).then((height) => height >= last - 2 && height), signal);
  const rate = (reached - first) / ((performance.now() - began) / 1000);
  await host.process.line();
  const note = `the ${BLOCKS} empty blocks of an hour`;
  return [
    { name: "catch_up_blocks_s", value: round(rate), unit: "a second", goal: 200, note },
    { name: "idle_mb_day", value: round((24 * grown) / 1e6), unit: "MB a day", goal: 100, note: `24 times ${note}` },
  ];
}

/** Ticks of the processor that a process and all below it have had. */
function ticksOf(pid: number): number {
  const all = readdirSync("/proc").flatMap((name) => {
    try {
      const fields = (readFileSync(`/proc/${name}/stat`, "utf8").split(") ").at(-1) ?? "").split(" ").map(Number);
      return [{ pid: Number(name), parent: fields[1], ticks: fields.slice(11, 15).reduce((a, b) => a + b) }];
    } catch {
      return []; // no process, or one that has ended
    }
  });
  const below = (top: number): number =>
    all.reduce((sum, one) => sum + (one.pid === top ? one.ticks : one.parent === top ? below(one.pid) : 0), 0);
  return below(pid);
}

/** All processes of a member while nobody sends anything; and of one that has an index, where that can run. */
export async function idle({ hosts: [plain, indexing], context: { signal } }: Members): Promise<Row[]> {
  await indexing.process.end();
  indexing.start();
  await poll(500, async () => /index has caught up|no index/.test(indexing.process.log), signal);
  await sleep(2 * IDLE_SECONDS * 1000, undefined, { signal });
  const ticks = () => [plain, indexing].map((host) => ticksOf(host.process.pid));
  const before = ticks();
  await sleep(IDLE_MS, undefined, { signal });
  const [without = 0, beside = 0] = ticks().map(
    (now, at) => ((now - (before[at] ?? 0)) / TICKS_A_SECOND / IDLE_MS) * 1e5,
  );
  const unit = "% of a core";
  const hasIndex = indexing.process.log.includes("index has caught up");
  return [
    { name: "idle_cpu_percent", value: round(without), unit, goal: 3, note: "chain, storage and web app" },
    ...(hasIndex ? [{ name: "idle_cpu_percent_with_index", value: round(beside), unit, goal: 3 }] : []),
  ];
}

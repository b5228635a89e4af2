// A group of storage services, all in this process: how soon there are three copies, how fast a burned disk is filled again,
// and what a member costs that has nothing to do. `bench copies PINS` takes another number than a million for the last.
import { cpSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseCid } from "@conun/sdk/storage";
import { rawCid } from "../sdk/src/storage/cid.ts";
import { noise } from "../sdk/test/storage/helpers.ts";
import { hashOf } from "../storage-node/src/block-files.ts";
import { idOf, markOf, shardOf } from "../storage-node/src/group/entries.ts";
import { Ledger } from "../storage-node/src/ledger.ts";
import { TestGroup } from "../storage-node/test/group.ts";
import { until } from "../test/lib/until.ts";
import type { Bench, Row } from "./lib/report.ts";

const OBJECTS = 1_000;
/** Seconds for which idle members are watched: with one comparison, and two collections. */
const IDLE_SECONDS = 125;

export const run: Bench = async ({ args, log, signal }) => {
  const rows: Row[] = [];
  for (const measure of [busy, (group: TestGroup) => idle(group, Number(args[0] ?? 1e6), signal)]) {
    const group = new TestGroup();
    rows.push(...(await measure(group).finally(() => group.close())));
    log(rows.map(({ name, value }) => `${name} ${value}`).join(", "));
  }
  return { rows };
};

async function busy(group: TestGroup): Promise<Row[]> {
  const [a, b] = await group.add(4);
  const times: number[] = [];
  for (let seed = 0; seed < 11; seed++) {
    const { cid } = await a.client.put(noise(10_000, seed));
    const stored = performance.now();
    await group.copied([cid], 3);
    times.push(performance.now() - stored);
  }
  for (let seed = 0; seed < OBJECTS; seed++) await a.service?.storage.put(noise(1_000, seed));
  await until("all is copied", () => a.status.objects > OBJECTS + 10 && a.status.underCopied === 0);
  const share = b.status.objects;
  await b.burn();
  const burned = performance.now();
  await b.start();
  await until("it has its share again", () => b.status.objects >= share);
  const rate = Math.round((share * 1000) / (performance.now() - burned));
  return [
    {
      name: "three_copies_ms",
      value: Math.round(times.sort((x, y) => x - y)[5] ?? 0),
      unit: "ms",
      goal: 2_000,
      note: "median",
    },
    { name: "refill_objects_s", value: rate, unit: "objects/s", goal: null, note: "of 1,000 bytes" },
  ];
}

async function idle(group: TestGroup, pins: number, signal: AbortSignal): Promise<Row[]> {
  const members = [await group.enlist(), await group.enlist(), await group.enlist()] as const;
  const [first, ...others] = members;
  await first.start();
  const { cid } = await first.client.put(noise(100, 1));
  await first.stop();
  await enterPins(join(first.dataDir, "storage.db"), hashOf(parseCid(cid)), pins);
  for (const { dataDir } of others) cpSync(first.dataDir, dataDir, { recursive: true });
  const seconds = (since?: NodeJS.CpuUsage): number => {
    const { user, system } = process.cpuUsage(since);
    return (user + system) / 1e6 / members.length;
  };
  const starting = process.cpuUsage();
  await Promise.all(members.map((member) => member.start()));
  await until("all is compared", () =>
    members.every(({ status }) => status.lastRepair !== null && status.underCopied === 0),
  );
  const [start, resting] = [seconds(starting), process.cpuUsage()];
  await sleep(IDLE_SECONDS * 1000, undefined, { signal });
  const note = `${pins} pins at each of three, which share one block`;
  return [
    { name: "start_cpu_s", value: Number(start.toFixed(2)), unit: "s", goal: null, note: "until all is compared" },
    {
      name: "idle_cpu_percent",
      value: Number(((100 * seconds(resting)) / IDLE_SECONDS).toFixed(2)),
      unit: "%",
      goal: 1,
      note,
    },
    {
      name: "memory_mb",
      value: Math.round(process.memoryUsage.rss() / 1e6),
      unit: "MB",
      goal: null,
      note: "all three, with up to 400 MB that writing the books has left",
    },
  ];
}

/** Writes pins straight into the books: a million files would take gigabytes. */
async function enterPins(path: string, block: string, pins: number): Promise<void> {
  const ledger = new Ledger(path);
  const expires = Math.floor(Date.now() / 1000) + 86_400;
  ledger.execute("PRAGMA cache_size = -400000; BEGIN");
  for (let i = 0; i < pins; i++) {
    const cid = String(await rawCid(Buffer.from(`${i}`)));
    ledger.statement("INSERT INTO pins VALUES (?, 100, ?)").run(cid, expires);
    ledger.statement("INSERT INTO pinned VALUES (?, ?)").run(cid, block);
    const entry = { kind: "pin", cid, size: 100, until: expires } as const;
    const id = idOf(entry);
    ledger.statement("INSERT INTO inventory VALUES (?, ?, ?, 3, 0, NULL)").run(shardOf(id), id, markOf(entry));
  }
  ledger.execute("DELETE FROM changes WHERE id IN (SELECT id FROM inventory); COMMIT");
  ledger.close();
}

import { quorumOf } from "@conun/sdk/members";
import { Gauge, Registry } from "prom-client";
import { ALERT_KINDS, blocksBehind, clockAhead, type Readings } from "./alerts.ts";
import type { Status } from "./status.ts";

type Sample = readonly [value: number | undefined, labels?: Readonly<Record<string, string>>];

/** A member's figures for Prometheus. One that is not known is left out. */
export async function metricsOf(status: Status, readings: Readings): Promise<{ type: string; body: string }> {
  const registry = new Registry();
  const add = (name: string, help: string, ...samples: readonly Sample[]): void => {
    const labelNames = Object.keys(samples[0]?.[1] ?? {});
    const gauge = new Gauge({ name: `conun_member_${name}`, help, labelNames, registers: [registry] });
    gauge.remove({});
    for (const [value, labels = {}] of samples) if (value !== undefined) gauge.set(labels, value);
  };
  const { name, engines, alerts } = status;
  const { geth = "", cometbft = "" } = engines;
  const { disk, storage, members } = readings;
  add("info", "Its name, and the versions of its engines.", [1, { name, geth, cometbft }]);
  add("block", "Number of its newest block.", [status.block]);
  add("silence_seconds", "Time since the last block.", [readings.silence]);
  add("blocks_behind", "Blocks by which it trails most other validators.", [blocksBehind(readings)]);
  add("clock_ahead_seconds", "By how much its clock is ahead of most others'.", [clockAhead(readings)]);
  add("in_touch", "Validators that it is connected to, itself included.", [members - readings.missing.length]);
  add("quorum", "Validators needed to produce a block.", [quorumOf(members)]);
  add("disk_free_bytes", "Free space on the disk of its folder.", [disk?.free]);
  add("storage_bytes", "Job data stored.", [storage?.bytes]);
  add("storage_quota_bytes", "Storage quota for job data.", [storage?.quotaBytes]);
  add("under_copied", "Objects of job data with too few copies.", [readings.underCopied.objects]);
  add("memory_bytes", "Memory of its own process, without the engines.", [process.memoryUsage.rss()]);
  const crashes = readings.parts.map(({ name: part, crashes }): Sample => [crashes, { part }]);
  add("crashes", "Crashes of a component since the start.", ...crashes);
  const states = ALERT_KINDS.map((kind): Sample => [Number(alerts.some((one) => one.kind === kind)), { kind }]);
  add("alert", "1 while it has an alert of this kind.", ...states);
  return { type: registry.contentType, body: await registry.metrics() };
}

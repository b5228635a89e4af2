// A fleet as its hub sees it: the real worker with 500 seats that joined it over encrypted connections, on a market with a
// chain, storage and a requester. A seat's tasks take their time without computing, since 500 machines are not at hand; all
// else is the software itself. Then a tenth of the seats does as much in the same time, in shorter tasks: what the chain's
// endpoint is asked must not depend on seats. With 10,000 machines only the dispatcher runs.
// Arguments: --seats N, --rounds N (tasks for each seat).
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { type Conun, con } from "@conun/sdk";
import { Market, MIXER_JOB } from "../test/lib/market.ts";
import { RpcService } from "../test/lib/rpc/service.ts";
import { until } from "../test/lib/until.ts";
import type { WorkerProcess } from "../test/lib/worker.ts";
import { exits } from "../vm/test/lib/programs.ts";
import { askAll, SeatHost } from "./fleet/seat-host.ts";
import { simulate } from "./fleet/simulate.ts";
import { round } from "./lib/figures.ts";
import type { Bench, BenchContext, Row } from "./lib/report.ts";

/** Base Sepolia's: one that is no development chain, which is asked more often. */
const CHAIN = { chainId: 84_532, blockSeconds: 2 };
const TASK_SECONDS = 4;
/** Times as many seats as in the fleet that is compared, whose tasks are shorter by as much. */
const FEWER = 10;
/** Part of the work that is enough to compare. */
const COMPARED = 1 / 4;
const BATCH = 100;
/** Seats of one process. */
const TOGETHER = 125;
const SIMULATED = { machines: 10_000, seconds: 5, rounds: 4 };
const TIMEOUT = { seconds: 900 };

export const run: Bench = async (context) => {
  const { values } = parseArgs({
    args: [...context.args],
    options: { seats: { type: "string" }, rounds: { type: "string" } },
  });
  const [count, rounds] = [Number(values.seats ?? 500), Number(values.rounds ?? 60)];
  const all = await real(context, { count, rounds, taskSeconds: TASK_SECONDS });
  const fewer = await real(context, {
    count: Math.ceil(count / FEWER),
    rounds: Math.ceil(rounds * FEWER * COMPARED),
    taskSeconds: TASK_SECONDS / FEWER,
  });
  const { efficiency, cpuMs } = await simulate(SIMULATED.machines, SIMULATED.seconds, SIMULATED.rounds);
  const note = `the dispatcher alone, tasks of ${SIMULATED.seconds} s`;
  return {
    rows: [
      ...all.rows,
      {
        ...{ name: "fleet_requests_growth", value: round(all.asked / fewer.asked), unit: "times", goal: 1.1 },
        note: `requests for each batch, beside a fleet of ${Math.ceil(count / FEWER)} seats that does as much`,
      },
      { name: "fleet_10000_efficiency", value: round(efficiency), unit: "of all machines' time", goal: 0.95, note },
      { name: "fleet_10000_cpu", value: round(cpuMs), unit: "ms for 1,000 tasks", goal: null, note },
    ],
  };
};

interface Size {
  readonly count: number;
  /** Tasks for each seat. */
  readonly rounds: number;
  readonly taskSeconds: number;
}

interface Measured {
  readonly rows: readonly Row[];
  /** Requests to the endpoint for each batch. */
  readonly asked: number;
}

async function real(context: BenchContext, size: Size): Promise<Measured> {
  const market = await Market.open({ minWindow: 10, lotteryBlocks: 0 }, {}, CHAIN);
  try {
    const service = await RpcService.open(market.node.url);
    market.defer(() => service.stop());
    const requester = await market.requester(con("1000000"));
    const groups = join(market.folder, "fleet.toml");
    writeFileSync(groups, '[groups.default]\nmode = "always"\ncores = 1\n');
    // Seats that have earned their trust: new ones compute everything twice.
    const fleet = ["enabled = true", "port = 0", 'risk = "100000"', `file = ${JSON.stringify(groups)}`];
    const config = { run: ['mode = "never"'], work: ["cores = 1"], fleet };
    const hub = await market.hire({ name: "hub", stake: con("100000"), rpc: service.url, config });
    await hub.start();
    return await measure(context, { ...size, hub, requester, service });
  } finally {
    await market.stop();
    market.remove();
  }
}

interface Parts extends Size {
  readonly hub: WorkerProcess;
  readonly requester: Conun;
  readonly service: RpcService;
}

async function measure(
  { log, signal }: BenchContext,
  { count, rounds, taskSeconds, hub, requester, service }: Parts,
): Promise<Measured> {
  const status = async () => (await hub.status()) ?? expectStatus();
  const { fleet, pid, operator } = await status();
  const hosts = Array.from({ length: Math.ceil(count / TOGETHER) }, (_, i) => {
    const [first, last] = [i * TOGETHER, Math.min(count, (i + 1) * TOGETHER)];
    return new SeatHost(fleet?.joinCode ?? "", first, last - first, taskSeconds);
  });
  try {
    const isFree = async () => (await status()).fleet?.seats.filter(({ hold }) => hold === undefined).length === count;
    await until(`${count} seats are there`, isFree, TIMEOUT);
    log(`${count} seats joined`);
    const tasks = count * rounds;
    const inputs = Array.from({ length: tasks }, (_, i) => new TextEncoder().encode(String(i)));
    const nonce = () => requester.client.provider.getTransactionCount(operator);
    const [asked, sent] = [service.total, await nonce()];
    const options = { ...MIXER_JOB, batchSize: BATCH, budget: con("100000"), bond: con("1") };
    const job = await requester.map(exits, inputs, {
      ...options,
      limits: { steps: 10n ** 6n, memoryBytes: 2 ** 17, outputBytes: 64 },
    });
    const postedAt = Date.now();
    let said = await askAll(hosts);
    for (let told = 0; said.tasks < tasks; said = await askAll(hosts)) {
      signal.throwIfAborted();
      const tenths = Math.floor((10 * said.tasks) / tasks);
      if (tenths > told) log(`${tenths}0 % done`);
      told = tenths;
      await sleep(200);
    }
    const seconds = (Date.now() - postedAt) / 1000;
    const used = service.total - asked;
    const claims = (await job.state()).batches.size;
    const isPaid = async () => [...(await job.state()).batches.values()].every(({ status: one }) => one === "settled");
    await until("all batches are paid", isPaid, TIMEOUT);
    const note = `${count} seats, ${tasks} tasks of ${taskSeconds} s in batches of ${BATCH}`;
    const perThousand = (1000 * ((await nonce()) - sent)) / tasks;
    const rows: Row[] = [
      {
        name: "fleet_efficiency",
        value: round((said.tasks * taskSeconds) / (count * seconds)),
        unit: "of all seats' time",
        goal: 0.95,
        note,
      },
      {
        name: "fleet_to_last_seat",
        value: round((said.lastFirstAt - postedAt) / 1000),
        unit: "s",
        goal: null,
        note: "from a new job to the last seat at work",
      },
      { name: "fleet_claims", value: round(claims / seconds), unit: "batches/s", goal: null },
      {
        name: "fleet_requests",
        value: Math.round((used * 3600) / seconds),
        unit: "requests/h",
        goal: null,
        note: "to the chain's endpoint, while all seats work",
      },
      { name: "fleet_transactions", value: round(perThousand), unit: "for 1,000 tasks", goal: null },
      { name: "fleet_memory", value: round(peakMiB(pid)), unit: "MiB", goal: 1024, note: "of the hub, at most" },
    ];
    return { rows, asked: used / claims };
  } finally {
    for (const host of hosts) host.stop();
  }
}

function expectStatus(): never {
  throw new Error("the hub has no status");
}

function peakMiB(pid: number): number {
  const [, kib = "0"] = /VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8")) ?? [];
  return Number(kib) / 1024;
}

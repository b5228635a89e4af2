import { setTimeout as sleep } from "node:timers/promises";
import { type Address, failure, type Program } from "@conun/sdk";
import { requireConfidence } from "@conun/sdk/internal/request";
import { LocalRuntime } from "@conun/sdk/node";
import pTimeout from "p-timeout";
import { type ListenOptions, listen } from "../http/listen.ts";
import { repeat } from "../repeat.ts";
import { Allowance } from "../seller/allowance.ts";
import { type SellerOptions, startSeller } from "../seller/seller.ts";
import { isRefusedProgram, originOf, type Standing } from "./counter.ts";
import { type Earnings, earningsOf } from "./earnings.ts";
import { Jobs } from "./jobs.ts";
import { Programs } from "./programs.ts";
import { Queue } from "./queue.ts";
import { Records } from "./records.ts";
import { routesOf } from "./routes.ts";
import { getTariff, NOTHING } from "./tariff.ts";

export type { Earnings };

export interface GatewayOptions extends SellerOptions, ListenOptions {
  /** What it offers, by name. */
  readonly programs?: Readonly<Record<string, Program>> | undefined;
  /** Whether it runs programs that requests bring along; true. */
  readonly sentPrograms?: boolean | undefined;
  /** Share of its costs that is added to them; 0.2. */
  readonly margin?: number | undefined;
  /** Share of tasks that it computes again, as a job's `check.share`; 0.02. */
  readonly check?: number | undefined;
  /** As a job's `confidence`. The gateway then recomputes all results of small jobs. */
  readonly confidence?: number | undefined;
  /** Wei of the native token that the challenges of one job may use; no limit. */
  readonly maxCoins?: bigint | undefined;
  /** Paid requests at once; further ones are told to come back. 256. */
  readonly capacity?: number | undefined;
  /** Seconds in which workers have to take a job, or its payments go back; 120, which is also the most. */
  readonly waitSeconds?: number | undefined;
}

/** Sells computing by HTTP, for x402 payments. */
export interface Gateway {
  readonly url: string;
  /** Its account. */
  readonly address: Address;
  earnings(): Earnings;
  /** Takes no more requests, gives those that run half a minute, and then its disputes, gives back what it still holds, and claims what it is owed. */
  stop(): Promise<void>;
}

const LONGEST_WAIT = 120;
/** Five times those of one origin. */
const FAILED_JOBS_A_DAY = 500;
/** Failed jobs that a good one makes up for. */
const GOOD_JOB = 0.2;
const TARIFF_MS = 30_000;
const PRUNE_MS = 10_000;
/** Looks at the chain between two at the account's funds, and for jobs to settle. */
const UPKEEP_LOOKS = 20;
const DRAIN_MS = 30_000;

/**
 * Starts a gateway. Its account needs CON for jobs, and coins for gas.
 *
 * @throws ConunError `ARGUMENT_INVALID`, `PROGRAM_*`, `PAY_PORT_UNUSABLE`, `PAY_CONTRACTS_MISSING`, `SELLER_*`, and as `Conun.connect`.
 *
 * @example
 * const gateway = await startGateway({ connection: { network: "local" }, dataDir, programs: { primes: "primes.wasm" } });
 */
export async function startGateway(options: GatewayOptions): Promise<Gateway> {
  const {
    margin = 0.2,
    capacity = 256,
    waitSeconds = LONGEST_WAIT,
    check,
    confidence,
    maxCoins,
    onError = () => undefined,
  } = options;
  requireWithin("margin", margin, 0, 100);
  requireWithin("check", check ?? 0, 0, 1);
  requireConfidence(confidence, check);
  requireWithin("capacity", capacity, 1, 10_000);
  requireWithin("waitSeconds", waitSeconds, 0, LONGEST_WAIT);
  await using parts = new AsyncDisposableStack();
  // Strangers wrote the programs, so no check runs in this process.
  const runtime = parts.adopt(new LocalRuntime(0), (one) => one.stop());
  const connection = { ...options.connection, runtime: options.connection.runtime ?? runtime };
  const seller = parts.adopt(await startSeller({ ...options, connection }), (one) => one.stop());
  const records = parts.adopt(new Records(seller.folder), (one) => one.close());
  const { conun } = seller;
  const programs = await Programs.open(conun, options.programs ?? {}, options.sentPrograms ?? true);
  const nothing = await conun.load(NOTHING);
  const tariff = () => getTariff(conun, nothing, seller.gas().job, margin);
  const standing: Standing = { tariff: await tariff(), funds: await conun.balance(), isStopping: false };

  const stopping = new AbortController();
  const { signal } = stopping;
  const jobs = new Jobs({ conun, records, check, confidence, maxCoins, waitSeconds, onError });
  const failures = new Allowance(FAILED_JOBS_A_DAY);
  const queue = new Queue(capacity, async (orders) => {
    const computed = await jobs.compute(orders, signal).catch((error: unknown) => {
      if (!isRefusedProgram(error) && !signal.aborted) onError(error);
      if (!isRefusedProgram(error)) failures.use(originOf(orders[0]));
      throw error;
    });
    failures.use(originOf(orders[0]), computed.results.some((one) => one !== undefined) ? -GOOD_JOB : 1);
    return computed;
  });
  const listening = await listen(routesOf({ seller, records, queue, standing, failures, onError }, programs), options);
  parts.defer(() => listening.close());

  const upkeep = { signal, onError };
  const upkeepMs = UPKEEP_LOOKS * conun.client.pollingMs;
  repeat(TARIFF_MS, async () => void Object.assign(standing, { tariff: await tariff() }), upkeep);
  repeat(upkeepMs, async () => void Object.assign(standing, { funds: await conun.balance() }), upkeep);
  repeat(upkeepMs, () => jobs.resume(signal), upkeep);
  repeat(upkeepMs, () => jobs.settle(signal), upkeep);
  repeat(PRUNE_MS, async () => records.prune(), upkeep);
  let last: Earnings | undefined;
  parts.defer(async () => {
    standing.isStopping = true;
    await drained(queue);
    await pTimeout(jobs.idle(), { milliseconds: DRAIN_MS, message: false });
    stopping.abort();
    await Promise.all([drained(queue), jobs.idle()]);
    last = earningsOf(seller, records);
  });

  const running = parts.move();
  return {
    url: listening.url,
    address: seller.address,
    earnings: () => last ?? earningsOf(seller, records),
    stop: () => running.disposeAsync(),
  };
}

/** Waits for the answers of all requests, with a moment for the last one to leave. */
async function drained(queue: Queue): Promise<void> {
  const end = performance.now() + DRAIN_MS;
  while (queue.size > 0 && performance.now() < end) await sleep(100);
  await sleep(50);
}

function requireWithin(name: string, value: number, least: number, most: number): void {
  if (!(value >= least && value <= most)) {
    throw failure("ARGUMENT_INVALID", `${name}: ${value} is not from ${least} to ${most}.`);
  }
}

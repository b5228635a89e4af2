import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Address, describeError, type Hex } from "@conun/sdk";
import { steadyNow, throughOutage } from "@conun/sdk/internal";
import { Alerts } from "./alerts/alerts.ts";
import { connect } from "./chain/connect.ts";
import { withoutLimit } from "./chain/outages.ts";
import { tellLeft } from "./chain/transaction-log.ts";
import { untilMined } from "./chain/until-mined.ts";
import { compose } from "./composition.ts";
import { withCoinRate } from "./config/coin-rate.ts";
import { costBasisOf } from "./config/cost-basis.ts";
import { parseConfig } from "./config/load.ts";
import { pinnedCodeIn } from "./config/paths.ts";
import { openPublicPort, publicUrlOf } from "./fleet/public/open-port.ts";
import type { PublicPort } from "./fleet/public/port.ts";
import { createLog } from "./log.ts";
import { Metrics } from "./monitor/metrics.ts";
import { Monitor } from "./monitor/monitor.ts";
import { leftOpen } from "./services/status/left-open.ts";
import { SAFE_TO_SWITCH_OFF } from "./services/status/switch-off.ts";
import type { WorkerStatus } from "./services/status/worker-status.ts";
import { OUTDATED_MARKET } from "./services/upgrade-watch.ts";
import { knownSpeed } from "./simulate/speed.ts";
import { lockOperator } from "./store/lock.ts";
import { Notes } from "./store/notes.ts";
import { openKeeper } from "./store/open-keeper.ts";
import { noteMarket, servedDeployment } from "./store/served-market.ts";
import { gasPriceOf } from "./strategy/funds.ts";
import type { Worker, WorkerModules, WorkerOptions } from "./worker.ts";

type Parts = ReturnType<typeof compose>;

const DRAIN_SECONDS = 30;
/** The part of a stop in which tasks save and upload their checkpoints. */
const SAVING = { share: 1 / 3, mostSeconds: 600 } as const;
const KILLED = "It continues with its open obligations. If nobody stopped it, check the system log: memory may be low.";

/**
 * Puts a worker together. Everything it owes is in its journal and on chain: it may be killed at any moment.
 *
 * @throws WorkerError WORKER_LOCKED, CONFIG_INVALID, STATE_UNUSABLE, JOURNAL_NEWER, JOURNAL_DAMAGED, JOURNAL_SHARED; `start`: JOURNAL_OF_OTHER_CHAIN,
 * and with `store.postgres` those of the journal, JOURNAL_NOT_SHARED and SHARED_STORE_REFUSED.
 *
 * @example
 * const worker = await createWorker({ operator: wallet, rpc: "http://127.0.0.1:8545", deployment, dataDir, lockDir });
 * await worker.start();
 * await worker.drain();
 */
export async function createWorker(options: WorkerOptions, modules: WorkerModules = {}): Promise<Worker> {
  const { dataDir, cacheDir = pinnedCodeIn(dataDir), idleMs, works = true } = options;
  const config = parseConfig(options.config ?? {});
  if (config.public?.enabled) publicUrlOf(config.public);
  const log = options.log ?? createLog(config.log.level);
  const operator = (await options.operator.getAddress()) as Address;
  const lock = lockOperator(options.lockDir, operator);
  if (lock.wasLeft)
    log.warn({ hint: KILLED }, "the last run did not shut down cleanly: it was killed, or the machine stopped");
  const journalFile = join(dataDir, "worker.db");
  const keeper = await openKeeper({ path: journalFile, operator, config, log }).catch((error) => {
    lock.release();
    throw error;
  });
  const metrics = new Metrics(config);
  const monitor = new Monitor({ config, log, metrics });
  const alerts = new Alerts({
    ...{ config, dataDir, log },
    status: () => (parts?.reporter.state === "starting" ? undefined : parts?.reporter.status()),
  });
  const stopping = new AbortController();
  const { signal } = stopping;
  const startedAt = Date.now();
  let parts: Parts | undefined;
  let ended: Promise<void> | undefined;
  let publicPort: PublicPort | undefined;
  let joinCode: string | undefined;
  /** The status is read from the journal, which a stop closes. */
  let last: WorkerStatus | undefined;

  const failed = new AbortController();
  const superseded = new AbortController();
  const onLeft = (): void => {
    stop().catch((error: unknown) => log.error({ error: describeError(error) }, "the worker did not stop"));
    superseded.abort();
  };

  const start = async (asked?: AbortSignal): Promise<void> => {
    const until = asked === undefined ? signal : AbortSignal.any([signal, asked]);
    await Promise.all([monitor.start(), alerts.start()]);
    if (config.store.postgres !== undefined) monitor.waitsFor = "Another coordinator is active; it would take over.";
    const database = await keeper.open(until);
    monitor.waitsFor = "The chain has not been reached yet.";
    alerts.seeksChain = true;
    const maxFeePerGas = gasPriceOf(config.gas.max_fee_gwei);
    const confirmed = () => keeper.confirmed();
    const { onTransaction } = metrics.counts;
    const chosen = options.deployment && servedDeployment(new Notes(database), options.deployment);
    const connecting = {
      ...options,
      deployment: chosen,
      database,
      confirmed,
      journalFile,
      maxFeePerGas,
      onTransaction,
      log,
    };
    const client = await connect(connecting, until);
    noteMarket(new Notes(database), client.deployment);
    const given = { client, operator, config, database, keeper, dataDir, metrics, modules, works, startedAt };
    const rated = withCoinRate(config, client.deployment);
    const basis = costBasisOf(config, client, await knownSpeed(dataDir));
    parts = compose({ ...given, basis, config: rated, cacheDir, idleMs, network: options, onLeft, log, signal });
    const { account, bookmark, budget, directory, disputes, fleet, follower, loop, marketNeed } = parts;
    const { notes, ownGate, pool, reporter, rounds } = parts;
    if (works && parts.publicFleet && config.public?.enabled) {
      const port = { ...parts.publicFleet, client, log, network: options, settings: config.public };
      publicPort = await openPublicPort(port, until);
    }
    monitor.watched = { status: () => reporter.status(), touch: () => notes.set("touched", startedAt) };
    await directory.refresh();
    const isOnMarket = marketNeed.check();
    const following = isOnMarket && follower.start(until, bookmark.last);
    await Promise.all([pool.start(), following, keeper.isNew || parts.sweep(), ownGate.start()]);
    parts.soundness.start();
    if (works) parts.containers.start();
    const left = client.tx?.pending() ?? [];
    tellLeft(left, log);
    // What they claim or commit to is not taken on anew; all that is owed begins at once.
    const known = async () => {
      await untilMined(client, left, log, signal);
      await follower.reached(
        await throughOutage(() => client.provider.getBlockNumber(), signal, withoutLimit(log)),
        signal,
      );
    };
    if (left.length > 0) parts.producer.wait(known());
    const answered = <T>(ask: () => Promise<T>) => throughOutage(ask, until, withoutLimit(log));
    const takeUpMarket = async (): Promise<void> => {
      await answered(() => Promise.all([account.refresh(until), budget.refresh(until)]));
      await answered(async () => parts?.nodePay?.start());
      rounds.takeUp();
      await answered(() => disputes.start());
      rounds.isOnMarket = true;
    };
    const joinMarketLater = async (): Promise<void> => {
      await marketNeed.arisen;
      log.info("following the market, which has work for the lab's machines");
      await follower.start(until, bookmark.last);
      await takeUpMarket();
    };
    await (isOnMarket ? takeUpMarket() : answered(() => account.refresh(until)));
    if (!isOnMarket) joinMarketLater().catch((error: Error) => until.aborted || failed.abort(error));
    joinCode = await fleet?.start();
    if (!signal.aborted) await publicPort?.start();
    reporter.state = "working";
    loop.start();
    if (!signal.aborted) {
      parts.keepAwake?.start();
      modules.power?.watchSuspends?.(parts.handOver, log, signal);
    }
    const { owner } = account.state;
    const facts = { operator, owner, chainId: client.chainId, cores: config.work.cores, isolation: pool.isolation };
    log.info(facts, works ? "worker runs" : "watcher runs");
    if (works && client.deployment.isOutdated) log.warn({ hint: OUTDATED_MARKET.todo }, OUTDATED_MARKET.what);
  };

  const stopParts = async (stopped: Parts) => {
    const { client, disputes, drafts, fleet, follower, loop, ownGate, pool, reporter, storages, traces } = stopped;
    ownGate.stop();
    for (const draft of drafts.all) draft.abort.abort(signal.reason);
    await loop.stop();
    await stopped.schedulerNode.stop();
    await fleet?.hub.stop();
    await publicPort?.stop();
    await disputes.stop();
    await follower.stop();
    await Promise.all([pool.stop(), traces.stop(), stopped.containers.stop()]);
    await stopped.taskLogs.stop();
    await Promise.all([storages.stop(), stopped.keepAwake?.stop()]);
    await client.close();
    // A start that did not get so far knows nothing of what is open: what the last run wrote stays.
    const began = reporter.state !== "starting";
    reporter.state = "stopped";
    if (began) await reporter.write();
  };

  /** @param why Undefined if somebody asked for it. */
  const stop = (why?: Error): Promise<void> => {
    ended ??= (async () => {
      stopping.abort(why ?? new Error("the worker stops"));
      if (parts !== undefined) await Promise.all([stopParts(parts), parts.heartbeats.stop()]);
      await monitor.stop();
      last = parts?.reporter.state === "stopped" ? parts.reporter.status() : undefined;
      const told = alerts.stop(last, why && describeError(why).message);
      await keeper.close();
      lock.release();
      await told;
    })();
    return ended;
  };
  const lost = AbortSignal.any([keeper.lost, failed.signal]);
  lost.addEventListener("abort", () => {
    log.error({ error: describeError(lost.reason) }, "the worker stops");
    stop(lost.reason).catch((error: unknown) => log.error({ error: describeError(error) }, "the worker did not stop"));
  });

  const drain = async (seconds = DRAIN_SECONDS): Promise<void> => {
    if (parts?.reporter.state === "working") {
      const { checkpoints, duties, loop, producer, reporter, schedulerNode, windDown } = parts;
      reporter.state = "draining";
      const until = steadyNow() + seconds * 1000;
      const left = () => (until - steadyNow()) / 1000;
      producer.takeNothingNew();
      const savingMs = Math.ceil(1000 * Math.min(SAVING.mostSeconds, SAVING.share * Math.max(0, seconds)));
      await checkpoints.saveAll(AbortSignal.any([signal, AbortSignal.timeout(savingMs)]));
      // A commitment that was just mined becomes a duty only in the next whole round.
      for (let owedIn = loop.rounds; left() > 0 && !signal.aborted && loop.rounds < owedIn + 2;) {
        producer.drain();
        // The second half of the time is for releases and reveals.
        windDown.handBack(left() - seconds / 2, left());
        const isComputing = producer.unfinished || schedulerNode.tasks.length > 0;
        if (isComputing || duties.active || duties.owesWithin(left())) owedIn = loop.rounds;
        loop.wake();
        await sleep(50, undefined, { signal }).catch(() => undefined);
      }
      const [open] = leftOpen(reporter.status());
      if (open === undefined) log.info(SAFE_TO_SWITCH_OFF);
      else log.warn(open);
    }
    await stop();
  };

  const status = () => {
    if (parts === undefined) throw new Error("the worker was not started");
    return last ?? parts.reporter.status();
  };
  const outlook = (job: Hex) => parts?.outlooks.of(job) ?? new Map();
  return {
    ...{ operator, start, drain, stop: () => stop(), status, outlook, lost, superseded: superseded.signal },
    get joinCode() {
      return joinCode;
    },
    get monitorUrl() {
      return monitor.url;
    },
    get phones() {
      return parts?.phones;
    },
  };
}

import { setTimeout as sleep } from "node:timers/promises";
import { describeError } from "@conun/sdk";
import { Access } from "../access/access.ts";
import { keepClosed } from "../access/upkeep.ts";
import { copyInPause } from "../backup/save.ts";
import { signOnce } from "../backup/sign-once.ts";
import { endExternal } from "../engines/external.ts";
import type { Engines } from "../engines/find.ts";
import type { Guard } from "../engines/process.ts";
import type { MemberFolder } from "../folder/folder.ts";
import { accountOf } from "../folder/keys.ts";
import { urlOf } from "../folder/settings.ts";
import { type AppRoute, startGateway } from "../gateway/gateway.ts";
import { Health } from "../health/health.ts";
import { serveMonitor } from "../health/monitor.ts";
import { askOwnStatus } from "../health/survey.ts";
import type { Logger } from "../log.ts";
import { SchedulerService } from "../scheduler/service.ts";
import { movedWarning } from "../tls/moved.ts";
import { type Chain, startChain } from "./chain.ts";
import { authenticate, lazyClient, ownGatewayOf, ownRpcOf } from "./client.ts";
import { Duties } from "./duties.ts";
import { keepIndex, type StartIndex } from "./index-part.ts";
import { OnNews } from "./on-news.ts";
import { requirePorts } from "./ports.ts";
import { redialInSilence } from "./redial.ts";
import { Roster } from "./roster.ts";
import { startStorage } from "./storage.ts";
import type { StorageProcess } from "./storage-process.ts";
import { type Supervised, supervise } from "./supervise.ts";
import { type TimelockLog, Upgrades } from "./upgrades.ts";

export interface MemberOptions {
  readonly folder: MemberFolder;
  /** "external": they run in containers of their own, as compose.yaml has them. */
  readonly engines: Engines | "external";
  readonly guard?: Guard | undefined;
  /** Answers what the web app asks beside its own files. */
  readonly appRoute?: AppRoute | undefined;
  readonly startIndex?: StartIndex | undefined;
  readonly logger: Logger;
  /** Ends the start; a member that runs is ended by `stop`. */
  readonly signal: AbortSignal;
}

/** A member that runs. */
export interface Member {
  readonly folder: MemberFolder;
  /** Where people reach it. */
  readonly url: string;
  readonly chain: Supervised<Chain>;
  readonly storage: Supervised<StorageProcess>;
  readonly roster: Roster;
  readonly upgrades: Upgrades;
  readonly access: Access;
  readonly health: Health;
  /** Resolves when it has caught up, and has the contracts, for which more than two thirds of the members have to run. */
  founded(signal: AbortSignal): Promise<void>;
  /** Ends its parts, the last one first. */
  stop(): Promise<void>;
}

/** Starts a member: chain, storage, index, and the gateway by which people reach them and the web app. */
export async function startMember(options: MemberOptions): Promise<Member> {
  const { folder, engines, guard, appRoute, startIndex, logger, signal } = options;
  if (engines === "external" && !(await askOwnStatus(folder, signal))) await endExternal(folder);
  await requirePorts(folder.settings);
  const moved = movedWarning(folder.settings);
  if (moved !== undefined) logger.warn(moved);
  await using started = new AsyncDisposableStack();
  const roster = new Roster(folder);
  authenticate(folder, roster.seats);
  await signOnce(folder, roster.seats, signal);
  const account = accountOf(folder.keys);

  const others = () => roster.seats.filter((seat) => seat.account !== account);
  const redial = redialInSilence(folder.settings, others);
  started.defer(() => redial.stop());
  const [news, votes] = [new OnNews(), new OnNews()];
  const onBlock = (_: unknown, transactions: number): void => {
    redial.heard();
    if (transactions > 0) for (const one of [news, votes]) one.hear();
  };
  const upgrades = new Upgrades(folder);
  const ending = new AbortController();
  // Reads upgrades first: the access ledger needs to know all markets.
  const newest = async () => {
    const { current } = chain;
    if (current === undefined || !(await current.isCaughtUp())) return undefined;
    const [head, logs] = [
      current.head().number,
      (filter: object) => current.rpc.ask<TimelockLog[]>("eth_getLogs", filter),
    ];
    for (const { market } of await upgrades.refresh(logs, head, ending.signal)) {
      logger.info("the validators have upgraded the market", { market });
    }
    return { head, deployment: upgrades.deployment };
  };
  const ask = <T>(method: string, ...params: readonly unknown[]): Promise<T> =>
    chain.current?.rpc.ask<T>(method, ...params) ?? Promise.reject(new Error("the chain does not run"));
  const access: Access = new Access({ folder, roster, ask, newest });
  const admitsPeer = (id: string): boolean => access.admitsPeer(id);
  const start = (signal: AbortSignal): Promise<Chain> =>
    startChain({ folder, engines, guard, peers: others(), admitsPeer, onBlock, logger, signal });
  const chain: Supervised<Chain> = await supervise("chain", start, { logger, signal });
  started.defer(() => chain.stop());
  const duties = new Duties(folder, roster, logger);
  news.start((signal) => duties.fulfil(chain.current, signal), logger);
  started.defer(() => news.stop());
  votes.start(() => access.sync(), logger);
  started.defer(() => votes.stop());
  const upkeep = keepClosed(access, { settings: folder.settings, chain, logger });
  started.defer(() => upkeep.stop());
  started.defer(() => ending.abort());

  // On a closed network, the segments that the relay posts pass the gateway's quotas.
  const relayRpc = () => (access.isClosed ? `${ownGatewayOf(folder)}/rpc` : ownRpcOf(folder));
  const network = () => ({ rpc: relayRpc(), deployment: upgrades.deployment });
  const isOpen = () => access.wasRead && !access.isClosed;
  const startOwnStorage = (signal: AbortSignal) =>
    startStorage(folder, roster, { network, isOpen, guard, logger, signal });
  const storage = await supervise("storage", startOwnStorage, { logger, signal });
  started.defer(() => storage.stop());
  const crashes = (): Record<string, number> => ({ storage: storage.crashes, index: index?.crashes() ?? 0 });
  const health = new Health({ folder, roster, chain, crashes, group: () => storage.current?.service.group, logger });
  started.defer(() => health.stop());
  const founded = async (signal: AbortSignal): Promise<void> => {
    while (!access.wasRead || !(await health.isCaughtUp())) await sleep(100, undefined, { signal });
  };
  const index = startIndex && keepIndex(folder, { start: startIndex, upgrades, ready: founded, logger });
  started.defer(() => index?.stop());
  const signer = lazyClient(folder);
  const scheduler = new SchedulerService({ folder, access, roster, treasury: signer.connect, logger });
  access.scheduler = started.use(scheduler);
  const copy = (name: string): Promise<void> => copyInPause(folder, { chain, storage, scheduler }, name);
  const monitor = await serveMonitor(folder.settings, health, copy);
  started.defer(() => monitor.stop());
  const status = () => health.status();
  const gateway = await startGateway({
    folder,
    roster,
    upgrades,
    chain,
    access,
    scheduler,
    signer,
    onPoolError: (error) => logger.warn(`the network's pool was not updated: ${describeError(error).message}`),
    status,
    index: () => index?.url(),
    appRoute,
  });
  started.defer(() => gateway.stop());

  const all = started.move();
  return {
    folder,
    url: urlOf(folder.settings),
    chain,
    storage,
    roster,
    upgrades,
    access,
    health,
    founded,
    stop: () => all.disposeAsync(),
  };
}

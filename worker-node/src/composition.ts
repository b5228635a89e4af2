// With the ABIs of the fee contracts loaded, their errors are decoded too.
import { ProtocolWatch } from "./services/work/protocol-watch.ts";
import "@conun/sdk/economy";
import type { DatabaseSync } from "node:sqlite";
import type { Address, JobId } from "@conun/sdk";
import { recordProfile } from "@conun/sdk/internal/pools";
import { hasMembers } from "@conun/sdk/protocol";
import { Account } from "./chain/account.ts";
import { BatchReader } from "./chain/batch-reader.ts";
import { Bookmark } from "./chain/bookmark.ts";
import { ChainClock } from "./chain/clock.ts";
import { Draws } from "./chain/draws.ts";
import { Follower } from "./chain/follower.ts";
import { HeadFeed } from "./chain/head-feed.ts";
import { LogPoll } from "./chain/log-poll.ts";
import { MarketView } from "./chain/market-view.ts";
import { NotedClaims } from "./chain/noted-claims.ts";
import { Outbox } from "./chain/outbox.ts";
import { OwnClock } from "./chain/own-clock.ts";
import { PollingSchedule } from "./chain/polling-schedule.ts";
import { resolversOf } from "./chain/resolvers.ts";
import { policyOf } from "./config/policy.ts";
import { openPseudonyms } from "./fleet/pseudonyms/open.ts";
import { ChainResults } from "./fleet/public/chain-results.ts";
import { DELEGATION } from "./fleet/public/delegation.ts";
import { ExposureReview } from "./fleet/public/exposure-review.ts";
import { OwnWorkLimit } from "./fleet/public/own-work-limit.ts";
import { openNodePay } from "./fleet/public/pay/open.ts";
import { FreeHours } from "./idle/free-hours.ts";
import type { Metrics } from "./monitor/metrics.ts";
import { Takings } from "./monitor/takings.ts";
import { Crew } from "./phones/crew.ts";
import { openComputing } from "./runtime/computing.ts";
import { disputeSource } from "./runtime/dispute-source.ts";
import { JobLibrary } from "./runtime/library.ts";
import { StorageClients } from "./runtime/storage.ts";
import { ProgramSharing } from "./runtime/storage-sharing.ts";
import { AccountKeeper } from "./services/account-keeper.ts";
import { BlockMaker } from "./services/block-maker.ts";
import { isBusy, marketLacksRoom } from "./services/busy.ts";
import { Checkpoints } from "./services/checkpoints/checkpoints.ts";
import { ClockWatch } from "./services/clock-watch.ts";
import { Costs } from "./services/costs.ts";
import { DirectoryWatch, type LabShared } from "./services/directory-watch.ts";
import { Answerer } from "./services/disputes/answerer.ts";
import { Answers } from "./services/disputes/answers.ts";
import { Asker } from "./services/disputes/asker.ts";
import { Defence } from "./services/disputes/defence.ts";
import { DisputeBudget } from "./services/disputes/dispute-budget.ts";
import { Disputes } from "./services/disputes/disputes.ts";
import { GameBooks } from "./services/disputes/game-books.ts";
import { Pledges } from "./services/disputes/pledges.ts";
import { ReplayLoad } from "./services/disputes/replay-load.ts";
import { Rewards } from "./services/disputes/rewards.ts";
import { Silence } from "./services/disputes/silence.ts";
import { BatchClocks } from "./services/duties/batch-clocks.ts";
import { Deliveries } from "./services/duties/deliveries.ts";
import { Duties } from "./services/duties/duties.ts";
import { EvictedOutputs } from "./services/duties/evicted-outputs.ts";
import { LapsedClaims } from "./services/duties/lapsed-claims.ts";
import { OpenCommitments } from "./services/duties/open-commitments.ts";
import { OutputsOnChain } from "./services/duties/outputs-on-chain.ts";
import { Publisher } from "./services/duties/publisher.ts";
import { Refunds } from "./services/duties/refunds.ts";
import { RewardClaims } from "./services/duties/reward-claims.ts";
import { SettleTiming } from "./services/duties/settle-timing.ts";
import { Treasurer } from "./services/duties/treasurer.ts";
import { Heartbeats } from "./services/heartbeats.ts";
import { JobKeeper } from "./services/job-keeper.ts";
import { JobUsers } from "./services/job-users.ts";
import { TaskLogs } from "./services/logs/task-logs.ts";
import { Loop } from "./services/loop.ts";
import { MarketNeed } from "./services/market-need.ts";
import { MemberWatch } from "./services/member-watch.ts";
import { PoolWatch } from "./services/pool-watch.ts";
import { ProfilePublisher } from "./services/profile-publisher.ts";
import { Pruner } from "./services/pruner.ts";
import { Rounds } from "./services/rounds.ts";
import { RunOwnerWatch } from "./services/run-owner-watch.ts";
import { Sampler } from "./services/sampler.ts";
import { SchedulerNode } from "./services/scheduler/scheduler-node.ts";
import { SeedKeeper } from "./services/seed-keeper.ts";
import type { Shared } from "./services/service.ts";
import { StakeOnDemand } from "./services/stake-on-demand.ts";
import { StateCheck } from "./services/state-check.ts";
import { DiskWatch } from "./services/status/disk-watch.ts";
import { MachineGauge } from "./services/status/machine-gauge.ts";
import { OwnReport } from "./services/status/own-report.ts";
import { ProfitLog } from "./services/status/profit-log.ts";
import { Refutations } from "./services/status/refutations.ts";
import { Reporter } from "./services/status/reporter.ts";
import { StopCost } from "./services/status/stop-cost.ts";
import { Unopened } from "./services/status/unopened.ts";
import { UpgradeWatch } from "./services/upgrade-watch.ts";
import { Confirmations } from "./services/watch/confirmations.ts";
import { Inspector } from "./services/watch/inspector.ts";
import { LookChoice } from "./services/watch/look-choice.ts";
import { Recomputer } from "./services/watch/recomputer.ts";
import { Takeovers } from "./services/watch/takeovers.ts";
import { VerifyTime } from "./services/watch/verify-time.ts";
import { WatchedRequesters } from "./services/watch/watched-requesters.ts";
import { Watcher } from "./services/watch/watcher.ts";
import { Announcements } from "./services/work/announcements.ts";
import { BatchChoice } from "./services/work/batch-choice.ts";
import { BatchRunner } from "./services/work/batch-runner.ts";
import { ClaimCheck } from "./services/work/claim-check.ts";
import { ClaimOrder } from "./services/work/claim-order.ts";
import { Committer } from "./services/work/committer.ts";
import { DoubtCheck } from "./services/work/doubt-check.ts";
import { Doubts, type IsDoubtful } from "./services/work/doubts.ts";
import { Drafts } from "./services/work/drafts.ts";
import { FairShares } from "./services/work/fair-shares.ts";
import { JobChoice } from "./services/work/job-choice.ts";
import { JobPace } from "./services/work/job-pace.ts";
import { LateClaims } from "./services/work/late-claims.ts";
import { LivenessWatch } from "./services/work/liveness-watch.ts";
import { LotteryOpener } from "./services/work/lottery-opener.ts";
import { Outlooks } from "./services/work/outlook.ts";
import { withOutputFiles } from "./services/work/output-files.ts";
import { PossibleRunners } from "./services/work/possible-runners.ts";
import { Preparer } from "./services/work/preparer.ts";
import { Producer } from "./services/work/producer.ts";
import { Profit } from "./services/work/profit.ts";
import { RefusalBook } from "./services/work/refusal-book.ts";
import { Reservations } from "./services/work/reservations.ts";
import { Retries } from "./services/work/retries.ts";
import { SegmentTurns } from "./services/work/segment-turns.ts";
import { StandDown } from "./services/work/stand-down.ts";
import { StopWatch } from "./services/work/stop-watch.ts";
import { WindDown } from "./services/work/wind-down.ts";
import { HandOver } from "./sleep/hand-over.ts";
import { KeepAwake } from "./sleep/keep-awake.ts";
import { needsMachine } from "./sleep/need.ts";
import { EngineBlocks } from "./store/engine-blocks.ts";
import { ImageBlocks } from "./store/image-blocks.ts";
import type { Keeper } from "./store/keeper.ts";
import { OwnResults } from "./store/own-results.ts";
import { SpareJournals } from "./store/spare-journals.ts";
import { openStores, sweep } from "./store/stores.ts";
import { trustsAsInvited } from "./strategy/container-policy.ts";
import type { CostBasis } from "./strategy/reckoning.ts";
import type { Usage } from "./strategy/resources.ts";
import type { WorkerModules, WorkerOptions } from "./worker.ts";

export interface Ingredients
  extends Pick<Shared, "client" | "config" | "dataDir" | "log" | "signal" | "startedAt" | "works"> {
  readonly operator: Address;
  readonly basis: CostBasis;
  readonly cacheDir: string;
  readonly database: DatabaseSync;
  readonly idleMs: number | undefined;
  readonly keeper: Pick<Keeper, "confirmed" | "neighbours">;
  readonly modules: WorkerModules;
  readonly metrics: Metrics;
  readonly network: Pick<
    WorkerOptions,
    "deployment" | "drawStake" | "members" | "onMembers" | "onRefused" | "storage" | "upgrades"
  >;
  /** Stops the worker when it has left a market that was replaced. */
  readonly onLeft: () => void;
}

/** Makes all parts of a worker; each names what it needs of the others. */
export function compose({
  basis,
  cacheDir,
  client,
  config,
  database,
  idleMs,
  keeper,
  metrics,
  modules,
  network,
  onLeft,
  operator,
  ...given
}: Ingredients) {
  const { dataDir, log, signal, works } = given;
  const resolvers = resolversOf(config.accept.resolvers, client.deployment);
  const timeoutMs = config.storage.timeout_seconds * 1000;
  const loop: Loop = new Loop(() => rounds.round(), {
    ...{ name: "worker", log },
    ...{ minMs: Math.min(50, client.pollingMs), maxMs: 1_000 },
  });

  const stores = openStores(database, dataDir);
  const { counts } = metrics;
  const policy = policyOf(config, resolvers);
  const { containers, fleet, ownGate, programs, publicFleet, scheduler, soundness, ...computing } = openComputing({
    ...{ ...stores, cacheDir, config, counts, database, dataDir, idleMs, keeper, log, modules, signal, works },
    policy,
    directory: () => shared.directory,
    wake: () => loop.wake(),
  });
  const { computer } = computing;
  const storages = new StorageClients(config.storage.publish, network.storage);
  const programBlocks = new EngineBlocks(cacheDir);
  const images = new ImageBlocks(dataDir, config);
  const library = new JobLibrary({
    ...stores,
    blocks: programBlocks,
    client,
    sharing: new ProgramSharing({ blocks: programBlocks, images, config: config.storage, storages, log, signal }),
    log,
    storages,
    pool: programs,
    runtimes: [containers],
    timeoutMs,
  });

  const market = new MarketView(operator, client.deployment.asksInTurn);
  const isOwn = hasMembers(client.deployment);
  const clock = isOwn ? new OwnClock() : new ChainClock();
  const account = new Account(client, operator, resolvers);
  const bookmark = new Bookmark({ ...stores, market });
  const logPoll = new LogPoll({
    ...{ client, log, resolvers },
    accounts: () => [operator, ...(account.state.owner === undefined ? [] : [account.state.owner])],
    pools: () => pools.address,
    onStake: () => {
      accountKeeper.takeUp();
      pools.takeUp();
    },
  });
  const polling: PollingSchedule = new PollingSchedule({
    ...{ client, isOwn },
    isBusy: () => signal.aborted || follower.awaited || !follower.ready || isBusy({ ...shared, duties }),
    isCalm: () => computer.running >= computer.cores && !duties.waitsForOthers && !disputes.running,
    // The poll would fetch the logs that sampling saves.
    isNews: async () =>
      batchReader.isActive || logPoll.isNews(Math.min(market.unsureFrom || Infinity, follower.state.block)),
    quietMs: () =>
      !follower.ready || shared.drafts.size > 0 || disputes.running ? 0 : heads.quietMs(follower.state.block),
    answerSeconds: () => disputes.answerSeconds,
  });
  const heads: HeadFeed = new HeadFeed({
    ...{ pool: client.rpc, isOwn, signal },
    passes: (head) => follower.passes(head),
    onNews: polling.rouse,
  });
  const batchReader = new BatchReader({ client, market });
  const follower: Follower = new Follower({
    ...{ client, view: market, batchReader, clock, log, polling },
    onPage: (cursor, events) => {
      bookmark.reached(cursor);
      rounds.see(events);
      loop.wake();
    },
    onRewound: (reorganised) => {
      if (reorganised) counts.reorganised();
      rounds.takeUp();
    },
    onDoubt: () => stateCheck.takeUp(),
    onRefused: network.onRefused,
  });
  const chain = { client, market, clock, account, follower, polling };

  const shared: LabShared = {
    ...{ ...given, ...chain, ...stores, wake: () => loop.wake() },
    ...{ ...computing, config, resolvers, timeoutMs, storages, library },
    ...{
      policy,
      maxTaskSeconds: Math.max(config.work.max_task_seconds, config.work.max_segment_seconds),
    },
    costs: new Costs({ client, follower, basis }),
    directory: new DirectoryWatch({ ...chain, log, onRefused: network.onRefused, signal, wake: () => loop.wake() }),
    delegation: DELEGATION,
    draws: new Draws({ ...chain, signal }),
    outbox: new Outbox({ ...chain, confirmed: () => keeper.confirmed(), log, signal }),
    results: new OwnResults({ client, ...stores }),
    drafts: new Drafts(),
    refusals: new RefusalBook(),
  };

  const claims = new NotedClaims(stores.notes);
  const stateCheck: StateCheck = new StateCheck({
    ...shared,
    claims,
    answerSeconds: () => disputes.answerSeconds,
    isMet: ({ job, ...place }) => disputes.isMet({ jobId: job as JobId, ...place }),
  });
  const pace = new JobPace(shared);
  const pools: PoolWatch = new PoolWatch(shared);
  const capacity = () => containers.capacity;
  const preparer = new Preparer({
    ...shared,
    capacity,
    pace,
  });
  const shares = new FairShares({ ...shared, capacity, preparer });
  const scheduled = (): Usage => schedulerNode.usage;
  const reservations = new Reservations({
    ...shared,
    scheduled,
    capacity: () => containers.available,
    preparer,
    shares,
  });
  const phones = scheduler && works && config.phones.enabled ? new Crew({ ...shared, ...scheduler }) : undefined;
  const helpers = scheduler === undefined ? [] : [scheduler.isDoubtful];
  const isUnverified: IsDoubtful = (job, batch) => review?.isDoubtful(job, batch) === true;
  const doubts = new Doubts({ ...shared, sources: [...helpers, isUnverified, () => soundness.hold !== undefined] });
  const review: ExposureReview | undefined =
    publicFleet &&
    new ExposureReview({
      ...shared,
      ...publicFleet,
      operator,
      results: new ChainResults({ ...shared, doubts, preparer, defended: () => disputes.defended }),
    });
  const taskLogs = new TaskLogs(shared);
  const handOver: HandOver = new HandOver({
    ...{ ...shared, loop },
    saveTasks: (signal) => checkpoints.saveAll(signal),
    isPublishing: () => duties.active,
  });
  const isStopping = (): boolean => reporter.state === "draining" || windDown.isFinishing || handOver.isSuspending;
  const checkpoints = new Checkpoints({ ...shared, containers });
  const pseudonyms = publicFleet && openPseudonyms(shared, operator, publicFleet);
  const labels = pseudonyms?.labels;
  const runner = new BatchRunner({
    ...{ ...shared, checkpoints, doubts, labels, preparer, taskLogs },
    withOutputFiles: (task, draft) => withOutputFiles(task, draft, shared),
  });
  const doubtCheck = new DoubtCheck({ ...shared, doubts, preparer, runner, soundness });
  const retries = new Retries({ ...shared, preparer });
  const profit = new Profit({ ...shared, preparer });
  const publisher = new Publisher({ ...shared, labels, runner });
  const deliveries = new Deliveries({ ...shared, publisher, onChain: new OutputsOnChain({ ...shared, publisher }) });
  const committer = new Committer({ ...shared, deliveries, doubts, preparer, profit, publisher, retries });
  const protocols = new ProtocolWatch(shared);
  const jobs = new JobChoice({
    ...shared,
    containers,
    preparer,
    profit,
    protocols,
    undelivered: () => duties.undelivered,
    shortage: () => disputes.shortage,
  });
  const blocks = new BlockMaker(shared);
  const replays: ReplayLoad = new ReplayLoad({ ...shared, preparer, timeOf: (resolver) => disputes.timeOf(resolver) });
  const lotteries = new LotteryOpener({ ...shared, profit });
  const helped = phones?.ahead.bind(phones);
  const ownWork = publicFleet && new OwnWorkLimit({ ...shared, ...publicFleet, preparer });
  const order = new ClaimOrder({ ...shared, ownWork, pace, preparer });
  const announcements = new Announcements({ ...shared, possible: new PossibleRunners(shared), preparer });
  const batches = new BatchChoice({
    ...{ ...shared, order, preparer, profit, blocks, lotteries, replays, reservations, helped },
    ownWork,
    turns: new SegmentTurns({ ...shared, announcements, preparer }),
  });
  const windDown = new WindDown({ ...shared, containers, preparer });
  const lateClaims = new LateClaims({ ...shared, batches, claims, committer, preparer, profit });
  const profiles = new ProfilePublisher({
    ...shared,
    containers,
    pools,
    recordInDirectory: (profile) => recordProfile(shared.client, profile, shared.signal),
  });
  const isHeldBack = (): boolean => isStopping() || marketLacksRoom(shared);
  const schedulerNode: SchedulerNode = new SchedulerNode({
    ...shared,
    checkpoints,
    containers,
    isHeldBack,
    onConnected: () => profiles.takeUp(),
    ownGate,
    taskLogs,
  });
  const producer = new Producer({
    ...shared,
    announcements,
    jobs,
    batches,
    shares,
    lateClaims,
    runner,
    committer,
    claims,
    stateCheck,
    windDown,
    isStopping,
  });
  if (!works) producer.drain();
  if (client.deployment.isOutdated) producer.takeNothingNew();

  const commitments = new OpenCommitments({ ...shared, stateCheck, spares: new SpareJournals(shared) });
  const clocks = new BatchClocks(shared);
  const timing = new SettleTiming({ ...shared, clocks });
  const duties: Duties = new Duties({ ...shared, timing, commitments, publisher, deliveries, clocks, blocks });

  const recomputer = new Recomputer(shared);
  const inspector = new Inspector({ ...shared, recomputer });
  const rewards = new Rewards(shared);
  const pledges = new Pledges({ ...shared, rewards });
  const onDiffers: Watcher["enqueue"] = (job, batch) => watcher.enqueue(job, batch);
  const takeovers = new Takeovers({ ...shared, onDiffers });
  const confirmations = new Confirmations({ ...shared, preparer, onDiffers });
  const contradicting: Takeovers["contradicting"] = (job, batch) =>
    takeovers.contradicting(job, batch) ?? confirmations.contradicting(job, batch);
  const watched: WatchedRequesters = new WatchedRequesters({
    ...shared,
    onFound: (job) => watcher.enqueueRevealed(job),
  });
  const choice = new LookChoice({ ...shared, contradicting, watched });
  const watcher = new Watcher({
    ...shared,
    inspector,
    pledges,
    choice,
    time: new VerifyTime({ ...shared, recomputer }),
  });
  const budget = new DisputeBudget(client, config, resolvers[0], works);
  const defence = new Defence(shared);
  const source = disputeSource(shared);
  const playing = modules.disputes === false ? { ...shared, resolvers: [] } : shared;
  const disputes: Disputes = new Disputes({
    ...{ ...playing, budget, defence, source, contradicting, watched },
    books: new GameBooks({ ...shared, rewards }),
    asker: new Asker({ ...shared, inspector, recomputer, contradicting }),
    answerer: new Answerer({ ...shared, defence, source, answers: new Answers({ ...shared, source }) }),
  });

  const accountKeeper: AccountKeeper = new AccountKeeper({ ...shared, budget, disputes });
  const refutations = new Refutations({ ...shared, pledges });
  const jobKeeper = new JobKeeper({ ...shared, commitments, preparer, takeovers });
  const unopened = new Unopened({ ...shared, commitments, clocks });
  const upgrade = new UpgradeWatch({
    ...{ ...shared, deployment: network.deployment, upgrades: network.upgrades, onLeft },
    ...{ claims, commitments, defence, disputes, pledges },
  });
  const hasOwnNeed = (): boolean =>
    !works ||
    config.watch.enabled ||
    scheduler !== undefined ||
    upgrade.newer !== undefined ||
    Boolean(client.tx?.pending().length);
  const marketNeed = new MarketNeed({ ...shared, bookmark, hasOwnNeed });
  const stakeOnDemand = new StakeOnDemand({ ...shared, drawStake: network.drawStake });
  const stopCost = new StopCost({ ...shared, preparer, windDown });
  const nodePay = publicFleet && openNodePay(shared, publicFleet);
  const reporter = new Reporter({
    extensions: () => ({
      fleet: fleet?.status(),
      public: nodePay?.status(),
      phones: phones && { address: phones.address, crew: phones.status() },
    }),
    ...{ ...shared, upgrade, containers, metrics, preparer, schedulerNode, stakeOnDemand, tally: computing.tally },
    ...{ disputes, doubtCheck, duties, refutations, replays, stopCost, unopened, watcher, windDown },
  });
  const disk = new DiskWatch(shared);
  const ownReport = new OwnReport({
    ...shared,
    disk,
    containers,
    marketNeed,
    preparer,
    scheduled,
    isDraining: () => isStopping() || shared.directory.machine?.isDraining === true,
    isLocal: modules.isLocal === true,
  });
  const gauge = modules.reportsLoad ? new MachineGauge(shared.gate) : undefined;
  const heartbeats = new Heartbeats({ ...shared, ownReport, pools, gauge });
  const blocker = config.run.keep_awake === false ? undefined : modules.power?.blocker;
  const keepAwake = blocker && new KeepAwake({ blocker, isNeeded: () => needsMachine(reporter.status()), log });
  const treasurer = new Treasurer(shared);
  const rewardClaims = new RewardClaims(shared);
  const { members, onMembers } = network;
  const memberWatch = new MemberWatch({ client, log, polling, storages, members, onMembers });
  const surroundings = [disk, new ClockWatch({ log }), shared.directory, memberWatch];
  const standDown = new StandDown({ ...shared, preparer, soundness });
  const freeHours = new FreeHours(shared);
  const rounds: Rounds = new Rounds({
    follower,
    independent: [
      ...surroundings,
      ...[profiles, heartbeats, windDown, schedulerNode, checkpoints, standDown, reporter, freeHours, marketNeed],
    ],
    services: [
      ...surroundings,
      new JobUsers(shared),
      ...[accountKeeper, stakeOnDemand, pools, profiles, new Silence(playing)],
      ...(nodePay === undefined ? [] : [nodePay]),
      ...(pseudonyms?.services ?? []),
      new RunOwnerWatch(shared),
      protocols,
      heartbeats,
      announcements,
      new LivenessWatch(shared),
      new StopWatch({
        ...shared,
        preparer,
        isInvited: (user) => trustsAsInvited(user, config, shared.directory.current),
      }),
      // Before a refuted batch is taken again, or its job is forgotten.
      ...(publicFleet && review ? [publicFleet.policy, review] : []),
      ...[
        refutations,
        pace,
        takeovers,
        confirmations,
        jobKeeper,
        windDown,
        shares,
        schedulerNode,
        producer,
        checkpoints,
        handOver,
        new ClaimCheck({ ...shared, pace, preparer, retries, stateCheck }),
      ],
      ...[standDown, doubtCheck, committer],
      ...[new LapsedClaims(shared), new EvictedOutputs(shared), duties, unopened, watched, watcher, disputes],
      ...[rewards, bookmark, stopCost, reporter, treasurer, rewardClaims],
      pledges,
      new Refunds(shared),
      new SeedKeeper({ ...shared, profit }),
      new ProfitLog({ ...shared, status: () => reporter.profit() }),
      stateCheck,
      new Sampler({ ...shared, batchReader, claims, maxEventsPerSecond: modules.maxEventsPerSecond }),
      upgrade,
      freeHours,
      new Pruner({ ...shared, database }),
      new Takings({ ...shared, counts }),
      ...(fleet === undefined ? [] : [fleet.keepSeats]),
      ...(scheduler?.services(shared) ?? []),
    ],
  });

  return {
    ...shared,
    phones,
    fleet,
    publicFleet,
    ...{ bookmark, containers, marketNeed, ownGate, loop, rounds, soundness },
    nodePay,
    outlooks: new Outlooks({ ...shared, preparer }),
    producer,
    windDown,
    handOver,
    keepAwake,
    duties,
    disputes,
    budget,
    reporter,
    checkpoints,
    schedulerNode,
    taskLogs,
    heartbeats,
    sweep: () => sweep(stores),
  };
}

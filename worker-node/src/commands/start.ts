import { homedir } from "node:os";
import { isLabNetwork, untilAborted } from "@conun/cli-kit/internal";
import { useFastCurve } from "@conun/cli-kit/internal/curve";
import { ConunError } from "@conun/sdk";
import type { NetworkDefinition } from "@conun/sdk/internal/node";
import { isMemberAddress, rememberMembers } from "@conun/sdk/node";
import type { Signer } from "ethers";
import type { Logger } from "pino";
import { resolversOf } from "../chain/resolvers.ts";
import { workerError } from "../errors.ts";
import { readJoinCode } from "../fleet/join-code.ts";
import { isSavedSeat, savedCodeFile } from "../fleet/saved-code.ts";
import { launchdLog } from "../installation/service/launchd.ts";
import { rotateLog } from "../installation/service/log-rotation.ts";
import { labLines } from "../lab-log.ts";
import { createLog } from "../log.ts";
import { createWorker } from "../node.ts";
import { invitation } from "../phones/invitation.ts";
import { servePhones } from "../phones/serve.ts";
import { IDLE_MS, spareMemory } from "../runtime/spare-memory.ts";
import { leftOpen } from "../services/status/left-open.ts";
import { cannotTell } from "../services/status/profit.ts";
import { readStatus } from "../services/status/status-file.ts";
import { SAFE_TO_SWITCH_OFF } from "../services/status/switch-off.ts";
import { machinePower } from "../sleep/machine-power.ts";
import { type CommandContext, networkOf } from "./context.ts";
import { poorWatcher } from "./dispute-rows.ts";
import { CODE_HINT, joinText } from "./fleet-shown.ts";
import { givenCode } from "./given-code.ts";
import { speaksOfLab } from "./lab-shown.ts";
import { showNewcomer } from "./newcomer.ts";
import { hasOperator, unlockOperator } from "./operator.ts";

export interface StartOptions {
  readonly drainSeconds: number;
  readonly watch?: boolean;
}

interface Role {
  readonly works: boolean;
  readonly watches: boolean;
  readonly drainSeconds: number;
}

/** After a hang-up the session is ending, and Windows allows a process five seconds. */
const HANG_UP_SECONDS = 4;

/** Runs the worker until it is asked to stop; then it finishes or gives back what it holds. */
export async function startCommand(context: CommandContext, options: StartOptions): Promise<void> {
  using _rotation = process.platform === "darwin" ? rotateLog(launchdLog(homedir())) : undefined;
  if (isSavedSeat(context.loaded)) {
    const saved = await givenCode(savedCodeFile(), context.signal);
    if (isMemberAddress(saved)) return (await import("./join-public.ts")).runPublicNode(context, saved);
    return (await import("./join-fleet.ts")).joinFleet(context, readJoinCode(saved));
  }
  if (!hasOperator(context.loaded) && context.out.live) await showNewcomer(context);
  const role = { works: true, watches: options.watch === true, drainSeconds: options.drainSeconds };
  await runWorker(context, role).catch((error) => failedWith(context, error));
}

/** Looks at results of others, takes on no work, and defends what this key answers for. */
export async function watchCommand(context: CommandContext): Promise<void> {
  await runWorker(context, { works: false, watches: true, drainSeconds: 0 }).catch((error) =>
    failedWith(context, error),
  );
}

/** Whatever keeps a worker from running, whoever mends it has to know how long there is for that. */
function failedWith(context: CommandContext, error: unknown): never {
  const { loaded, out } = context;
  const goesOn = error instanceof ConunError && ["WORKER_LOCKED", "HUB_REPLACED"].includes(error.code);
  const status = goesOn ? undefined : readStatus(loaded.stateDir);
  for (const sentence of status === undefined || speaksOfLab(context, status) ? [] : leftOpen(status))
    out.note(`${sentence}.`);
  throw error;
}

async function runWorker(context: CommandContext, role: Role): Promise<void> {
  const { loaded, signal } = context;
  const { works, watches } = role;
  const network = await networkOf(loaded, context);
  const { deployment } = network;
  if (watches && !works && resolversOf(loaded.config.accept.resolvers, deployment).length === 0) {
    throw workerError("NOTHING_TO_WATCH", "This network has no dispute resolver, or none is accepted.");
  }
  // An external signer is needed for as long as a stopping worker releases and reveals.
  const signing = new AbortController();
  let graceMs = 0;
  void untilAborted(signal).then(() => setTimeout(() => signing.abort(signal.reason), graceMs).unref());
  await useFastCurve();
  const operator = await unlockOperator(loaded, deployment.chainId, signing.signal);
  graceMs = role.drainSeconds * 1000;
  const { level } = loaded.config.log;
  const isRead = context.out.live && !context.verbose && level !== "debug" && level !== "trace";
  const isPlain = isRead && (await isLabNetwork(network, signal));
  const log = createLog(level, isPlain ? labLines() : undefined);
  if (loaded.strangers.length > 0) log.warn({ variables: loaded.strangers }, "ignoring unknown CONUN_* variables");
  if (loaded.removedKeys.length > 0)
    log.warn({ file: loaded.file }, `ignoring settings that no longer exist: ${loaded.removedKeys.join(", ")}`);
  spareMemory(signal);
  let next = await serve(context, role, { network, operator, log, isPlain, isFirst: true });
  while (next !== undefined && !signal.aborted)
    next = await serve(context, role, { network: next, operator, log, isPlain, isFirst: false });
}

interface Session {
  readonly network: NetworkDefinition;
  readonly operator: Signer;
  readonly log: Logger;
  /** Whether a person watches a lab's machine. */
  readonly isPlain: boolean;
  readonly isFirst: boolean;
}

/** Runs a worker in one market. @returns The network after an upgrade, if the worker has left its market. */
async function serve(
  context: CommandContext,
  { works, watches, drainSeconds }: Role,
  { network, operator, log, isPlain, isFirst }: Session,
): Promise<NetworkDefinition | undefined> {
  const { loaded, out, signal } = context;
  const { name, rpc, deployment, members } = network;
  const { values } = loaded;
  let latest = network;
  const refused = new AbortController();
  const worker = await createWorker(
    {
      operator,
      rpc,
      deployment,
      money: network.money,
      storage: network.storage,
      members,
      onMembers: (members) => rememberMembers({ name, deployment: latest.deployment, members }),
      onRefused: (error) => refused.abort(error),
      upgrades: {
        latest: async (signal) => {
          latest = await networkOf(loaded, { out: { note: (text) => log.debug(text) }, signal });
          return latest.deployment;
        },
        ...(loaded.config.stake.follow_upgrades && {
          moveStake: async (_, signal) => (await import("./stake-wallet.ts")).moveMachineStake({ ...context, signal }),
        }),
      },
      drawStake: loaded.config.stake.follow_upgrades
        ? async (signal) => (await import("./stake-wallet.ts")).drawMachineStake({ ...context, signal })
        : undefined,
      dataDir: loaded.stateDir,
      lockDir: loaded.lockDir,
      config: watches ? { ...values, watch: { ...values.watch, enabled: true } } : values,
      works,
      log,
      idleMs: IDLE_MS,
    },
    { power: machinePower.open(), reportsLoad: true },
  );
  try {
    await worker.start(AbortSignal.any([signal, refused.signal]));
  } catch (error) {
    await worker.stop();
    if (signal.aborted) return undefined;
    throw error;
  }
  const { phones } = worker;
  const page =
    phones &&
    (await servePhones(phones, loaded.config.phones, network).catch(async (error) => {
      await worker.stop();
      throw error;
    }));
  const { joinCode } = worker;
  const what = [
    isPlain
      ? "The worker runs. Press Ctrl-C to stop it."
      : `The ${works ? "worker" : "watcher"} ${worker.operator} runs.`,
    // What a service prints ends in a log.
    ...(joinCode === undefined ? [] : [process.stdout.isTTY ? joinText(joinCode) : CODE_HINT]),
    ...(works && loaded.config.public?.enabled
      ? [`Anybody can join: conun-worker join ${loaded.config.public.url}`]
      : []),
    ...(phones?.address === undefined ? [] : [invitation(phones.address)]),
  ];
  if (isFirst)
    out.result(
      { ready: true, operator: worker.operator, pid: process.pid, joinCode, phones: phones?.address },
      what.join("\n\n"),
    );
  const poor = watches ? poorWatcher(worker.status()) : undefined;
  if (poor !== undefined) out.note(poor);
  const blind = works && !isPlain ? cannotTell(worker.status().profit) : undefined;
  if (blind !== undefined) out.note(`${blind.what} ${blind.todo}`);
  const { account, stakesOnDemand } = worker.status();
  const lacksStake = account.allottedUnits === "0" && !stakesOnDemand;
  if (isFirst && works && lacksStake && out.format === "text") void showNewcomer(context);
  const lost = AbortSignal.any([worker.lost, refused.signal]);
  await untilAborted(AbortSignal.any([signal, lost, worker.superseded]));
  if (lost.aborted) {
    await Promise.all([page?.stop(), worker.stop()]);
    throw lost.reason;
  }
  if (worker.superseded.aborted) {
    await Promise.all([page?.stop(), worker.stop()]);
    return latest;
  }
  log.info("stopping: finishing or releasing claimed batches; a second signal exits immediately");
  await page?.stop();
  const isHungUp = signal.reason?.signal === "SIGHUP";
  await worker.drain(isHungUp ? Math.min(drainSeconds, HANG_UP_SECONDS) : drainSeconds);
  if (out.live && !isHungUp)
    out.note(isPlain ? "Stopped." : `Stopped; ${leftOpen(worker.status())[0] ?? SAFE_TO_SWITCH_OFF}.`);
  log.info("stopped");
  return undefined;
}

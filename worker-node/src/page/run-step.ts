import { isOwn, toNumber } from "@conun/cli-kit/internal";
import { formatCon, fromUnits } from "@conun/sdk";
import { DAY_MS } from "@conun/sdk/internal";
import type { LocalState } from "../commands/status.ts";
import type { LoadedConfig } from "../config/load.ts";
import { readJoinCode } from "../fleet/join-code.ts";
import { anywayUntil } from "../idle/anyway.ts";
import { intentSince } from "../idle/intent.ts";
import { readPause } from "../idle/pause.ts";
import { hasSchedule } from "../idle/rules.ts";
import { ownService } from "../installation/service/own-service.ts";
import { isNear } from "../phones/address.ts";
import { atRisk } from "../services/status/left-open.ts";
import { exposureOf, mapExposure } from "../strategy/exposure.ts";
import { hubAddresses } from "./acts/run.ts";
import { labOf } from "./lab.ts";
import { gasToGive } from "./needs.ts";
import type { AtRisk, Cafe, Funds, HubAddress, RunStep } from "./owner-view.ts";
import type { Progress } from "./progress.ts";
import { settingsFormOf } from "./settings.ts";
import type { Holdings, Standing } from "./standing.ts";

/** A machine that was set up. @param standing Undefined while the chain cannot be read. */
export function runStep(
  loaded: LoadedConfig,
  { running, status }: LocalState,
  standing: Standing | undefined,
  { app, stakedAt = 0 }: Progress,
): RunStep {
  const { config, stateDir } = loaded;
  const now = Date.now();
  const holdings = standing?.holdings;
  const isLocal = standing?.isLocal ?? config.network === "local";
  const isEmpty =
    holdings !== undefined &&
    holdings.allocated + holdings.bound + holdings.free === 0n &&
    holdings.leaving.length === 0;
  const isNew = now - stakedAt < DAY_MS;
  const live = running ? status : undefined;
  const isIdle =
    live?.state === "working" && live.run?.hold === undefined && live.commitments.length + live.cores.running === 0;
  // A hub stands still only when all its seats do.
  const isHeld = (live?.fleet?.own ?? live?.run)?.hold !== undefined;
  const until = anywayUntil(stateDir, now);
  const finishing = live && intentSince(stateDir, "finish") >= live.startedAt;
  return {
    ...{ name: "run", running, isLocal, isNew, app, withMachine: ownService(loaded) !== undefined },
    hasRun: (status?.updatedAt ?? 0) > stakedAt,
    mayChange: !running && (isLocal || isEmpty),
    paused: readPause(stateDir, now) !== undefined,
    finishing,
    rests: hasSchedule(config.run) ? { isNow: isHeld, anywayUntil: until && until / 1000 } : undefined,
    // A restart would make it take work again.
    settings: finishing ? undefined : settingsFormOf(loaded),
    jobs: (live?.jobsInHand ?? []).map(({ jobId, name }) => name ?? jobId.slice(0, 10)),
    atRisk: atRiskOf(status),
    unpaid: live?.commitments.length ?? 0,
    wantsPractice: standing?.isLocal === true && isNew && isIdle && (holdings?.allocated ?? 0n) > 0n,
    funds: standing && holdings && fundsOf(loaded, standing, holdings),
    cafe: config.fleet.enabled || live?.fleet ? cafeOf(live?.fleet?.joinCode, config.fleet.host) : undefined,
    lab: labOf(loaded),
  };
}

export function atRiskOf(status: LocalState["status"]): AtRisk | undefined {
  const open = status && atRisk(status);
  if (open === undefined) return undefined;
  const bonds = open.bonds || fromUnits(BigInt(status?.account.reservedUnits ?? 0));
  return { con: toNumber(bonds), backBy: open.due, safeAt: open.safeAt };
}

/** @param addresses Those that the owner can choose from. */
export function cafeOf(line: string | undefined, configured: string, addresses = hubAddresses()): Cafe {
  const used = line === undefined ? configured : readJoinCode(line).host;
  const told = (host: string): HubAddress => ({
    host,
    reach: isOwn(host) ? "own" : isNear(host) ? "private" : "public",
  });
  return { line, address: told(used), others: addresses.filter((host) => host !== used).map(told) };
}

function fundsOf({ config }: LoadedConfig, standing: Standing, holdings: Holdings): Funds {
  const { now, operator, paysInCon, playMoney, unbondingSeconds } = standing;
  const { owner, hasWallet, allocated, reserved, bound } = holdings;
  const exposure = exposureOf({
    allocated,
    reserved: reserved + bound,
    limit: config.stake.riskLimit,
    unbondingSeconds,
  });
  const gas = allocated === 0n ? 0n : gasToGive(standing, config.gas.min_balance);
  const refill = paysInCon ? "wallet" : { to: operator, con: undefined, coins: formatCon(gas) };
  return {
    ...{ owner, hasWallet, playMoney, wallet: toNumber(holdings.con), credit: toNumber(holdings.credit) },
    ...{ staked: toNumber(allocated), bound: toNumber(bound), free: toNumber(holdings.free) },
    leaving: holdings.leaving.map(({ wei, readyAt }) => ({ con: toNumber(wei), readyAt, isReady: readyAt <= now })),
    exposure: mapExposure(exposure, toNumber),
    refill: gas === 0n ? undefined : refill,
  };
}

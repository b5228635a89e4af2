import { existsSync } from "node:fs";
import { toNumber } from "@conun/cli-kit/internal";
import { con, formatCon } from "@conun/sdk";
import type { CommandContext } from "../commands/context.ts";
import { modeOf } from "../commands/join-public.ts";
import { hasOperator } from "../commands/operator.ts";
import { localState } from "../commands/status.ts";
import { type LoadedConfig, readLeniently } from "../config/load.ts";
import { exposureOf, mapExposure } from "../strategy/exposure.ts";
import { pricesStep } from "./acts/prices.ts";
import { suggestedNetwork } from "./find-network.ts";
import { labOf } from "./lab.ts";
import { gasToGive, lacking } from "./needs.ts";
import type { Failure, MistakeStep, Offer, Step } from "./owner-view.ts";
import { type Plan, readProgress } from "./progress.ts";
import { atRiskOf, runStep } from "./run-step.ts";
import { seatStep } from "./seat-step.ts";
import { settingsFormOf } from "./settings.ts";
import { type Holdings, type Standing, walletHere } from "./standing.ts";

/** What the chain said last, or why it said nothing; neither while it is asked for the first time. */
export interface Heard {
  readonly standing?: Standing;
  readonly failure?: Failure;
}

/** Where the owner stands. It follows from files and chain alone, so that whoever comes back goes on there. */
export async function stepOf(context: CommandContext, hear: () => Promise<Heard>): Promise<Step> {
  const { loaded } = context;
  const progress = readProgress(loaded.stateDir);
  const state = await localState(context);
  const hasKey = hasOperator(loaded);
  const seat = hasKey ? undefined : await seatStep(loaded, state);
  if (seat !== undefined) return seat;
  if (!hasKey || progress.beginsAgain) {
    const role = loaded.config.fleet.enabled ? "cafe" : "machine";
    return { name: "begin", network: await suggestedNetwork(loaded), role, maySit: !hasKey };
  }
  if (!state.running && !keepsPassword(loaded)) return { name: "unlock" };
  const { standing, failure } = await hear();
  const run = () => runStep(loaded, state, standing, progress);
  // Nobody is asked about wallets, prices or stake there.
  if (labOf(loaded) !== undefined) return run();
  if (standing === undefined) return state.running || state.status?.owner ? run() : { name: "connect", failure };
  const { holdings } = standing;
  const { plan } = progress;
  const isStaked = holdings !== undefined && holdings.allocated > 0n;
  // Only the chain tells that an owner elsewhere has done its part.
  const isPlanned = plan !== undefined && !(plan.commands !== undefined && isStaked);
  if (!isPlanned && (isStaked || holdings?.hasLeft || (state.running && state.status?.works === false))) return run();
  if (!keepsPassword(loaded)) return { name: "unlock" };
  const prices = isStaked || progress.isPriced ? undefined : await pricesStep(loaded, standing.network);
  if (prices !== undefined) return prices;
  if (holdings === undefined) return { name: "wallet", found: await walletHere() };
  if (progress.needsBackup && holdings.hasWallet) return { name: "backup" };
  if (plan === undefined) return { name: "plan" };
  const offer = offerOf(plan, loaded, standing, holdings);
  if (plan.commands !== undefined) return { name: "consent", offer, commands: plan.commands };
  const least = loaded.config.gas.min_balance;
  const lacks = lacking(plan.con, standing, holdings, least);
  if (lacks.con + lacks.coins === 0n) {
    return { name: "stake", offer, gas: toNumber(gasToGive(standing, least)), paysInCon: standing.paysInCon };
  }
  const told = (wei: bigint) => (wei === 0n ? undefined : formatCon(wei));
  const wanted = { to: holdings.owner, con: told(lacks.con), coins: told(lacks.coins) };
  return { name: "money", offer, wanted, faucet: standing.isLocal ? "local" : progress.faucet };
}

/** The configuration is invalid. Where the file is still TOML, the schedule and limits can be corrected on the page. */
export async function mistakeStep(context: CommandContext, problem: string): Promise<MistakeStep> {
  const { loaded } = context;
  const { running, status } = await localState(context);
  const mode = hasOperator(loaded) ? undefined : modeOf(loaded, {});
  return {
    name: "mistake",
    problem,
    atRisk: running ? undefined : atRiskOf(status),
    settings: readLeniently(loaded.sources).values && settingsFormOf(loaded, mode),
  };
}

function keepsPassword({ config: { key } }: LoadedConfig): boolean {
  return key.signer !== undefined || existsSync(key.password_file ?? "");
}

function offerOf(plan: Plan, { config }: LoadedConfig, standing: Standing, { allocated }: Holdings): Offer {
  const { unbondingSeconds, playMoney } = standing;
  const exposure = exposureOf({ allocated: con(plan.con), limit: config.stake.riskLimit, unbondingSeconds });
  return {
    con: plan.con,
    verdict: plan.verdict,
    exposure: mapExposure(exposure, toNumber),
    changes: allocated > 0n,
    playMoney,
  };
}

import {
  buildModule,
  type ContractFuture,
  type IgnitionModule,
  type IgnitionModuleBuilder,
} from "@nomicfoundation/ignition-core";
import { CANCUN_GAS } from "./gas.ts";
import type { ConunParameters } from "./parameters.ts";

/** Wei for 10^9 steps that research grants pay at most until governance says otherwise: some ten times the usual. */
export const HIGHEST_STEP_PRICE = 10n ** 16n;

function role(m: IgnitionModuleBuilder, name: string) {
  return m.getParameter(name, m.getAccount(0));
}

/** Deploys where seeds come from. */
type Seed<S> = (m: IgnitionModuleBuilder) => S;

const blockSeed = (m: IgnitionModuleBuilder) => m.contract("BlockHashSeed", []);
const timedSeed = (m: IgnitionModuleBuilder) => m.contract("TimedSeed", [m.getParameter("seedTick")]);

/** What the market works with. */
function foundation<S extends ContractFuture<string>>(m: IgnitionModuleBuilder, seedOf: Seed<S>) {
  const token = m.contract("ConunToken", [role(m, "holder")]);
  const seed = seedOf(m);
  const timelock = m.contract("ConunTimelock", [
    m.getParameter("timelockDelay"),
    role(m, "proposer"),
    role(m, "vetoer"),
  ]);
  const registry = m.contract("WorkerRegistry", [token, m.getParameter("unbonding"), m.getParameter("quarantine")]);
  const annex = m.contract("MarketAnnex", [
    {
      token,
      registry,
      seed,
      governor: timelock,
      guardian: role(m, "guardian"),
      chain: m.getParameter("chainParameters"),
    },
  ]);
  return { token, seed, timelock, registry, annex };
}

/** The market, and who judges its results. */
function market(
  m: IgnitionModuleBuilder,
  annex: ReturnType<typeof foundation>["annex"],
  feeReceiver: ReturnType<typeof role> | ContractFuture<string>,
) {
  const market = m.contract("JobMarket", [annex, feeReceiver, m.getParameter("terms")]);
  const machine = m.contract("Machine", []);
  const gas = m.getParameter("gasParameters", { ...CANCUN_GAS });
  // Programs know it by the id and the type of a `DisputeGame`, whose functions it has.
  const game = "MeasuredDisputeGame" as string as "DisputeGame";
  const disputeGame = m.contract(game, [market, machine, m.getParameter("gameParameters"), gas], {
    id: "DisputeGame",
  });
  return { market, machine, disputeGame };
}

/** Protocol fees go to treasury, research and rewards. */
function sharingFees<S extends ContractFuture<string>>(m: IgnitionModuleBuilder, seedOf: Seed<S>) {
  const base = foundation(m, seedOf);
  const council = role(m, "vetoer");
  const treasury = m.contract("Treasury", [base.token, base.timelock, council]);
  const splitter = m.contract("FeeSplitter", [base.token, base.timelock, treasury]);
  const work = market(m, base.annex, splitter);
  const highest = m.getParameter("highestStepPrice", HIGHEST_STEP_PRICE);
  const research = m.contract("ResearchFund", [work.market, base.timelock, council, highest]);
  const rewards = m.contract("RewardDistributor", [work.market, splitter, research]);
  m.call(splitter, "connect", [research, rewards]);
  return { ...base, ...work, treasury, splitter, research, rewards };
}

/** Protocol fees go to whom the parameters name. */
function withOwnReceiver<S extends ContractFuture<string>>(m: IgnitionModuleBuilder, seedOf: Seed<S>) {
  const base = foundation(m, seedOf);
  return { ...base, ...market(m, base.annex, role(m, "feeReceiver")) };
}

/**
 * The deployment of CONUN on one chain, for Hardhat Ignition. Numbers come from `ignition/parameters/<chain>.json5`, those
 * of gas from `measureGas`. Roles that the parameters leave out fall to the deploying account. Protocol fees go to
 * treasury, research and rewards.
 */
export const conunModule = buildModule("Conun", (m) => sharingFees(m, blockSeed));

/** The same where the parameters name somebody who receives all protocol fees. */
export const ownReceiverModule = buildModule("Conun", (m) => withOwnReceiver(m, blockSeed));

/** As {@link conunModule} where the parameters have a `seedTick`: seeds age by the clock. */
export const timedModule = buildModule("Conun", (m) => sharingFees(m, timedSeed));

/** As {@link ownReceiverModule} where the parameters have a `seedTick`. */
export const timedOwnReceiverModule = buildModule("Conun", (m) => withOwnReceiver(m, timedSeed));

/** The module for these parameters. */
export function moduleFor({
  feeReceiver,
  seedTick,
}: Pick<ConunParameters, "feeReceiver" | "seedTick">): IgnitionModule {
  if (seedTick !== undefined) return feeReceiver === undefined ? timedModule : timedOwnReceiverModule;
  return feeReceiver === undefined ? conunModule : ownReceiverModule;
}

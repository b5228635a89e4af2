import { ALLOCATIONS, FOUNDATION_CON, handoverDecision, SALE_CON } from "@conun/contracts/internal/deploy";
import { buildModule, type DeploymentParameters, deploy, type IgnitionModule } from "@nomicfoundation/ignition-core";
import { id, MaxUint256, Wallet } from "ethers";
import type { AbiItem } from "../../../sdk/src/protocol/abi/types.ts";
import { toUnits } from "../../../sdk/src/protocol/amounts.ts";
import type { ChainParameters, Terms } from "../../../sdk/src/protocol/market.ts";
import { type Address, NOBODY, ZERO_HASH } from "../../../sdk/src/protocol/primitives.ts";
import type { Code } from "../chain/code.ts";
import type { Fields } from "../chain/codec.ts";
import { Contracts } from "../chain/contracts.ts";
import { CHAIN_ID, Evm } from "../chain/evm.ts";
import * as accounts from "./accounts.ts";
import { COIN, CON, DAY, GAS_PRICE, HOUR, YEAR } from "./prices.ts";
import { Scene, type Told } from "./scene.ts";
import { isMarket, POOLS, type Setting } from "./setting.ts";

const { addressOf, BUYER, COUNCIL, DEPLOYER, REQUESTER, STAKERS } = accounts;

/** A deployment in the state in which episodes begin. */
export interface Stage {
  readonly evm: Evm;
  readonly contracts: Contracts;
  readonly history: readonly Told[];
  readonly parameters: ChainParameters;
  readonly terms: Terms & { readonly number: number };
  /** Whether the sale succeeded, CON is listed, and votes decide. */
  readonly listed: boolean;
  /** What each buyer bought, and paid for it: wei of CON, and dollars with 18 decimals. */
  readonly purchases: ReadonlyMap<Address, { readonly con: bigint; readonly usd: bigint }>;
  /** Wei that batches were paid in the month before, if any. */
  readonly lastMonth?: { readonly month: number; readonly paid: bigint };
  reset(): Promise<void>;
}

/** Wei of CON that everybody has, and of that staked for jobs by proofs and by votes, each. */
const POCKET = 100_000n * CON;
const STAKE = 5_000n * CON;
const ALL = [...STAKERS, ...accounts.INSIDERS.map(addressOf), REQUESTER, BUYER, accounts.WATCHER, accounts.KEEPER];
/** Dollars that buyers bring; the soft cap is 24 million. */
const PURCHASES = [
  [BUYER, 12_000_000n],
  [addressOf("whale"), 18_000_000n],
] as const;
/** Contracts whose code lies in several, with the folder of these. */
const PARTS: Readonly<Record<string, string>> = { market: "market", disputeGame: "dispute" };
const SIGNER = new Wallet(id("Signs the permits of a sale in tests."));
const RULES = {
  votingDelay: DAY,
  votingPeriod: 5 * DAY,
  lateQuorum: 2 * DAY,
  threshold: 1_000_000n * CON,
  quorum: 10n,
};

const coinsModule = buildModule("Coins", (m) => ({
  dollar: m.contract("LocalDollar", []),
  feed: m.contract("LocalFeed", [8, 10 ** 8]),
}));

/** Deploys the market with the parameters of a public network and, for the worlds of the economy, holds a sale. */
export async function buildStage(code: Code, world: Setting["world"]): Promise<Stage> {
  const evm = await Evm.start(GAS_PRICE);
  const builder = new Builder(code, new Scene(evm, new Contracts()));
  await builder.market();
  const listed = !isMarket({ world }) && (await builder.economy(world));
  const { scene } = builder;
  await scene.run(evm.now + 2 * HOUR); // stake counts in lotteries
  const number = await scene.read<number>("market.currentTerms");
  const bought = (scene.events.get("Bought") ?? []).map(
    ({ fields }) => fields as { buyer: Address; con: bigint; usd: bigint },
  );
  return {
    evm,
    contracts: scene.contracts,
    history: ["OperatorAuthorised", "ProjectRegistered"].flatMap((name) => scene.events.get(name) ?? []),
    parameters: await scene.read("market.chainParameters"),
    terms: { ...(await scene.read<Terms>("market.terms", number)), number },
    listed,
    purchases: new Map(bought.map((one) => [one.buyer, one])),
    reset: await evm.mark(),
  };
}

class Builder {
  readonly scene: Scene;
  readonly #code: Code;

  constructor(code: Code, scene: Scene) {
    this.#code = code;
    this.scene = scene;
  }

  async market(): Promise<void> {
    const { evm } = this.scene;
    for (const account of [...ALL, DEPLOYER]) await evm.setBalance(account, 100n * COIN);
    const roles = { proposer: COUNCIL, vetoer: COUNCIL, guardian: addressOf("guardian") };
    await this.#deploy(this.#code.marketModule, { Conun: { ...this.#code.parameters, ...roles } });
    await evm.setBalance(this.#at("timelock"), COIN / 1_000n); // it is made to send what takes no vote here
    await this.#send(this.#at("timelock"), "market.addResolver", { resolver: this.#at("disputeGame") });
    for (const owner of ALL) {
      await this.#give(owner, POCKET);
      await this.#send(owner, "token.delegate", { delegatee: owner });
      for (const spender of ["market", "registry", "research"].map(this.#at)) {
        await this.#send(owner, "token.approve", { spender, value: MaxUint256 });
      }
    }
    for (const owner of STAKERS) {
      await this.#send(owner, "registry.stake", { owner, amount: 2n * STAKE });
      for (const market of ["market", "disputeGame"].map(this.#at)) {
        const units = toUnits(STAKE);
        await this.#send(owner, "registry.setMarketCap", { market, capUnits: units });
        await this.#send(owner, "registry.authorise", { operator: owner, market, units, deadline: 0, signature: "0x" });
      }
    }
    if (this.scene.has("market.pools")) await this.#pools();
  }

  async #pools(): Promise<void> {
    const address = (await this.scene.read<Address>("market.pools")).toLowerCase() as Address;
    this.scene.contracts.add("pools", address, (await this.#code.artifact("WorkerPools")).abi as AbiItem[]);
    for (const name of POOLS) {
      const owners = name === "outside" ? [...accounts.WORKERS, accounts.STRANGER] : STAKERS;
      await this.#send(name === "manager" ? addressOf("ann") : REQUESTER, "pools.create", { name, owners });
    }
  }

  /** @returns Whether the sale succeeded: then CON has been listed for three days, and vaults have released that much. */
  async economy(world: Setting["world"]): Promise<boolean> {
    const { scene } = this;
    const vetoUntil = scene.now + 2 * YEAR;
    await this.#deploy(coinsModule, {});
    const plan = planOf(scene.now + HOUR);
    const source = { longestAge: DAY, feedDecimals: 8, assetDecimals: 6, capped: true, least: 1, most: 10 ** 9 };
    const assets = [{ asset: this.#at("dollar"), source: { ...source, feed: this.#at("feed") } }];
    const vaults = Object.keys(ALLOCATIONS).map((name) => [name, addressOf("team")]);
    await this.#deploy(this.#code.economyModule, {
      $global: Object.fromEntries(scene.contracts.addresses),
      ConunSale: { signer: SIGNER.address, plan, regions: [plan.tokens], assets },
      ConunEconomy: { ...Object.fromEntries(vaults), council: COUNCIL, vetoUntil, rules: RULES, leastRules: RULES },
    });
    for (const [name, { con }] of Object.entries(ALLOCATIONS)) await this.#give(this.#at(name), con * CON);
    await this.#give(this.#at("treasury"), FOUNDATION_CON * CON - BigInt(ALL.length) * POCKET);
    await this.#give(this.#at("sale"), world === "short" ? (plan.tokens * 2n) / 3n : plan.tokens);
    await scene.run(plan.opens);
    for (const [buyer, usd] of PURCHASES.slice(0, world === "failed" ? 1 : undefined))
      await this.#buy(buyer, usd, plan);
    await scene.run(plan.closes);
    if ((await scene.read<{ usd: bigint }>("sale.sums")).usd < plan.softCap) return false;
    await this.#send(DEPLOYER, "sale.collect", { asset: this.#at("dollar") });
    await this.#handOver();
    await this.#fundProject();
    await scene.run(scene.now + 3 * DAY);
    const token = this.#at("token");
    for (const vault of Object.keys(ALLOCATIONS)) await this.#send(DEPLOYER, `${vault}.release`, { token });
    return true;
  }

  /** A sale may refuse it. */
  async #buy(buyer: Address, usd: bigint, { terms, closes }: ReturnType<typeof planOf>): Promise<void> {
    const [sale, amount] = [this.#at("sale"), usd * 10n ** 6n];
    await this.#send(buyer, "dollar.mint", { to: buyer, amount });
    await this.#send(buyer, "dollar.approve", { spender: sale, value: amount });
    const permit = { buyer, region: 0, limitUsd: usd * CON, until: closes, nonce: 0, terms };
    const { name, version } = await this.scene.read<{ name: string; version: string }>("sale.eip712Domain");
    const types = { Permit: [...(this.scene.contracts.function("sale.buy").inputs[0]?.components ?? [])] };
    const signature = await SIGNER.signTypedData(
      { name, version, chainId: CHAIN_ID, verifyingContract: sale },
      types,
      permit,
    );
    const args = { permit, signature, asset: this.#at("dollar"), amount, minCon: 0 };
    await this.scene.mine([{ from: buyer, name: "sale.buy", args }]);
  }

  /** CON is listed on the day on which the council's decision to obey votes is carried out. */
  async #handOver(): Promise<void> {
    const { scene } = this;
    const { timelockDelay } = this.#code.parameters;
    const [timelock, governor, veto] = [this.#at("timelock"), this.#at("governor"), this.#at("veto")];
    const decision = handoverDecision({ timelock, governor, veto }, [COUNCIL]);
    const time = scene.now + timelockDelay;
    await this.#send(timelock, "sale.setListing", { time });
    await this.scene.must({
      from: COUNCIL,
      name: "timelock.scheduleBatch",
      args: {},
      data: decision.schedule(timelockDelay),
    });
    await scene.run(time);
    await this.scene.must({ from: COUNCIL, name: "timelock.executeBatch", args: {}, data: decision.execute });
  }

  async #fundProject(): Promise<void> {
    await this.#send(addressOf("lead"), "research.register", { salt: ZERO_HASH, about: "" });
    const project = this.scene.events.get("ProjectRegistered")?.[0]?.fields.id;
    await this.#send(this.#at("timelock"), "research.approve", { id: project, until: this.scene.now + YEAR });
    await this.#send(REQUESTER, "research.donate", { id: project, amount: POCKET / 10n });
  }

  async #deploy(ignitionModule: IgnitionModule, parameters: object): Promise<void> {
    const { evm, contracts } = this.scene;
    const result = await deploy({
      artifactResolver: { loadArtifact: this.#code.artifact, getBuildInfo: async () => undefined },
      provider: evm.deploying,
      ignitionModule,
      deploymentParameters: parameters as DeploymentParameters,
      accounts: [DEPLOYER],
      config: { blockPollingInterval: 1, requiredConfirmations: 1 },
    });
    if (!("contracts" in result)) throw new Error(`The contracts could not be deployed: ${JSON.stringify(result)}`);
    for (const [name, future] of Object.entries(ignitionModule.results)) {
      const address = result.contracts[future.id]?.address.toLowerCase() as Address;
      const part = PARTS[name];
      const abi =
        part === undefined ? (await this.#code.artifact(future.contractName)).abi : await this.#code.abiOf(part);
      contracts.add(name, address, abi as AbiItem[]);
    }
  }

  #at = (contract: string): Address => this.scene.contracts.address(contract);
  #give = (to: Address, value: bigint): Promise<void> => this.#send(DEPLOYER, "token.transfer", { to, value });
  #send = (from: Address, name: string, args: Fields): Promise<void> => this.scene.must({ from, name, args });
}

function planOf(opens: number) {
  const cents = (hundredths: bigint): bigint => (hundredths * CON) / 10_000n;
  return {
    opens,
    secondRound: opens + 7 * DAY,
    closes: opens + 14 * DAY,
    softCap: 24_000_000n * CON,
    hardCap: 52_500_000n * CON,
    tokens: SALE_CON * CON,
    lock: 30 * DAY,
    longestWait: 180 * DAY,
    terms: id("Terms of a sale in tests."),
    sequencer: NOBODY,
    prices: {
      first: cents(300n),
      above: 10_000n * CON,
      second: cents(285n),
      farAbove: 100_000n * CON,
      third: cents(270n),
    },
  };
}

import {
  type Address,
  conunTokenAbi,
  type Deployment,
  disputeGameAbi,
  jobMarketAbi,
  workerRegistryAbi,
} from "@conun/contracts";
import { deployWith } from "@conun/contracts/deploy";
import { type ConunParameters, parametersOf, resolverDecision } from "@conun/contracts/internal/deploy";
import { Interface, type InterfaceAbi, MaxUint256, toQuantity } from "ethers";
import hre from "hardhat";
import { At, type Chain, Refusal } from "../../contracts/lib/chain.ts";
import { HARDFORK, rulesOf } from "../../lib/hardfork.ts";
import type { Assumptions } from "./assumptions.ts";
import { greatest, least } from "./extremes.ts";

export const CON = 10n ** 18n;
export const UNIT = 10n ** 12n;

/** Who is on the stage; each is an account of its own. */
const CAST = ["treasury", "requester", "worker", "second", "third", "watcher", "straw", "stranger"] as const;
export type Role = (typeof CAST)[number];
const WORKERS = ["worker", "second", "third"] as const satisfies readonly Role[];

/** Above what any call here uses. Whoever sends one has to own as much coin. */
export const GAS = 1_500_000n;
/** What a worker stakes for jobs that the resolver judges, and for those by votes. */
const STAKES = { game: 50_000_000n * CON, market: 1_000_000n * CON } as const;
const STAKE = STAKES.game + STAKES.market;
const PURSE = 10_000_000n * CON;
const LONGEST_STOP = 30 * 86_400;
/** The local chain's minute is over before a batch of this size is settled again, and no pledge could be opened. */
const LEAST_QUARANTINE = 86_400;
/** Every run sees the same times, so that calldata costs the same. */
const BEGINS = "2026-01-01T00:00:00Z";

/** A chain with CONUN and a resolver, on which gas has the price that is assumed. */
export class Stage {
  readonly assumptions: Assumptions;
  readonly parameters: ConunParameters;
  readonly deployment: Deployment;
  readonly token: At;
  readonly registry: At;
  readonly market: At;
  readonly game: At;
  readonly #chain: Chain;
  /** Wei for a unit of gas that transactions offer. */
  #price: bigint;

  private constructor(assumptions: Assumptions, parameters: ConunParameters, chain: Chain, all: StageContracts) {
    this.assumptions = assumptions;
    this.parameters = parameters;
    this.#chain = chain;
    this.#price = assumptions.fee;
    this.deployment = all.deployment;
    this.token = all.token;
    this.registry = all.registry;
    this.market = all.market;
    this.game = all.game;
  }

  static async open(assumptions: Assumptions, given: ConunParameters = parametersOf[assumptions.network]) {
    const parameters = { ...given, quarantine: Math.max(given.quarantine, LEAST_QUARANTINE) };
    const chain = await openChain();
    const stage = new Stage(assumptions, parameters, chain, await deploy(chain, parameters));
    await stage.#fill();
    return stage;
  }

  close(): Promise<void> {
    return this.#chain.close();
  }

  address(role: Role): string {
    return this.#chain.accounts[CAST.indexOf(role)] as string;
  }

  request<T>(method: string, ...params: unknown[]): Promise<T> {
    return this.#chain.request<T>(method, ...params);
  }

  async now(): Promise<number> {
    return Number((await this.request<{ timestamp: string }>("eth_getBlockByNumber", "latest", false)).timestamp);
  }

  async travel(seconds: number): Promise<void> {
    await this.request("evm_increaseTime", seconds);
    await this.request("evm_mine");
  }

  /** Sends a call at the price of gas that holds. @returns Gas used. @throws Refusal, and the gas is spent. */
  async send(role: Role, at: At, name: string, args: readonly unknown[], value = 0n): Promise<number> {
    const data = at.abi.encodeFunctionData(name, args);
    const from = this.address(role);
    const base = least([this.assumptions.fee, this.#price]);
    await this.request("hardhat_setNextBlockBaseFeePerGas", toQuantity(base));
    const [gas, gasPrice] = [GAS, this.#price].map((number) => toQuantity(number));
    const sent = { from, to: at.address, data, gas, gasPrice, value: toQuantity(value) };
    const hash = await this.request<string>("eth_sendTransaction", sent).catch((error: unknown) => {
      throw at.refusal(name, error);
    });
    const receipt = await this.request<{ gasUsed: string; status: string }>("eth_getTransactionReceipt", hash);
    if (receipt.status !== "0x1") throw new Error(`${name} of ${role} failed`);
    return Number(receipt.gasUsed);
  }

  /** Lets transactions offer another price of gas than the one that is assumed. */
  async priced<T>(price: bigint, act: () => Promise<T>): Promise<T> {
    const before = this.#price;
    this.#price = price;
    try {
      return await act();
    } finally {
      this.#price = before;
    }
  }

  /** What bonds of games are reckoned with at the assumed price of gas. */
  get bondFee(): bigint {
    const { minFee, maxFee } = this.parameters.gameParameters;
    const { fee } = this.assumptions;
    if (fee > maxFee) throw new Error("bonds do not follow such a price");
    return greatest([fee, BigInt(minFee)]);
  }

  /** What a move has to bring along at the assumed price of gas; a call that costs nothing says it at the least. */
  async bondOf(side: "challengerBond" | "demandPayment"): Promise<bigint> {
    const lowest = await this.game.call<bigint>(side);
    return (lowest / BigInt(this.parameters.gameParameters.minFee)) * this.bondFee;
  }

  /** Gives an account so many wei of coin, and no more. */
  async endow(role: Role, coins: bigint): Promise<void> {
    await this.request("hardhat_setBalance", this.address(role), toQuantity(coins));
  }

  /** The guardian stops claims for as long as it can. */
  async stopClaims(): Promise<void> {
    await this.send("treasury", this.market, "stopClaims", [LONGEST_STOP]);
  }

  /** Governance disables the resolver. */
  async voidResolver(): Promise<void> {
    const { market, timelock, disputeGame } = this.deployment;
    const { schedule, execute } = resolverDecision("disable", market, disputeGame as Address);
    const [from, gas] = [this.address("treasury"), toQuantity(GAS)];
    for (const data of [schedule(0), execute])
      await this.request("eth_sendTransaction", { from, to: timelock, data, gas });
  }

  /** Does something and undoes it. */
  async aside<T>(act: () => Promise<T>): Promise<T> {
    const saved = await this.request<string>("evm_snapshot");
    try {
      return await act();
    } finally {
      await this.request("evm_revert", saved);
    }
  }

  /** Everybody has what it takes; those who work have staked for the resolver, and for votes. */
  async #fill(): Promise<void> {
    for (const role of CAST.slice(1)) {
      await this.send("treasury", this.token, "transfer", [this.address(role), STAKE + PURSE]);
      for (const spender of [this.market, this.registry]) {
        await this.send(role, this.token, "approve", [spender.address, MaxUint256]);
      }
    }
    for (const role of WORKERS) {
      const own = this.address(role);
      await this.send(role, this.registry, "stake", [own, STAKE]);
      for (const scope of ["game", "market"] as const) {
        const [{ address }, units] = [this[scope], STAKES[scope] / UNIT];
        await this.send(role, this.registry, "setMarketCap", [address, units]);
        await this.send(role, this.registry, "authorise", [own, address, units, 0, "0x"]);
      }
    }
  }
}

/** Does what the contracts refuse, and with what error. Its gas is spent. */
export async function refused(error: string, act: () => Promise<unknown>): Promise<void> {
  const met = await act().then(
    () => "nothing",
    (cause: unknown) => {
      if (cause instanceof Refusal) return cause.message;
      throw cause;
    },
  );
  if (met !== error) throw new Error(`refused with ${met} in place of ${error}`);
}

interface StageContracts {
  readonly deployment: Deployment;
  readonly token: At;
  readonly registry: At;
  readonly market: At;
  readonly game: At;
}

async function openChain(): Promise<Chain> {
  const connection = await hre.network.create({
    network: "hardhatMainnet",
    override: {
      ...rulesOf(HARDFORK),
      accounts: { count: CAST.length },
      allowBlocksWithSameTimestamp: true,
      initialBaseFeePerGas: 0,
      initialDate: BEGINS,
    },
  });
  const request = <T>(method: string, ...params: unknown[]) =>
    connection.provider.request({ method, params }) as Promise<T>;
  return { accounts: await request<string[]>("eth_accounts"), request, close: () => connection.close() };
}

/** CONUN on the chain, the game as a resolver: a timelock's delay costs nobody anything. */
async function deploy(chain: Chain, parameters: ConunParameters): Promise<StageContracts> {
  const provider = {
    request: ({ method, params }: { method: string; params?: readonly unknown[] | object }) =>
      chain.request<unknown>(method, ...((params ?? []) as readonly unknown[])),
  };
  const deployment = await deployWith(provider, { parameters: { ...parameters, timelockDelay: 0 } });
  if (deployment.disputeGame === undefined) throw new Error("the deployment has no resolver");
  const abis = [conunTokenAbi, workerRegistryAbi, jobMarketAbi].map((abi) => new Interface(abi as InterfaceAbi));
  const at = (address: string, abi: unknown) => new At(chain, address, abi, abis);
  return {
    deployment,
    token: at(deployment.token, conunTokenAbi),
    registry: at(deployment.registry, workerRegistryAbi),
    market: at(deployment.market, jobMarketAbi),
    game: at(deployment.disputeGame, disputeGameAbi),
  };
}

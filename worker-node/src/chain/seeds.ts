import { timedSeedAbi } from "@conun/contracts";
import { iJobMarketAbi } from "@conun/contracts/internal";
import type { Address, Client, Hex } from "@conun/sdk";
import { Contract, Interface } from "ethers";
import { remembered } from "../remembered.ts";

/** `ISeed`, and what `TimedSeed` has beyond it. */
const ABI = new Interface(timedSeedAbi);

/** The age of a seed that ages by the clock, in a block after its own; `TimedSeed.draw`. Seconds. */
export const ageAfter = (seconds: number, tick: number): number => 1 + Math.floor(Math.max(0, seconds) / tick);

/** Seconds until such a seed has an age. */
export const secondsUntil = (age: number, tick: number): number => (age - 1) * tick;

/** The contract that the market has its seeds from. Nothing is asked before it is needed. */
export class Seeds {
  readonly #client: Client;
  readonly #contracts = new Map<"", Promise<Contract>>();
  readonly #ticks = new Map<"", Promise<number | undefined>>();

  constructor(client: Client) {
    this.#client = client;
  }

  /** A seed and its age as of a block: the chain's newest may be further on. */
  async draw(number: number, block: number): Promise<{ readonly seed: Hex; readonly age: number }> {
    const draw = (await this.#contract()).getFunction("draw");
    const [seed, age] = (await draw.staticCall(number, { blockTag: block })) as [Hex, bigint];
    return { seed, age: Number(age) };
  }

  /** Seconds in which a seed grows older by one; undefined where that takes a block, and no seed can be kept. */
  tick(): Promise<number | undefined> {
    return remembered(this.#ticks, "", async () => {
      const contract = await this.#contract();
      const tick = contract.getFunction("TICK");
      // What a contract offers stands in its code. A call that fails could as well be a node that does.
      const code = await contract.getDeployedCode();
      if (code === null) throw new Error(`The node knows no contract at ${contract.target}, where the seeds are.`);
      return code.includes(tick.fragment.selector.slice(2)) ? Number(await tick.staticCall()) : undefined;
    });
  }

  /** The call that keeps the hash of a block; undefined if it is kept already. */
  async keeping(block: number): Promise<{ readonly to: Address; readonly data: Hex } | undefined> {
    const contract = await this.#contract();
    if (BigInt(await contract.getFunction("kept").staticCall(block)) !== 0n) return undefined;
    return { to: contract.target as Address, data: ABI.encodeFunctionData("keep", [block]) as Hex };
  }

  #contract(): Promise<Contract> {
    return remembered(this.#contracts, "", async () => {
      const { provider, deployment } = this.#client;
      const market = new Contract(deployment.market, iJobMarketAbi, provider);
      return new Contract((await market.getFunction("seed").staticCall()) as string, ABI, provider);
    });
  }
}

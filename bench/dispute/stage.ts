import { disputeGameAbi } from "@conun/contracts";
import { toQuantity } from "ethers";
import { cheapestForm } from "../../sdk/src/dispute/game/packing.ts";
import type { Hex } from "../../sdk/src/protocol/primitives.ts";
import { At, startChain } from "../../test/contracts/lib/chain.ts";
import { LOCAL, type Stage, setStageOn } from "../../test/contracts/lib/stage.ts";
import { HARDFORK, type Hardfork } from "../../test/lib/hardfork.ts";

const GAS = "0xe4e1c0";
/** Of a game on a chain with a quick clock: nobody lets it run out here. */
const CLOCKS = { answerFloor: 3600, gameFloor: 7200 } as const;

/** A chain with CONUN and a resolver that jobs can name. */
export interface DisputeStage extends Stage {
  readonly game: At;
  /** Sends a move with coins; returns its gas. */
  move(from: string, value: bigint, name: string, ...args: readonly unknown[]): Promise<number>;
}

/** How a stage is set. */
export interface StageOptions {
  readonly hardfork?: Hardfork;
  /** Whether moves are sent as they stand also where the SDK packs them. */
  readonly plain?: boolean;
}

/** Deploys CONUN with a game whose clocks are long. */
export async function setDisputeStage({ hardfork = HARDFORK, plain }: StageOptions = {}): Promise<DisputeStage> {
  const gameParameters = { ...LOCAL.gameParameters, ...CLOCKS };
  const stage = await setStageOn(await startChain({ hardfork }), { ...LOCAL, gameParameters });
  const { chain, deployment, market } = stage;
  const game = new At(chain, deployment.disputeGame as string, disputeGameAbi, [market.abi]);
  const { dataByte } = await game.call<{ readonly dataByte: bigint }>("gasParameters");
  return {
    ...stage,
    game,
    move: async (from, value, name, ...args) => {
      const call = game.abi.encodeFunctionData(name, args) as Hex;
      const data = plain === true ? call : cheapestForm(name, call, dataByte);
      const sent = { from, to: game.address, data, gas: GAS, value: toQuantity(value) };
      const hash = await chain.request<string>("eth_sendTransaction", sent);
      return Number((await chain.request<{ gasUsed: string }>("eth_getTransactionReceipt", hash)).gasUsed);
    },
  };
}

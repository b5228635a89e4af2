import { max } from "../../protocol/amounts.ts";
import type { Side } from "../../protocol/dispute.ts";
import { MOVE_GAS, type MoveGas } from "./play.ts";
import { ROUNDS } from "./rounds.ts";

/** Gas by the rules of a resolver's chain; see `IDisputeGas.GasParameters`. */
export type ResolverGas = Readonly<Record<"defence" | "open" | "divide" | "answer" | "newWord" | "dataByte", bigint>>;

/** What a resolver says on the chains that {@link MOVE_GAS} is made for. */
const USUAL = { open: 235_000n, divide: 104_000n, newWord: 22_100n } as const;
const TRANSACTION_GAS = 21_000n;
const PICK_BYTES = 900n;
/** New words of a refutation: what rests in quarantine and for whom, the stake's history, who is barred, the reward. */
const REFUTATION_WORDS = 6n;

/** Upper estimates of the gas of moves on a chain with these rules. */
export function moveGasOf({ open, divide, newWord, dataByte }: ResolverGas): MoveGas {
  const dearer = max(0n, newWord - USUAL.newWord);
  return {
    challenge: MOVE_GAS.challenge + dearer,
    open: (MOVE_GAS.open * open) / USUAL.open,
    divide: (MOVE_GAS.divide * divide) / USUAL.divide,
    pick: max(MOVE_GAS.pick, TRANSACTION_GAS + PICK_BYTES * dataByte),
    prove: MOVE_GAS.prove + REFUTATION_WORDS * dearer,
    close: MOVE_GAS.close + dearer,
  };
}

/** Gas of taking out what one was credited. */
export const WITHDRAW_GAS = 50_000n;

/** A data request and its closing, and each of its chunks, but for their new words. */
const DEMAND_GAS = { call: 190_000n, chunk: 8_000n } as const;

/** An upper estimate of the gas of asking for so many chunks in one transaction. */
export function demandGasOf(chunks: number, { newWord }: ResolverGas): bigint {
  return DEMAND_GAS.call + newWord + BigInt(chunks) * (DEMAND_GAS.chunk + newWord);
}

/** Room for a base fee that rises until the block that includes the move. */
export const withRoom = (bond: bigint): bigint => (bond * 5n) / 4n;

/** Gas of all moves of one side in the longest game. */
export function gasOfGame(side: Side, gas: MoveGas): bigint {
  const last = gas.prove + gas.close;
  if (side === "challenger") return gas.challenge + BigInt(ROUNDS) * gas.pick + last;
  return gas.open + BigInt(ROUNDS - 1) * gas.divide + last;
}

/** Wei that one side of a game takes until the end: its bond, and the gas of all moves. */
export function gameCost(side: Side, bond: bigint, gas: MoveGas, gasPrice: bigint): bigint {
  return withRoom(bond) + gasOfGame(side, gas) * gasPrice;
}

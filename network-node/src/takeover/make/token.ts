import { conunTokenAbi } from "@conun/contracts";
import type { Address } from "@conun/sdk";
import { Interface } from "ethers";
import { networkError } from "../../errors.ts";
import { balanceSlot, type Layout, SLOTS } from "../layout.ts";
import type { ProvenState } from "../proof/state.ts";
import type { ChainAt } from "./chain.ts";

/** Holders of whom the token is asked what they have. */
const SAMPLES = 32;

const erc20 = new Interface(conunTokenAbi);

/** What a token's own functions say. */
export interface Told {
  readonly token: Address;
  readonly decimals: number;
  readonly supply: bigint;
  /** Of the first of the holders. */
  readonly balances: readonly (readonly [Address, bigint])[];
}

/** Throws `TOKEN_UNFIT` where there is no ERC-20. */
export async function askToken(chain: ChainAt, token: Address, holders: readonly Address[]): Promise<Told> {
  const call = async (name: string, ...args: unknown[]): Promise<bigint> => {
    const answer = await chain.number(token, erc20.encodeFunctionData(name, args));
    if (answer !== undefined) return answer;
    const hint = "Check the address and the chain. A token that is only minutes old needs --block.";
    throw networkError("TOKEN_UNFIT", `${token} is not an ERC-20 at this block: it has no ${name}().`, { hint });
  };
  const [supply, decimals] = [await call("totalSupply"), Number(await call("decimals"))];
  const asked = holders.slice(0, SAMPLES).map(async (holder) => [holder, await call("balanceOf", holder)] as const);
  return { token, decimals, supply, balances: await Promise.all(asked) };
}

/** Whether the token's functions tell the balances that stand at these slots. */
export async function keepsAt(state: ProvenState, told: Told, layout: Omit<Layout, "supply">): Promise<boolean> {
  const slots = told.balances.map(([holder]) => balanceSlot(layout, holder));
  return (await state.words(told.token, slots)).every((word, index) => word === told.balances[index]?.[1]);
}

/** Finds the slots at which stands what the token tells. Throws `TOKEN_UNFIT` if there are none. */
export async function findLayout(state: ProvenState, told: Told, [holder, balance]: Told["balances"][number]) {
  const unfit = (what: string): Error =>
    networkError("TOKEN_UNFIT", `The token computes its ${what}, as rebasing ones do, or stores it in an unusual way.`);
  const supply = SLOTS[(await state.words(told.token, SLOTS)).indexOf(told.supply)];
  if (supply === undefined) throw unfit("supply");
  for (const compiler of ["solidity", "vyper"] as const) {
    const slots = SLOTS.map((balances) => balanceSlot({ compiler, balances }, holder));
    const words = await state.words(told.token, slots);
    for (const balances of SLOTS.filter((_, index) => words[index] === balance)) {
      if (await keepsAt(state, told, { compiler, balances })) return { compiler, balances, supply } satisfies Layout;
    }
  }
  throw unfit("list of balances");
}

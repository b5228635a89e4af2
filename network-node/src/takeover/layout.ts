import type { Address } from "@conun/sdk";
import { entryOf } from "./proof/slots.ts";

/** Where a token keeps its balances and its supply. */
export interface Layout {
  /** Vyper hashes a mapping's slot and key in the other order. */
  readonly compiler: "solidity" | "vyper";
  readonly balances: bigint;
  readonly supply: bigint;
}

/** Where OpenZeppelin's upgradeable ERC-20 begins (ERC-7201). */
const NAMESPACE = 0x52c63247e1f47db19d5ce0460030c497f067ca4cebf71ba98eeadabe20bace00n;

/**
 * The slots that a layout may name. With any slot it could name a mapping within a mapping, such as one account's allowances,
 * which that account fills as it likes.
 */
export const SLOTS: readonly bigint[] = [
  ...Array.from({ length: 512 }, (_, slot) => BigInt(slot)),
  NAMESPACE,
  NAMESPACE + 2n,
];

export const balanceSlot = ({ compiler, balances }: Omit<Layout, "supply">, holder: Address): bigint =>
  compiler === "solidity" ? entryOf(balances, holder) : entryOf(holder, balances);

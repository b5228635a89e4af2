import { toQuantity } from "ethers";

/** Coins that a block credits to an account, in gwei (EIP-4895). */
export interface Withdrawal {
  readonly index: string;
  readonly validatorIndex: string;
  readonly address: string;
  readonly amount: string;
}

/** What the next block follows from. */
export interface Head {
  readonly hash: string;
  readonly number: number;
  /** Seconds since 1970. */
  readonly time: number;
  /** Who is paid for it. */
  readonly maker: string;
  /** Wei of base fees that were burned up to here, and not given back. */
  readonly burned: bigint;
}

/** A block as geth tells it. */
export interface BlockFields extends Readonly<Record<"hash" | "number" | "timestamp" | "miner", string>> {
  readonly gasUsed: string;
  readonly baseFeePerGas: string;
  readonly withdrawals?: readonly Withdrawal[];
}

const GWEI = 10n ** 9n;

export function headOf(block: BlockFields): Head {
  const left = BigInt(block.withdrawals?.[0]?.validatorIndex ?? 0);
  return {
    hash: block.hash,
    number: Number(block.number),
    time: Number(block.timestamp),
    maker: block.miner,
    burned: left + BigInt(block.gasUsed) * BigInt(block.baseFeePerGas),
  };
}

/**
 * geth burns base fees, and here each coin is a CON: so the next block gives them to who made this one. It can give whole
 * gwei only; the wei that are left stand in a field that nothing else uses, for the block after it.
 */
export function returnedFees({ number, maker, burned }: Head): readonly Withdrawal[] {
  if (burned === 0n) return [];
  const [amount, left] = [toQuantity(burned / GWEI), toQuantity(burned % GWEI)];
  return [{ index: toQuantity(number), validatorIndex: left, address: maker, amount }];
}

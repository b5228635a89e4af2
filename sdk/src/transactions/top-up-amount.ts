import type { ClientDeployment } from "../client/client.ts";
import { compiled } from "../protocol/abi/contracts.ts";
import { CON, max, min } from "../protocol/amounts.ts";
import { sameAddress } from "../protocol/primitives.ts";
import type { TxCall } from "./record.ts";

/** Wei that are exchanged beyond what is missing: at the usual price, the gas of some twenty thousand jobs. */
export const USUAL: bigint = CON / 100n;
/** Gas of a transaction: what one may use at all (EIP-7825), and what nearly all get by with. */
const GAS = { most: 2n ** 24n, usual: 2_000_000n } as const;
/** Of CON that nothing is known to need, one part in so many is exchanged ahead. */
const PARTS = 10n;

/** What transactions need of an account's coins, and what it has; in wei. */
export interface Need {
  readonly transactions: number;
  /** What they send along. */
  readonly value: bigint;
  /** For a unit of gas. */
  readonly fee: bigint;
  readonly coins: bigint;
}

const lacking = ({ transactions, value, fee, coins }: Need, gas: bigint): bigint =>
  max(0n, value + BigInt(transactions) * gas * fee - coins);

/** Whether the coins may not reach, whatever the transactions do. */
export const mayLack = (need: Need): boolean => lacking(need, GAS.most) > 0n;

/**
 * Wei of CON to exchange; zero where that is not needed, or would not help.
 *
 * @param spare CON that the transaction leaves.
 */
export function topUpAmount(need: Need, spare: bigint): bigint {
  const [least, ample] = [lacking(need, GAS.usual), lacking(need, GAS.most)];
  if (ample === 0n || least > spare) return 0n;
  const amount = min(ample + USUAL, least + (spare - least) / PARTS);
  // What leaves it as short as it was would be repeated before each transaction.
  return least === 0n && amount < ample ? 0n : amount;
}

/** Functions that take CON of who calls them, or let somebody do so. */
const TAKING = {
  token: /^(transfer|approve|burn)$/,
  market: /^(post|postWithPermit|fund|deposit)$/,
  registry: /^(stake|stakeWithPermit)$/,
} as const;

/** Wei of the sender's CON that a call is about. Other contracts take what was approved, by a transaction before. */
export function conTakenBy({ to, data }: TxCall, deployment: ClientDeployment): bigint {
  const contract = (["token", "market", "registry"] as const).find((name) => sameAddress(deployment[name], to));
  if (contract === undefined || data.length < 10) return 0n;
  const { codec } = compiled(contract);
  const called = codec.getFunction(data.slice(0, 10));
  if (called === null || !TAKING[contract].test(called.name)) return 0n;
  const { amount, value, spec } = codec.decodeFunctionData(called, data).toObject();
  return amount ?? value ?? spec.budget;
}

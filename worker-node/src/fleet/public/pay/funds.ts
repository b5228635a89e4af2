// The market pays the owner, and the worker has only the operator's key. A token allowance bridges the two.

import { roughCon } from "@conun/cli-kit/internal";
import { type Address, type Client, getAllowance, getBalance, getCredit, sameAddress } from "@conun/sdk";
import { max } from "@conun/sdk/internal";
import type { PayoutProblem } from "../../../services/status/extension-status.ts";

/** What the operator can take for payouts, in wei of CON. */
export interface Funds {
  readonly owner: Address;
  /** Undefined if the operator is its own owner. */
  readonly allowance: bigint | undefined;
  readonly balance: bigint;
  /** Earnings that the market still holds for the owner. */
  readonly credit: bigint;
}

export async function readFunds(
  client: Client,
  owner: Address,
  operator: Address,
  signal: AbortSignal,
): Promise<Funds> {
  const [allowance, balance, credit] = await Promise.all([
    sameAddress(owner, operator) ? undefined : getAllowance(client, { owner, spender: operator, signal }),
    getBalance(client, { address: owner, signal }),
    getCredit(client, { owner, signal }),
  ]);
  return { owner, allowance, balance, credit };
}

/** Why an amount cannot be paid. An allowance of zero is a problem even before anything is owed. */
export function shortfall(funds: Funds | undefined, operator: Address, amount: bigint): PayoutProblem | undefined {
  if (funds === undefined) {
    const todo = "The owner authorises it with: conun-worker stake setup AMOUNT";
    return { what: "Public nodes are paid from the owner's wallet, and this operator has no owner.", todo };
  }
  const { owner, allowance, balance, credit } = funds;
  const owed = `Public nodes are owed ${roughCon(amount)}`;
  if (allowance !== undefined && allowance < max(1n, amount)) {
    return {
      what:
        allowance === 0n
          ? "Public nodes cannot be paid: the payout allowance is not set, or used up."
          : `${owed}, and ${roughCon(allowance)} of the payout allowance are left.`,
      todo: `The owner runs: conun-worker stake payouts AMOUNT --operator ${operator}`,
    };
  }
  if (balance + credit >= amount) return undefined;
  return { what: `${owed}, and the owner has ${roughCon(balance + credit)}.`, todo: `Send CON to ${owner}.` };
}

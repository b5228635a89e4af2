import { type Client, ContractError, ConunError, chainError } from "@conun/sdk";
import type { TxCall } from "@conun/sdk/internal";
import { min } from "@conun/sdk/internal";

/** The most gas with which a stranger's contract is ever run, also in a simulation. */
export const MAX_GAS = 1_500_000n;

/** A transaction that needs more gas than its sender pays for. */
export class TooMuchGas extends Error {
  constructor(kind: string, cap: bigint) {
    super(`This ${kind} needs more than ${cap} gas.`);
  }
}

/** Whether a contract rejected a call. A token's errors may have the names, and so the codes, of CON's. */
export const isRevert = (error: unknown): boolean =>
  error instanceof ContractError ||
  (error instanceof ConunError && ["PAY_REVERTED", "CONTRACT_REVERTED"].includes(error.code));

/**
 * The gas limit for a transaction that a stranger asked for. An estimate alone bounds nothing: a contract wallet
 * (ERC-1271) can see how much gas is left and whether it is being simulated.
 *
 * @throws TooMuchGas; ConunError if the call reverts or the node does not answer.
 */
export async function gasLimitOf(client: Client, { to, data, kind }: TxCall, cap = MAX_GAS): Promise<bigint> {
  const request = { from: client.address ?? null, to, data, gasLimit: MAX_GAS };
  const gas = await client.provider.estimateGas(request).catch((error: unknown) => {
    const isOutOfGas = /out ?of ?gas|gas required exceeds/i.test(String(Object(error).info?.error?.message ?? error));
    throw isOutOfGas ? new TooMuchGas(kind, cap) : chainError(error, `Estimating the gas of a ${kind}`);
  });
  if (gas > cap) throw new TooMuchGas(kind, cap);
  // With room for state that changes before it is mined.
  return min(2n * gas, cap);
}

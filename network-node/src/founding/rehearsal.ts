// A network's first transactions are found by playing them on a development chain. They are signed by a key that is
// forgotten then, and addresses of contracts follow from that key alone.
import { deployNetwork, httpProvider, type NetworkPlan, SUPPLY, takeoverCalls } from "@conun/contracts/internal/deploy";
import type { Address } from "@conun/sdk";
import { toQuantity, Wallet } from "ethers";
import type { OwnDeployment } from "../folder/genesis.ts";

/** Wei for a unit of gas that members ask at least: a job's gas is less than a millionth of a CON. */
export const LEAST_TIP = 1_000_000n;
export const FOUNDING_FEES = { maxPriorityFeePerGas: LEAST_TIP, maxFeePerGas: 2n * LEAST_TIP } as const;
/** The most that a transaction may use (EIP-7825). */
const MOST_GAS = 2n ** 24n;

export interface Rehearsed {
  readonly deployment: OwnDeployment;
  readonly transactions: readonly string[];
  /** Who sends them, and the wei that it needs for that. */
  readonly founder: Address;
  readonly funds: bigint;
}

interface Sent {
  readonly to?: string;
  readonly data: string;
  readonly value?: string;
  readonly gas: string;
}

/** @param rpc Address of an anvil that runs by the rules of the network. */
export async function rehearse(
  rpc: string,
  plan: NetworkPlan & { readonly chainId: number },
  signal: AbortSignal,
): Promise<Rehearsed> {
  const { chainId } = plan;
  const founder = Wallet.createRandom();
  const anvil = httpProvider(rpc, signal);
  await anvil.request({ method: "anvil_impersonateAccount", params: [founder.address] });
  await anvil.request({ method: "anvil_setBalance", params: [founder.address, toQuantity(2n * SUPPLY)] });
  const sent: Sent[] = [];
  const request: typeof anvil.request = async (asked) => {
    if (asked.method === "eth_accounts") return [founder.address];
    if (asked.method === "eth_sendTransaction") sent.push((asked.params as [Sent])[0]);
    return anvil.request(asked);
  };
  const deployed = await deployNetwork({ request }, plan);

  const played = sent.map(({ to = null, data, value = 0, gas }) => {
    const roomy = (BigInt(gas) * 5n) / 4n;
    return { to, data, value: BigInt(value), gasLimit: roomy < MOST_GAS ? roomy : MOST_GAS };
  });
  // These need no rehearsal, which would take minutes for many holders.
  const giving = plan.takeover ? takeoverCalls(plan.takeover, deployed as Required<OwnDeployment>) : [];
  const all = [...played, ...giving.map(({ gas, ...call }) => ({ ...call, value: 0n, gasLimit: gas }))];
  return {
    deployment: { ...deployed, chainId, block: 1 },
    transactions: await Promise.all(
      all.map((one, nonce) => founder.signTransaction({ type: 2, chainId, nonce, ...one, ...FOUNDING_FEES })),
    ),
    founder: founder.address as Address,
    funds: fundsFor(all),
  };
}

/** Wei that the founder needs to send these. */
export const fundsFor = (transactions: readonly Readonly<Record<"value" | "gasLimit", bigint>>[]): bigint =>
  transactions.reduce((sum, { value, gasLimit }) => sum + value + gasLimit * FOUNDING_FEES.maxFeePerGas, 0n);

import type { Provider } from "ethers";
import { steadyNow } from "../steady-time.ts";

/** Code of a contract that is never made: it writes a new word, and returns the gas that was gone meanwhile. */
const PROBE = "0x5a60015f555a90035f5260205ff3";
/** What its other instructions take of that. */
const PROBE_GAS = 7n;
/** Less than a transaction may use: of more, state would be paid apart (EIP-8037), where code does not see it. */
const PROBE_LIMIT = 2_000_000n;
/** Ethereum's price since Glamsterdam, five times the one before: for nodes that run no such code. */
const DEAREST = 110_020n;
/** Milliseconds for which an answer holds: a chain changes its rules while programs run. */
const KEPT_MS = 600_000;

const known = new WeakMap<Provider, { readonly gas: bigint; readonly until: number }>();

/**
 * Gas that a new word of storage costs on the chain: 22,100 by the old rules, 110,020 since Glamsterdam. It is what
 * chains differ in most. Never throws: where the node does not tell, it is the higher of the two.
 */
export async function getWordGas({ provider }: { readonly provider: Provider }): Promise<bigint> {
  const kept = known.get(provider);
  if (kept !== undefined && steadyNow() < kept.until) return kept.gas;
  const gone = await provider
    .call({ data: PROBE, gasLimit: PROBE_LIMIT })
    .then(BigInt)
    .catch(() => 0n);
  if (gone <= PROBE_GAS) return DEAREST;
  known.set(provider, { gas: gone - PROBE_GAS, until: steadyNow() + KEPT_MS });
  return gone - PROBE_GAS;
}

import type { Provider } from "ethers";
import type { GasTariff } from "../protocol/worker-costs.ts";
import { TxChain } from "./chain.ts";
import { getWordGas } from "./word-gas.ts";

/** What gas costs a transaction that is sent now. @param coinsPerCon Wei of the chain's coin that a CON is worth. */
export async function getGasTariff(client: { readonly provider: Provider }, coinsPerCon: bigint): Promise<GasTariff> {
  const [{ baseFee, tip, gasPrice }, wordGas] = await Promise.all([
    new TxChain(client.provider).feeMarket(),
    getWordGas(client),
  ]);
  return { gasPrice: baseFee === undefined ? gasPrice : baseFee + tip, wordGas, coinsPerCon };
}

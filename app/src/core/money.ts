import type { NetworkMoney } from "@conun/sdk/internal";

/** What a network says of its money, as the SDK takes it. Where CON is given away it is play money. */
export function moneyOf(network: NetworkMoney & { readonly faucet?: string | undefined }): NetworkMoney {
  const { referencePrice, price, coinsPerCon, playMoney, faucet } = network;
  return { referencePrice, price, coinsPerCon, playMoney: playMoney ?? (faucet === undefined ? undefined : true) };
}

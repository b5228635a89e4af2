import type { Address, Hex } from "./primitives.ts";

/** The method of JSON-RPC by which a member of a network sends `toCoinsByPermit` for an account that cannot pay for it. */
export const RELAY_METHOD = "conun_toCoins";

/** Its one parameter: a permit for the exchange. The answer is the hash of the transaction, once that is mined. */
export interface RelayedPermit {
  readonly holder: Address;
  /** Wei, in hexadecimal digits. */
  readonly amount: Hex;
  readonly deadline: number;
  readonly v: number;
  readonly r: Hex;
  readonly s: Hex;
}

/** Gas of an exchange at most, with the margin that it is sent with. Whose coins reach for it sends it without a member. */
export const EXCHANGE_GAS = 400_000n;

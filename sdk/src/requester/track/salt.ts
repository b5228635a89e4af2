import { toHex } from "@conun/vm";
import { keccak, toBytes } from "@conun/vm/internal";
import type { Address, Hex } from "../../protocol/primitives.ts";

/** The salt of a job: from its idempotency key and its requester, or random without a key. */
export function saltOf(requester: Address, key: string | undefined): Hex {
  if (key === undefined) return toHex(crypto.getRandomValues(new Uint8Array(32)));
  const text = new TextEncoder().encode(`conun/v1/key\0${key}`);
  return toHex(keccak(Uint8Array.from([...toBytes(requester), ...keccak(text)])));
}

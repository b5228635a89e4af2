/** Chooses the seed of a job that names none, so that unseeded jobs draw different samples. */

import { toHex } from "@conun/vm";
import { keccak } from "@conun/vm/internal";
import { failure } from "../../errors/failure.ts";
import type { Address } from "../../protocol/primitives.ts";
import type { JobSeed } from "../../storage/publish/seeds.ts";

/** A chosen seed has at most 15 digits, so it can be copied by hand, and JSON and TOML keep it exactly. */
const SEED_BYTES = 6;

const seedOf = (bytes: Uint8Array): bigint => BigInt(toHex(bytes.subarray(0, SEED_BYTES)));

export const drawSeed = (): bigint => seedOf(crypto.getRandomValues(new Uint8Array(SEED_BYTES)));

/** A repeated request must describe the job that its key has posted, so its seed follows from the key and the account. */
export const seedOfKey = (requester: Address | undefined, key: string): bigint =>
  seedOf(keccak(new TextEncoder().encode(`conun/v1/seed\0${requester?.toLowerCase() ?? ""}\0${key}`)));

/** The seed that the options name, or else that of their key, that of their measurement, or a new one. */
export function chooseSeed(
  requester: Address | undefined,
  options: {
    readonly seed?: JobSeed | undefined;
    readonly key?: string | undefined;
    readonly measured?: { readonly seed?: JobSeed | undefined } | undefined;
  },
): JobSeed {
  const { seed, key, measured } = options;
  return seed ?? (key === undefined ? (measured?.seed ?? drawSeed()) : seedOfKey(requester, key));
}

export function requireSeed(seed: JobSeed): void {
  const isWhole = typeof seed === "bigint" ? seed < 2n ** 256n : Number.isSafeInteger(seed);
  if (seed !== "index" && (!isWhole || seed < 0))
    throw failure("ARGUMENT_INVALID", `seed: ${seed} is not a whole number from 0 to 2^256 - 1.`);
}

export const isSameSeed = (a: JobSeed | undefined, b: JobSeed | undefined): boolean => String(a) === String(b);

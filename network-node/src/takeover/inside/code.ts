// CONUN's contracts are known by their code, so that nobody can have a stranger's storage read as a list of owners.
import type { Address } from "@conun/sdk";
import { getBytes, keccak256 } from "ethers";
import { toWord } from "../proof/slots.ts";
import { type ProvenState, unproved } from "../proof/state.ts";

export type Kind = "token" | "sale" | "vault" | "registry" | "market";

/** The code whose storage this folder reads. Files that were made once stay good: a line is added, never changed. */
const KINDS: ReadonlyMap<string, Kind> = new Map([
  ["0xe823a7a4a5e21893d3084a75f6cbb3886ff3af48a66543678249b2e83a0c096c", "token"],
  ["0x91bc5cf39ebf8f12a854587129750ae54449861cbc3054aa369cc2cd1234fdb2", "sale"],
  ["0x686cbd267474b5c3e8a6ce509b62e2d670e4d20c93fbad79ac2fc652ae366911", "vault"],
  ["0xf6fe00d19ee0b29598d3d0d1778ce386a78fddb77cbd9dbce0bd082c5a08fa19", "registry"],
  ["0x63eed1719ff316ec6d634cd0eefd85a8cf10f293fb73465543f277423e107d9f", "market"],
  ["0x7aa5460b29f90b37503b464fcb9088f5ff18bf90c7011f53e508c26ae49c2573", "market"],
]);

const [PUSH0, PUSH32] = [0x5f, 0x7f];
/** Bytes that the compiler appends: a hash of the sources, comments included. */
const METADATA = 53;

/** The hash of what all deployments of a contract have in common: immutables are operands of PUSH32. */
export function fingerprintOf(code: string): string {
  const bytes = getBytes(code).subarray(0, -METADATA);
  for (let at = 0; at < bytes.length; at++) {
    const operation = bytes[at] as number;
    if (operation === PUSH32) bytes.fill(0, at + 1, at + 33);
    if (operation > PUSH0 && operation <= PUSH32) at += operation - PUSH0;
  }
  return keccak256(bytes);
}

export const kindOf = (code: string): Kind | undefined => KINDS.get(fingerprintOf(code));

/** The value of an immutable, by its place in the code. */
export const immutableAt = (code: string, byte: number): bigint => BigInt(`0x${code.substr(2 + 2 * byte, 64)}`);

/** Which of CONUN's contracts for this token stands at an address. Throws `TAKEOVER_INVALID` where none does. */
export async function recognise(
  state: ProvenState,
  contract: Address,
  token: Address,
): Promise<Exclude<Kind, "token">> {
  const code = await state.code(contract);
  const kind = kindOf(code);
  if (kind !== undefined && kind !== "token" && code.includes(toWord(BigInt(token)).slice(2))) return kind;
  throw unproved(`${contract} is not a sale, vault, registry or market of this token, as this release knows them.`);
}

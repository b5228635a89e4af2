// Who gets what. Making a file and checking one both end here, so they cannot differ.
import type { Share } from "@conun/contracts/internal/deploy";
import { type Address, NOBODY } from "@conun/sdk";
import { sum } from "@conun/sdk/internal";
import { claimsOf, type HeldClaim } from "./claims.ts";
import type { TakeoverFile } from "./file.ts";
import { kindOf } from "./inside/code.ts";
import { decodeHeader, type Header } from "./proof/header.ts";
import { ProvenState, unproved } from "./proof/state.ts";
import { Preimages } from "./proof/trie.ts";

/** Wei that go to the members' pot, and where they were. */
export interface Potted {
  readonly address: Address;
  readonly what: string;
  readonly amount: bigint;
}

/** What a takeover file proves. Addresses are in small letters, amounts wei of CON. */
export interface Takeover extends Pick<TakeoverFile, "chainId" | "token" | "decimals" | "layout" | "balances"> {
  readonly block: Header;
  readonly supply: bigint;
  /** All of the supply: one free amount for each who has any, and the locks. */
  readonly shares: readonly Share[];
  /** What the members' shares are made of, the largest first. */
  readonly potted: readonly Potted[];
}

/** CON cannot be sent to the address zero: what lay there lies where nobody has a key either. */
const DEAD = "0x000000000000000000000000000000000000dead";
/** Of whoever has one part in so many of the supply it is proved whether it is a contract; of others only that they are. */
const LARGE = 10_000n;

/** An account that has only delegated to code (EIP-7702) has a key. */
export const isContractCode = (code: string): boolean => code !== "0x" && !code.startsWith("0xef0100");

/** Verifies all proofs of a file, without any network. Throws `TAKEOVER_INVALID`, `TOKEN_UNFIT`. */
export function verifyTakeover(file: TakeoverFile): Promise<Takeover> {
  const preimages = new Preimages();
  preimages.add(file.proof);
  return allot(file, new ProvenState(decodeHeader(file.header).stateRoot, preimages));
}

export async function allot(file: Omit<TakeoverFile, "proof">, state: ProvenState): Promise<Takeover> {
  const { chainId, token, decimals, layout, balances, names } = file;
  const block = decodeHeader(file.header);
  const claims = await claimsOf(file, state, block.time);
  const supply = sum(claims.map(({ amount }) => amount));
  const contracts = await contractsAmong(claims, supply, file.contracts, state);
  const free = new Map<Share["to"], bigint>();
  const locks: Share[] = [];
  const potted = new Map<string, Potted>();
  for (const { holder, owner, what, amount, lock } of claims) {
    const to = owner === undefined || contracts.has(owner) ? "members" : owner === NOBODY ? DEAD : owner;
    if (lock !== undefined && lock.start + lock.duration > block.time) locks.push({ to, lock });
    else free.set(to, (free.get(to) ?? 0n) + amount);
    if (to !== "members") continue;
    const address = owner ?? holder;
    const line = `${names[address] ?? contracts.get(address) ?? "a contract"}: ${what}`;
    potted.set(address + line, { address, what: line, amount: (potted.get(address + line)?.amount ?? 0n) + amount });
  }
  return {
    ...{ chainId, token, decimals, layout, balances, block, supply },
    shares: [...[...free].map(([to, amount]) => ({ to, amount })), ...locks],
    potted: [...potted.values()].sort((a, b) => Number(b.amount - a.amount)),
  };
}

/** The owners whose key nobody has on the new chain, each with what its code tells of it. */
async function contractsAmong(
  claims: readonly HeldClaim[],
  supply: bigint,
  named: readonly Address[],
  state: ProvenState,
): Promise<Map<Address, string | undefined>> {
  const owned = new Map<Address, bigint>();
  for (const { owner, amount } of claims) if (owner !== undefined) owned.set(owner, (owned.get(owner) ?? 0n) + amount);
  const large = [...owned].filter(([, amount]) => amount * LARGE >= supply).map(([owner]) => owner);
  const codes = await Promise.all([...named, ...large].map(async (one) => [one, await state.code(one)] as const));
  const keyed = codes.slice(0, named.length).find(([, code]) => !isContractCode(code));
  if (keyed !== undefined) throw unproved(`${keyed[0]} is said to be a contract, and is none.`);
  const contracts = codes.filter(([, code]) => isContractCode(code));
  const kinds = new Map([...new Set(contracts.map(([, code]) => code))].map((code) => [code, kindOf(code)]));
  return new Map(contracts.map(([one, code]) => [one, kinds.get(code) && `CONUN's ${kinds.get(code)}`]));
}

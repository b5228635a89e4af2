import { type Address, type Client, ConunError, chainError, silenceOf } from "@conun/sdk";
import { concat, getBytes, type JsonRpcApiProvider, toBeHex, toQuantity } from "ethers";
import pLimit from "p-limit";
import { networkError } from "../../errors.ts";
import { encodeHeader } from "../proof/header.ts";
import { toWord } from "../proof/slots.ts";
import type { ProofSource } from "../proof/state.ts";

const REQUESTS_AT_ONCE = 8;
/** Slots in one request for proofs, at first: about a megabyte comes back. */
const SLOTS_AT_ONCE = 256;
/** Accounts of which one call tells whether they have code. */
const ACCOUNTS_AT_ONCE = 1000;

interface Proof {
  readonly accountProof: readonly string[];
  readonly storageProof: readonly { readonly proof: readonly string[] }[];
}

const chunks = <T>(items: readonly T[], size: number): T[][] =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, index) => items.slice(index * size, (index + 1) * size));

/** Throws `CHAIN_UNAVAILABLE`, `CHAIN_REFUSED`. */
async function ask<T>({ provider }: Client, method: string, ...params: unknown[]): Promise<T> {
  try {
    return await (provider as JsonRpcApiProvider).send(method, params);
  } catch (error) {
    throw chainError(error, `Asking for ${method}`);
  }
}

/** The bytes of a block's header; undefined if the chain has no such block. */
export async function headerOf(client: Client, block: number | "finalized" | "latest"): Promise<string | undefined> {
  const tag = typeof block === "number" ? toQuantity(block) : block;
  const fields = await ask<Record<string, string> | null>(client, "eth_getBlockByNumber", tag, false);
  const header = fields === null ? undefined : encodeHeader(fields);
  if (fields === null || header !== undefined) return header;
  const hint = "Only chains with Ethereum's headers and tries can be taken from.";
  throw networkError("TOKEN_UNFIT", `The headers of chain ${client.chainId} are not like Ethereum's.`, { hint });
}

/** A chain at one block, as its node tells it. */
export class ChainAt implements ProofSource {
  readonly #client: Client;
  readonly #block: string;
  readonly #onProofs: (done: number, of: number) => void;
  readonly #limit = pLimit(REQUESTS_AT_ONCE);
  readonly #proofs = { done: 0, of: 0 };

  constructor(client: Client, block: number, onProofs: (done: number, of: number) => void = () => undefined) {
    this.#client = client;
    this.#block = toQuantity(block);
    this.#onProofs = onProofs;
  }

  async nodes(account: Address, slots: readonly bigint[]): Promise<string[]> {
    this.#proofs.of += slots.length || 1;
    // All proofs begin with the same nodes.
    const nodes = new Set<string>();
    const parts = slots.length === 0 ? [[]] : chunks(slots, SLOTS_AT_ONCE);
    await Promise.all(parts.map((part) => this.#prove(account, part, nodes)));
    return [...nodes];
  }

  code(account: Address): Promise<string> {
    return this.#ask("eth_getCode", account);
  }

  /** The number that a call returns; undefined if it reverts, or returns none. */
  async number(to: Address, data: string): Promise<bigint | undefined> {
    const answer = await this.#ask<string>("eth_call", { to, data }).catch((error: unknown) => {
      if (error instanceof ConunError && error.code === "CONTRACT_REVERTED") return "0x";
      throw error;
    });
    return answer.length < 66 ? undefined : BigInt(answer.slice(0, 66));
  }

  /** Those of the accounts that have code. */
  async withCode(accounts: readonly Address[]): Promise<Address[]> {
    const some = chunks(accounts, ACCOUNTS_AT_ONCE).map(async (part) => {
      // For each: PUSH20 account EXTCODESIZE ISZERO PUSH2 index MSTORE8. Then PUSH2 length PUSH1 0 RETURN.
      const looks = part.map((account, index) => `0x73${account.slice(2)}3b1561${toBeHex(index, 2).slice(2)}53`);
      const data = concat([...looks, "0x61", toBeHex(part.length, 2), "0x6000f3"]);
      const isBare = getBytes(await this.#ask<string>("eth_call", { data }));
      return part.filter((_, index) => isBare[index] !== 1);
    });
    return (await Promise.all(some)).flat();
  }

  async #prove(account: Address, slots: readonly bigint[], nodes: Set<string>): Promise<void> {
    let proof: Proof;
    try {
      proof = await this.#ask("eth_getProof", account, slots.map(toWord));
    } catch (error) {
      // Services differ in how many they give at once.
      if (slots.length < 2 || ![undefined, "tooMuch"].includes(silenceOf(error))) throw error;
      for (const half of chunks(slots, Math.ceil(slots.length / 2))) await this.#prove(account, half, nodes);
      return;
    }
    for (const node of [...proof.accountProof, ...proof.storageProof.flatMap((one) => one.proof)]) nodes.add(node);
    this.#proofs.done += slots.length || 1;
    this.#onProofs(this.#proofs.done, this.#proofs.of);
  }

  #ask<T>(method: string, ...params: unknown[]): Promise<T> {
    return this.#limit(() => ask<T>(this.#client, method, ...params, this.#block));
  }
}

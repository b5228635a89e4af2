import type { Address } from "@conun/sdk";
import { decodeRlp, keccak256 } from "ethers";
import { networkError } from "../../errors.ts";
import { numberOf, toWord } from "./slots.ts";
import type { Preimages } from "./trie.ts";

/** Where proofs come from that are not known yet. Nothing that it says is believed. */
export interface ProofSource {
  /** The nodes that lead to an account, and to these slots of it. */
  nodes(account: Address, slots: readonly bigint[]): Promise<readonly string[]>;
  code(account: Address): Promise<string>;
}

const NO_CODE = keccak256("0x");

/** The error for a file that does not prove what it says. */
export const unproved = (message: string): Error => networkError("TAKEOVER_INVALID", message);

/** A chain's state at one block, of which only that can be read which the block's state root proves. */
export class ProvenState {
  readonly #root: string;
  readonly #preimages: Preimages;
  readonly #source: ProofSource | undefined;

  constructor(root: string, preimages: Preimages, source?: ProofSource) {
    this.#root = root;
    this.#preimages = preimages;
    this.#source = source;
  }

  /** Words of a contract's storage. Throws `TAKEOVER_INVALID`, as all its functions. */
  async words(account: Address, slots: readonly bigint[]): Promise<bigint[]> {
    const storage = (await this.#account(account))?.storage;
    if (storage === undefined) throw unproved(`There is no ${account} at this block.`);
    const find = (slot: bigint) => this.#preimages.find(storage, toWord(slot));
    const first = slots.map((slot) => ({ slot, found: find(slot) }));
    const wanted = first.filter(({ found }) => "missing" in found).map(({ slot }) => slot);
    if (wanted.length > 0) this.#preimages.add((await this.#source?.nodes(account, wanted)) ?? []);
    return first.map(({ slot, found: before }) => {
      const found = "missing" in before ? find(slot) : before;
      if ("missing" in found) throw unproved(`The proof of slot ${toWord(slot)} of ${account} is missing or wrong.`);
      return found.value === undefined ? 0n : numberOf(decodeRlp(found.value) as string);
    });
  }

  async word(account: Address, slot: bigint): Promise<bigint> {
    return (await this.words(account, [slot]))[0] as bigint;
  }

  /** An account's code; `0x` where it has none. */
  async code(account: Address): Promise<string> {
    const hash = (await this.#account(account))?.code ?? NO_CODE;
    if (hash === NO_CODE) return "0x";
    if (this.#source && this.#preimages.get(hash) === undefined)
      this.#preimages.add([await this.#source.code(account)]);
    const code = this.#preimages.get(hash);
    if (code === undefined) throw unproved(`The code of ${account} is missing or wrong.`);
    return code;
  }

  async #account(account: Address): Promise<Readonly<Record<"storage" | "code", string>> | undefined> {
    let found = this.#preimages.find(this.#root, account);
    if ("missing" in found && this.#source) {
      this.#preimages.add(await this.#source.nodes(account, []));
      found = this.#preimages.find(this.#root, account);
    }
    if ("missing" in found) throw unproved(`The proof of the account ${account} is missing, or of another block.`);
    if (found.value === undefined) return undefined;
    const [, , storage, code] = decodeRlp(found.value) as [string, string, string, string];
    return { storage, code };
  }
}

// Ethereum's Merkle Patricia trie, as far as reading goes.
import { decodeRlp, keccak256, type RlpStructuredData } from "ethers";

/** The root of a trie that holds nothing. */
const EMPTY_ROOT = keccak256("0x80");
/** Items of a branch: one for each nibble, and a value, which keys of equal length never have. */
const BRANCH = 17;

/** A value, undefined where the trie has none for the key; or the hash of a node on the way that is not known. */
export type Found = { readonly value: string | undefined } | { readonly missing: string };

/** Byte strings by their hashes: nodes of tries, and code. Whatever is reached from a hash is proved by it. */
export class Preimages {
  readonly #bytes = new Map<string, string>();
  readonly #known = new Set<string>();
  readonly #branches = new Map<string, RlpStructuredData>();
  #used = new Set<string>();

  add(all: Iterable<string>): void {
    for (const bytes of all) {
      if (this.#known.has(bytes)) continue;
      this.#known.add(bytes);
      this.#bytes.set(keccak256(Buffer.from(bytes.slice(2), "hex")), bytes);
    }
  }

  get(hash: string): string | undefined {
    const bytes = this.#bytes.get(hash);
    if (bytes !== undefined) this.#used.add(bytes);
    return bytes;
  }

  /** Those that were read since it was last asked, sorted. */
  takeUsed(): string[] {
    const used = [...this.#used].sort();
    this.#used = new Set();
    return used;
  }

  /** What the trie with this root holds under the hash of a key. */
  find(root: string, key: string): Found {
    if (root === EMPTY_ROOT) return { value: undefined };
    let path = keccak256(key).slice(2);
    for (let next: RlpStructuredData | undefined = root; next !== undefined && next !== "0x";) {
      // A node that is shorter than a hash stands in its parent.
      const node: RlpStructuredData | undefined = typeof next === "string" ? this.#node(next) : next;
      if (node === undefined) return { missing: next as string };
      if (node.length === BRANCH) {
        [next, path] = [node[Number.parseInt(path.charAt(0), 16)], path.slice(1)];
        continue;
      }
      // The first nibble says whether it is a leaf, and whether the second is padding.
      const flags = Number((node[0] as string).charAt(2));
      const part = (node[0] as string).slice(flags % 2 === 1 ? 3 : 4);
      if (!path.startsWith(part)) break;
      if (flags >= 2) return { value: node[1] as string };
      [next, path] = [node[1], path.slice(part.length)];
    }
    return { value: undefined };
  }

  #node(hash: string): RlpStructuredData | undefined {
    const bytes = this.get(hash);
    if (bytes === undefined) return undefined;
    const node = this.#branches.get(hash) ?? decodeRlp(Buffer.from(bytes.slice(2), "hex"));
    if (node.length === BRANCH) this.#branches.set(hash, node);
    return node;
  }
}

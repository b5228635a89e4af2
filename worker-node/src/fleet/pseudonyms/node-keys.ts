import { createHmac, randomBytes } from "node:crypto";
import type { Address } from "@conun/sdk";
import type { Notes } from "../../store/notes.ts";

const SECRET = "node-key-secret";
const KEY_LENGTH = 16;

/** The keys from which nodes' pseudonyms follow. Without the coordinator's secret, a key says nothing of an address. */
export class NodeKeys {
  readonly #secret: string;

  constructor(notes: Notes) {
    const saved = notes.get<string>(SECRET)?.value;
    this.#secret = saved ?? randomBytes(32).toString("hex");
    if (saved === undefined) notes.set(SECRET, this.#secret);
  }

  /** Stands for all nodes for which a label has no room. */
  get shared(): string {
    return this.#derive("shared");
  }

  of(node: Address): string {
    return this.#derive(node.toLowerCase());
  }

  #derive(name: string): string {
    return createHmac("sha256", this.#secret).update(name).digest("base64").slice(0, KEY_LENGTH);
  }
}

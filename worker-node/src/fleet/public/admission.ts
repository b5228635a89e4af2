import { randomBytes } from "node:crypto";
import type { Address } from "@conun/sdk";
import { protocolMismatch } from "@conun/sdk/internal";
import { RateLimit } from "@conun/sdk/internal/node";
import { getAddress, hexlify, verifyMessage } from "ethers";
import { overBudget, type PortLimits, placeFor } from "./limits.ts";
import { NodeLink } from "./link.ts";
import type { NodeRegistry } from "./node.ts";
import type { Peer } from "./peer.ts";
import { challengeText, helloSchema, type NodeHello, type Statement, type Terms } from "./protocol.ts";

export interface AdmissionParts {
  readonly registry: NodeRegistry;
  readonly standing: (node: Address) => { readonly checksPassed: number; readonly isExcluded: boolean };
  readonly statement: (node: Address) => Statement;
}

const FULL = "The coordinator has no room for this node now.";
const EXCLUDED = "The coordinator has excluded this node.";
/** The buffers are added up whenever this part of their budget has arrived. */
const RECOUNT_SHARE = 1 / 64;

/** Decides which connections become nodes, and which of them stay. */
export class Admission {
  readonly #parts: AdmissionParts;
  readonly #limits: PortLimits;
  readonly #newcomers: RateLimit;
  readonly #downloads: RateLimit;
  /** Oldest first. */
  readonly #unsigned = new Set<Peer>();
  readonly #nodes = new Map<Address, NodeLink>();
  /** From where each node with a record has last signed. */
  readonly #lastClients = new Map<Address, string>();
  #uncountedBytes = 0;

  constructor(parts: AdmissionParts, limits: PortLimits) {
    this.#parts = parts;
    this.#limits = limits;
    this.#newcomers = new RateLimit(limits.newcomers);
    this.#downloads = new RateLimit(limits.downloads);
  }

  get size(): number {
    return this.#nodes.size;
  }

  challenge(peer: Peer, terms: Terms): void {
    const [oldest] = this.#unsigned;
    if (this.#unsigned.size >= this.#limits.unsigned) oldest?.terminate("busy");
    this.#unsigned.add(peer);
    const deadline = setTimeout(() => peer.terminate("busy"), this.#limits.helloMs);
    const stopWaiting = (): void => {
      clearTimeout(deadline);
      this.#unsigned.delete(peer);
    };
    const nonce = hexlify(randomBytes(32));
    peer.once("end", stopWaiting);
    peer.once("message", (said) => {
      stopWaiting();
      const mismatch = protocolMismatch(Object(said).protocol, { own: "the coordinator", peer: "this machine" });
      if (mismatch === undefined) this.#verify(peer, helloSchema.parse(said), challengeText(terms.url, nonce));
      else peer.close("invalid", mismatch);
    });
    void peer.send({ type: "challenge", nonce, terms });
  }

  beat(): void {
    for (const node of this.#nodes.values()) {
      node.report(this.#parts.statement(node.address));
      if (this.#parts.standing(node.address).isExcluded) node.peer.close("excluded", EXCLUDED);
      else node.peer.beat();
    }
    this.#limitBuffers();
  }

  stop(): void {
    for (const peer of this.#unsigned) peer.terminate();
    for (const { peer } of this.#nodes.values()) peer.terminate();
  }

  #verify(peer: Peer, hello: NodeHello, challenge: string): void {
    const address = getAddress(hello.address) as Address;
    const { checksPassed, isExcluded } = this.#parts.standing(address);
    // A signature takes milliseconds, and identities are free.
    if (checksPassed === 0 || isExcluded) {
      if (this.#newcomers.wait("all") > 0) return void peer.close("busy", FULL);
      this.#newcomers.charge("all", 1);
    }
    // Anybody can claim an established address. While many do, it is believed only where it was seen before.
    const isFamiliar = this.#lastClients.get(address) === peer.client;
    if (checksPassed > 0 && !isFamiliar && this.#newcomers.wait("forged") > 0) return void peer.close("busy", FULL);
    if (verifyMessage(challenge, hello.signature) !== address) {
      if (checksPassed > 0 && !isFamiliar) this.#newcomers.charge("forged", 1);
      return void peer.close("invalid", "The signature is not for this coordinator's URL and challenge.");
    }
    if (isExcluded) {
      void peer.send({ type: "statement", statement: this.#parts.statement(address) });
      return void peer.close("excluded", EXCLUDED);
    }
    if (checksPassed > 0) this.#lastClients.set(address, peer.client);
    // A machine that has restarted is back before its old connection is found dead.
    this.#nodes.get(address)?.peer.close("replaced", "Another node has joined with the same key.");
    const place = placeFor({ client: peer.client, checksPassed }, [...this.#nodes.values()], this.#limits.nodes);
    if (place === "full") return void peer.close("busy", FULL);
    if (place !== "free") place.peer.close("busy", FULL);
    this.#admit(peer, hello, address);
  }

  #admit(peer: Peer, hello: NodeHello, address: Address): void {
    const { registry, standing, statement } = this.#parts;
    const node: NodeLink = new NodeLink({
      address,
      hello,
      peer,
      downloads: this.#downloads,
      checksPassed: () => standing(address).checksPassed,
      onChange: () => registry.changed(node),
    });
    this.#nodes.set(address, node);
    peer.once("end", () => {
      this.#nodes.delete(address);
      registry.left(node);
    });
    peer.on("buffered", (bytes) => {
      this.#uncountedBytes += bytes;
      if (this.#uncountedBytes > this.#limits.bufferedBytes * RECOUNT_SHARE) this.#limitBuffers();
    });
    node.report(statement(address));
    registry.changed(node);
  }

  #limitBuffers(): void {
    this.#uncountedBytes = 0;
    for (const { peer } of overBudget([...this.#nodes.values()], this.#limits.bufferedBytes)) peer.terminate("busy");
  }
}

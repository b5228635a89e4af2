import type { Address, Hex } from "../../../sdk/src/protocol/primitives.ts";

/** The account that is called so: its name in letters. */
export const addressOf = (name: string): Address => `0x${Buffer.from(name.padEnd(20, ".")).toString("hex")}` as Address;

/** An address in a word of 32 bytes. */
export const wordOf = (address: Address): Hex => `0x${address.slice(2).padStart(64, "0")}`;

/** Anybody: they have CON, stake and coins, and can be requester, worker, challenger, sponsor or bot. */
export const NOBODIES = ["ann", "bob", "cat"] as const;
/** Those whom a deployment trusts with something; one of them can be of the coalition. The whale bought most CON. */
export const INSIDERS = ["guardian", "council", "team", "lead", "whale"] as const;
/** The hub is of the world of payments. */
export type Member = (typeof NOBODIES)[number] | (typeof INSIDERS)[number] | "hub";

export const REQUESTER = addressOf("requester");
export const WORKERS = [addressOf("worker"), addressOf("other worker")] as const;
export const WATCHER = addressOf("watcher");
export const BUYER = addressOf("buyer");
/** Keeps outputs for jobs that name it. */
export const KEEPER = addressOf("keeper");
/** A worker that belongs to neither side. */
export const STRANGER = addressOf("stranger");
/** They all have the same stake. */
export const STAKERS = [...WORKERS, STRANGER, ...NOBODIES.map(addressOf)];
export const DEPLOYER = addressOf("deployer");
export const COUNCIL = addressOf("council");

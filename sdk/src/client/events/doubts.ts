import type { Provider } from "ethers";
import type { Client } from "../client.ts";

/** By provider: the block from which on logs were doubted, each time; infinite: only those that are not deep. */
const doubts = new WeakMap<Provider, number[]>();

/** All doubts so far; the list only grows. */
export function doubtsOf({ provider }: Client): number[] {
  const list = doubts.get(provider) ?? [];
  doubts.set(provider, list);
  return list;
}

/**
 * Has everybody who follows the chain through this client read it again at the next look: for whoever finds that a contract
 * says something else than its events did.
 *
 * @param fromBlock What was told from here on is taken back. If left out the newest blocks are read again, and only what
 * differs is.
 */
export function readAgain(client: Client, fromBlock = Infinity): void {
  doubtsOf(client).push(fromBlock);
}

import type { Provider } from "ethers";
import { hasMembers } from "../../protocol/own-chain.ts";
import { type Client, LOCAL_CHAIN_ID } from "../client.ts";
import { type BlockHead, blockAt } from "../head.ts";

/** Seconds after which every node that is of any use has a block, and no chain undoes it. */
export const DEEP_SECONDS = 128;
/** Blocks that lie on a deep one at least, for chains whose time leaps; every node keeps the states of so many. */
export const SHALLOW = 64;
/** Seconds of the chain for which one answer serves. */
const GOOD_FOR = DEEP_SECONDS / 2;

/**
 * Whether an empty answer may come from a node that lacks the blocks. A development chain has one node, and the validators of a
 * private network refuse such a request.
 */
export const mayLag = ({ chainId, deployment }: Client): boolean =>
  chainId !== LOCAL_CHAIN_ID && !hasMembers(deployment);

const answers = new WeakMap<Provider, { readonly time: number; readonly back: number; readonly block: number }>();

/**
 * A block that is deep, by its time, and not much deeper; the one before the deployment where there is none yet.
 *
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 */
export async function deepBlock(client: Client, head: BlockHead, signal?: AbortSignal): Promise<number> {
  const first = client.deployment.block - 1;
  const last = answers.get(client.provider);
  const age = head.timestamp - (last?.time ?? -Infinity);
  if (last !== undefined && age >= 0 && age < GOOD_FOR && last.block <= head.number - SHALLOW) {
    return Math.max(first, last.block);
  }
  let back = age < DEEP_SECONDS ? (last?.back ?? SHALLOW) : SHALLOW;
  let block = -1;
  while (block < 0 && head.number - back > first) {
    const seconds = head.timestamp - ((await blockAt(client, head.number - back, signal)) ?? head).timestamp;
    if (seconds >= DEEP_SECONDS) block = head.number - back;
    // Where it should be at this pace, and a little further.
    back = Math.max(SHALLOW, Math.ceil(back * Math.min(16, (1.05 * DEEP_SECONDS) / Math.max(0, seconds))));
  }
  answers.set(client.provider, { time: head.timestamp, back: block < 0 ? SHALLOW : back, block });
  return Math.max(first, block);
}

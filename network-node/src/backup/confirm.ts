import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { quorumOf, reachableMembers } from "@conun/sdk/members";
import { toQuantity } from "ethers";
import type { Head } from "../consensus/head.ts";
import { networkError } from "../errors.ts";
import type { MemberFolder } from "../folder/folder.ts";
import type { Seat } from "../folder/seat.ts";
import { askMember } from "../health/status.ts";
import type { Logger } from "../log.ts";
import { removeChain } from "./chain-files.ts";

/** In a member's folder while its chain is a snapshot's that the others have not confirmed. */
export const UNCONFIRMED = "data/unconfirmed";

export interface ConfirmOptions {
  /** As geth tells it from the snapshot's data. */
  readonly head: Pick<Head, "number" | "hash">;
  /** The other members, as they were known without the snapshot. */
  readonly peers: readonly Seat[];
  /** Called before the chain is removed. */
  readonly stopGeth: () => Promise<void>;
  readonly logger: Pick<Logger, "info">;
  readonly signal: AbortSignal;
}

/**
 * Has a snapshot's newest block confirmed by more members than may be dishonest; a chain of which as many say otherwise
 * is removed. Does nothing for a chain that is no snapshot's. Throws NetworkError `SNAPSHOT_UNCONFIRMED`.
 */
export async function confirmSnapshot({ path }: MemberFolder, options: ConfirmOptions): Promise<void> {
  const { head, peers, signal } = options;
  const mark = join(path, UNCONFIRMED);
  if (!existsSync(mark)) return;
  const question = { jsonrpc: "2.0", id: 1, method: "eth_getBlockByNumber", params: [toQuantity(head.number), false] };
  const asking = reachableMembers(peers).map(async ({ url }) => {
    const { result } = Object(await askMember(`${url}/rpc`, signal, question)) as { result?: { hash?: unknown } };
    return result?.hash ?? [];
  });
  const hashes = (await Promise.all(asking)).flat();
  const agreeing = hashes.filter((hash) => hash === head.hash).length;
  const needed = peers.length + 1 - quorumOf(peers.length + 1) + 1;
  const block = `the snapshot's block ${head.number}`;
  if (agreeing >= needed) {
    options.logger.info(`${block} is confirmed by ${agreeing} of the other validators`);
    return rm(mark);
  }
  if (hashes.length - agreeing < needed) {
    throw networkError("SNAPSHOT_UNCONFIRMED", `${agreeing} of the other validators confirm ${block}; ${needed} must.`);
  }
  await options.stopGeth();
  await removeChain(path);
  await rm(mark);
  throw networkError("SNAPSHOT_UNCONFIRMED", `The other validators' chain does not have ${block}. It is removed.`, {
    hint: "Restore another validator's snapshot, or start again: then all blocks are fetched from the others.",
  });
}

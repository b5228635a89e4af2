import type { Client } from "../client/client.ts";
import { failure } from "../errors/failure.ts";
import { extendInvitation, secretFor, usableWith, withdrawInvitation } from "../http/invitations.ts";
import type { NetworkMember } from "../protocol/own-chain.ts";
import { sameAddress } from "../protocol/primitives.ts";
import { MemberPool } from "../rpc/members/pool.ts";
import { membersIn, membersQuestion } from "./contract.ts";
import { servicesOf } from "./list.ts";
import { describe } from "./report.ts";
import { WAIT_MS } from "./survey.ts";

/**
 * Reads who the members are now, and has a client that runs for long turn to them. One member's word is not enough for that.
 *
 * @param before Those that it was connected with, or what this gave last.
 * @returns Undefined where nothing has changed.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 */
export async function followMembers(
  { deployment, rpc }: Pick<Client, "deployment" | "rpc">,
  before: readonly NetworkMember[],
): Promise<readonly NetworkMember[] | undefined> {
  if (!(rpc instanceof MemberPool) || deployment.members === undefined) return undefined;
  const head = await rpc.ask({ id: 1, jsonrpc: "2.0", method: "eth_blockNumber", params: [] });
  const { result } = await rpc.confirmed(membersQuestion(deployment.members, head.result as string), false);
  const members = membersIn(result);
  if (!members?.length || JSON.stringify(members) === JSON.stringify(before)) return undefined;
  // The endpoints that were asked need not be the known validators: a stranger's network can list real ones.
  const asked = rpc.health().map(({ url }) => url.replace(/\/rpc$/, ""));
  const usable = usableWith(asked, members);
  if (usable.length === 0) return undefined;
  const known = usableWith(asked, before).map(({ url }) => url);
  const current = usable.map(({ url }) => url);
  if (asked.every((url) => secretFor(url) !== undefined)) await requireOwnContract(asked, deployment.members);
  if (extendInvitation([...known, ...asked], current) !== undefined) {
    withdrawInvitation(known.filter((url) => !current.includes(url)));
  }
  const [was, is] = [servicesOf(before).rpc, servicesOf(usable).rpc];
  rpc.change(
    is.filter((url) => !was.includes(url)),
    was.filter((url) => !is.includes(url)),
  );
  return members;
}

/**
 * Anybody can deploy a look-alike contract on the validators' chain, so one of them has to name it as the network's own.
 * One is enough, because each of them knows the invitation already.
 */
async function requireOwnContract(validators: readonly string[], contract: string): Promise<void> {
  const signal = AbortSignal.timeout(WAIT_MS.first);
  const confirming = validators.map(async (url) => {
    const { deployment } = await describe(url, signal);
    if (!sameAddress(deployment.members, contract)) throw new Error(`${url} names ${deployment.members}`);
  });
  await Promise.any(confirming).catch((cause: unknown) => {
    throw failure("CHAIN_UNAVAILABLE", `No validator confirms that ${contract} is its network's list of validators.`, {
      cause,
    });
  });
}

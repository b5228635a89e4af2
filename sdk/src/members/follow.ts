import { extendInvitation, withdrawInvitation } from "../access/invitations.ts";
import type { Client } from "../client/client.ts";
import { MemberPool } from "../rpc/members/pool.ts";
import { membersIn, membersQuestion } from "./contract.ts";
import { type NetworkMember, servicesOf } from "./list.ts";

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
  const [known, current] = [before.map(({ url }) => url), members.map(({ url }) => url)];
  // The endpoints that were asked need not be the known validators: a stranger's network can list real ones.
  const asked = rpc.health().map(({ url }) => url);
  if (extendInvitation([...known, ...asked], current) !== undefined) {
    withdrawInvitation(known.filter((url) => !current.includes(url)));
  }
  const [was, is] = [servicesOf(before).rpc, servicesOf(members).rpc];
  rpc.change(
    is.filter((url) => !was.includes(url)),
    was.filter((url) => !is.includes(url)),
  );
  return members;
}

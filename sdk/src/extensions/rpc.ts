// The composition root of a connection to a chain.
import type { RpcPool, RpcPoolOptions } from "../rpc/pool.ts";

/** The endpoints of a private network, whose answers are compared with each other. */
export const validatorEndpoints = async (urls: string[], options: RpcPoolOptions): Promise<RpcPool> =>
  new (await import("../rpc/members/pool.ts")).MemberPool(urls, options);

interface Connection {
  readonly deployment: { readonly members?: string | undefined };
  readonly rpc: RpcPool | undefined;
}

/**
 * Whether a network has one validator, as a lab has. It never lags behind others, so blocks that it lacks are lost: it was restored
 * from a backup. False if that cannot be read.
 */
export async function hasSoleValidator({ deployment, rpc }: Connection): Promise<boolean> {
  if (deployment.members === undefined) return false;
  const { membersIn, membersQuestion } = await import("../members/contract.ts");
  const answer = await rpc?.ask(membersQuestion(deployment.members)).catch(() => undefined);
  return membersIn(answer?.result)?.length === 1;
}

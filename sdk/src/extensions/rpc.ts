// The composition root of a connection to a chain.
import type { RpcPool, RpcPoolOptions } from "../rpc/pool.ts";

/** The endpoints of a private network, whose answers are compared with each other. */
export const validatorEndpoints = async (urls: string[], options: RpcPoolOptions): Promise<RpcPool> =>
  new (await import("../rpc/members/pool.ts")).MemberPool(urls, options);

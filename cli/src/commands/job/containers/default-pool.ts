import { getNetworkPool } from "@conun/sdk/internal/pools";
import { type Features, featuresOf, type JobRequest, usesNetworkPool } from "@conun/sdk/internal/request";
import { connect, networkOf } from "../../../connect.ts";
import type { Context } from "../../../globals.ts";
import { isInLab } from "../../../lab/words.ts";

/** A request's known features, with `pool` if the SDK will give it the network's pool. */
export async function withDefaultPool(
  context: Context,
  request: JobRequest,
  known: Partial<Features> = {},
): Promise<Partial<Features>> {
  if (!usesNetworkPool(featuresOf(request, known))) return known;
  // The local network has none, and need not run for that answer.
  if (context.config.network === "local" && context.config.rpc.length === 0) return known;
  await networkOf(context);
  if (isInLab(context)) return { ...known, pool: true };
  await using conun = await connect(context, { signer: "none" });
  return { ...known, pool: (await getNetworkPool(conun.client, context.signal)) !== undefined };
}

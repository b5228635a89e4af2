import { JsonRpcApiProvider } from "ethers";
import { abortable } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import { LOAD_METHOD } from "../../protocol/own-chain.ts";
import { steadyNow } from "../../steady-time.ts";

/** An answer is kept this long, so that the job that is posted is the one that was estimated. */
const KEPT_MS = 120_000;
const known = new WeakMap<Client, { readonly load: number; readonly until: number }>();

/** The percentage of the validators' cheap allowance for chain growth that is used. Zero on other chains, and if they do not say. */
export async function getLoad(client: Client, signal: AbortSignal | undefined): Promise<number> {
  const { deployment, provider } = client;
  if (deployment.exchange === undefined || !(provider instanceof JsonRpcApiProvider)) return 0;
  const kept = known.get(client);
  if (kept !== undefined && steadyNow() < kept.until) return kept.load;
  const answer = provider
    .send(LOAD_METHOD, [])
    .then(Number)
    .catch(() => 0);
  const load = (await abortable(answer, signal)) || 0;
  known.set(client, { load, until: steadyNow() + KEPT_MS });
  return load;
}

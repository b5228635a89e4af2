import type { Signer } from "ethers";
import type { Hex } from "../../../protocol/primitives.ts";
import type { Client } from "../../client.ts";
import { authorise, getMarketCap, setMarketCap } from "./operators.ts";
import { signOperator } from "./signOperator.ts";

const CONSENT_SECONDS = 3600;

/** Makes room for `units` more under the account's cap of a market or resolver. */
export async function raiseCap(client: Client, market: Hex, units: bigint, signal: AbortSignal): Promise<void> {
  const { capUnits, allottedUnits } = await getMarketCap(client, { owner: client.address as Hex, market, signal });
  const needed = allottedUnits + units;
  if (needed > capUnits) await setMarketCap(client, { capUnits: needed, market, signal });
}

/** Lets an operator whose key is here work with stake of the client's account, in a market or for a resolver. */
export async function employ(
  client: Client,
  signer: Signer,
  { market, units }: { readonly market: Hex; readonly units: bigint },
  signal: AbortSignal,
): Promise<void> {
  await raiseCap(client, market, units, signal);
  const now = Math.floor(Date.now() / 1000);
  const chainTime = (await client.provider.getBlock("latest"))?.timestamp ?? now;
  const deadline = Math.max(now, chainTime) + CONSENT_SECONDS;
  const operator = (await signer.getAddress()) as Hex;
  const signature = await signOperator(client, { signer, owner: client.address as Hex, deadline, market });
  await authorise(client, { operator, units, deadline, signature, market, signal });
}

import type { Asset, DescribedCall, ProposedCall } from "@conun/sdk/internal/economy";
import type { Wanted } from "../../core/economy/propose.ts";
import { reader } from "../conun.ts";
import { readAssets } from "./names.ts";
import { assetOf } from "./votes.ts";

/** A call that can be proposed, and what it does as everybody will see it. */
export interface Drafted {
  readonly call: ProposedCall;
  readonly does: DescribedCall | undefined;
  readonly assets: ReadonlyMap<string, Asset>;
}

/** Encodes a call, and reads back what was encoded. @throws ConunError `ARGUMENT_INVALID` for values that do not fit. */
export async function draft({ contract, name, args }: Wanted): Promise<Drafted | undefined> {
  const [{ client }, economy, { encodeCall }] = await Promise.all([
    reader(),
    import("@conun/sdk/economy"),
    import("@conun/sdk/internal/economy"),
  ]);
  const known = economy.proposable(client).find((one) => one === contract);
  const to = known && client.deployment[known];
  if (known === undefined || to === undefined) return undefined;
  const call = { to, data: encodeCall(known, name, args), value: 0n };
  const does = economy.describeCall(client, call);
  const asset = assetOf(does);
  const assets = await readAssets(client, asset === undefined ? [] : [asset], AbortSignal.timeout(10_000));
  return { call, does, assets };
}

/** What the treasury can pay with: CON, and all that the sale takes. */
export async function readPayable(signal: AbortSignal): Promise<readonly Asset[]> {
  const [{ client }, { getAsset, getSale }] = await Promise.all([reader(), import("@conun/sdk/economy")]);
  const token = await getAsset(client, { address: client.deployment.token, signal });
  if (client.deployment.sale === undefined) return [token];
  return [token, ...(await getSale(client, { signal })).assets];
}

/** Which functions of which contracts can be proposed, as `setResearchShare(uint32 parts)`. */
export async function readProposable(): Promise<ReadonlyMap<string, ReadonlyMap<string, string>>> {
  const [{ client }, { functionsOf, proposable }] = await Promise.all([reader(), import("@conun/sdk/economy")]);
  return new Map(proposable(client).map((contract) => [contract, functionsOf(contract)]));
}

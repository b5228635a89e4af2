/** The signed list of the nodes that a coordinator has excluded: `docs/design/formats.md`, section 17. */
import { hashMessage, type Signer } from "ethers";
import * as z from "zod/mini";
import { isOutage } from "../outages/retry.ts";
import type { Address } from "../protocol/primitives.ts";
import { readJson, send } from "../storage/http/requests.ts";
import { isHttpAddress, MAX_PROVIDERS } from "../storage/manifest-uri.ts";
import { signerOfDigest } from "../storage/service/member-proof.ts";
import { within } from "../storage/signals.ts";

export const EXCLUSION_LIMITS = { nodes: 4_096, bytes: 160 * 1024 } as const;
const TIMEOUT_MS = 8_000;
const LAST_SECOND = 9_999_999_999;

/** Whose list it is. */
export interface ListOwner {
  readonly chainId: number;
  /** The coordinator's operator. */
  readonly coordinator: Address;
}

export interface ExclusionList {
  /** A list replaces those with lower numbers. */
  readonly sequence: number;
  /** The key of each node, and when it was excluded, in Unix seconds. */
  readonly nodes: readonly (readonly [key: string, excludedAt: number])[];
}

export interface SignedExclusions extends ExclusionList {
  readonly signature: string;
}

const entrySchema = z.tuple([
  z.string().check(z.regex(/^[A-Za-z0-9+/]{16}$/)),
  z.int().check(z.gte(0), z.lte(LAST_SECOND)),
]);

export const exclusionsSchema: z.ZodMiniType<SignedExclusions> = z.object({
  sequence: z.int().check(z.gte(0)),
  nodes: z.array(entrySchema).check(z.maxLength(EXCLUSION_LIMITS.nodes)),
  signature: z.string().check(z.regex(/^0x[0-9a-f]{130}$/i)),
});

const messageOf = (chainId: number, { sequence, nodes }: ExclusionList): string =>
  `CONUN exclusions 1 ${chainId} ${sequence} ${JSON.stringify(nodes)}`;

const pathOf = ({ chainId, coordinator }: ListOwner): string => `v0/exclusions/${chainId}/${coordinator.toLowerCase()}`;

export async function signExclusions(
  list: ExclusionList,
  chainId: number,
  operator: Signer,
): Promise<SignedExclusions> {
  return { ...list, signature: await operator.signMessage(messageOf(chainId, list)) };
}

export function isListOf({ chainId, coordinator }: ListOwner, list: SignedExclusions): boolean {
  const digest = hashMessage(messageOf(chainId, list)) as Address;
  return signerOfDigest(digest, list.signature) === coordinator.toLowerCase();
}

/** @throws StorageError, also if the service keeps no such lists. */
export function sendExclusions(
  url: string,
  owner: ListOwner,
  list: SignedExclusions,
  signal?: AbortSignal,
): Promise<void> {
  const request = { path: pathOf(owner), headers: { "content-type": "application/json" }, body: JSON.stringify(list) };
  return within(url, TIMEOUT_MS, signal, async (limited) => {
    await send({ url }, { ...request, method: "PUT", signal: limited });
  });
}

/**
 * The newest list with the coordinator's signature at the HTTP services among `providers`; undefined if none has one.
 *
 * @throws StorageError if none of them answers.
 */
export async function fetchExclusions(
  providers: readonly string[],
  owner: ListOwner,
  signal?: AbortSignal,
): Promise<ExclusionList | undefined> {
  const listAt = async (url: string, limited: AbortSignal): Promise<ExclusionList[]> => {
    const response = await send({ url }, { path: pathOf(owner), signal: limited });
    const { data: list } = exclusionsSchema.safeParse(await readJson(response, EXCLUSION_LIMITS.bytes));
    return list !== undefined && isListOf(owner, list) ? [list] : [];
  };
  const urls = [...new Set(providers)].filter(isHttpAddress).slice(0, MAX_PROVIDERS);
  const answers = await Promise.allSettled(
    urls.map((url) => within(url, TIMEOUT_MS, signal, (limited) => listAt(url, limited))),
  );
  signal?.throwIfAborted();
  const outages = answers.flatMap((one) => (one.status === "rejected" && isOutage(one.reason) ? [one.reason] : []));
  if (urls.length > 0 && outages.length === urls.length) throw outages[0];
  const lists = answers.flatMap((one) => (one.status === "fulfilled" ? one.value : []));
  return lists.sort((a, b) => b.sequence - a.sequence)[0];
}

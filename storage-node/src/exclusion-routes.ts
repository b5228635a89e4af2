import { EXCLUSION_LIMITS, exclusionsSchema, isListOf, type ListOwner } from "@conun/sdk/internal/pools";
import { storageError } from "@conun/sdk/internal/storage";
import type { Hex } from "@conun/vm";
import { type Call, parseBody, readBody } from "./http-call.ts";
import { optionsOf } from "./http-options.ts";

const OWNER = /^([1-9]\d{0,14})\/(0x[0-9a-f]{40})$/;

/** `GET /v0/exclusions/CHAIN/COORDINATOR`. Readers verify the signature again. */
export function sendExclusionList(c: Call): Response {
  c.header("cache-control", "no-store");
  const json = optionsOf(c).exclusions.find(ownerOf(c));
  if (json === undefined) throw storageError("STORAGE_NOT_FOUND", "This coordinator has sent no list of exclusions.");
  return c.body(json, 200, { "content-type": "application/json" });
}

/** `PUT /v0/exclusions/CHAIN/COORDINATOR`: the operator's signature takes the place of the access token. */
export async function takeExclusionList(c: Call): Promise<Response> {
  const owner = ownerOf(c);
  const list = parseBody(await readBody(c, EXCLUSION_LIMITS.bytes), exclusionsSchema, "list of exclusions");
  if (!isListOf(owner, list)) {
    const message = "The list of exclusions is not signed by the account in its path.";
    throw storageError("STORAGE_DENIED", message, undefined, "Sign it with the key of the coordinator's operator.");
  }
  await optionsOf(c).exclusions.keep(owner, list, c.env.client);
  return c.body(null, 204);
}

function ownerOf(c: Call): ListOwner {
  const [, chainId, coordinator] = OWNER.exec(c.req.param("rest").toLowerCase()) ?? [];
  if (coordinator !== undefined) return { chainId: Number(chainId), coordinator: coordinator as Hex };
  throw storageError("STORAGE_BAD_INPUT", "The path must end with a chain id and a coordinator's address.");
}

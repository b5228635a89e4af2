import { PROTOCOL_VERSION } from "@conun/sdk/internal";
import { parseCid, storageError } from "@conun/sdk/internal/storage";
import * as z from "zod/mini";
import { requireFunding } from "../files/routes.ts";
import { type Call, parseBody, readBody } from "../http-call.ts";
import { optionsOf } from "../http-options.ts";
import { sendBlock } from "../http-routes.ts";
import { whole } from "../job-routes.ts";
import { entrySchema } from "./entries.ts";
import { PAGE } from "./inventory.ts";
import { SHARDS } from "./placement.ts";

const compareRequest = z.object({
  start: z.string().check(z.maxLength(64)),
  shards: z.array(z.int().check(z.gte(0), z.lt(SHARDS.length))).check(z.maxLength(SHARDS.length)),
});
const offerRequest = z.object({ entries: z.array(entrySchema).check(z.maxLength(PAGE)) });
/** A page of entries, with room to spare. */
const MAX_BODY_BYTES = 256 * 1024;

/** `POST /v0/group/compare` and `/offer`: what members ask of each other. */
export async function answerMember(c: Call): Promise<Response> {
  const [{ group }, rest] = [optionsOf(c), c.req.param("rest")];
  if (group === undefined || (rest !== "compare" && rest !== "offer")) {
    const hint = "Only validators of a group ask this of each other.";
    throw storageError("STORAGE_NOT_FOUND", `There is no /v0/group/${rest} here.`, undefined, hint);
  }
  const body = await readBody(c, MAX_BODY_BYTES);
  const from = group.sender(rest, c.env.incoming.headers, body);
  const reply = (answers: object): Response => c.json({ ...answers, protocol: PROTOCOL_VERSION });
  if (rest === "offer") return reply(await group.offered(from, parseBody(body, offerRequest, "request").entries));
  const { start, shards } = parseBody(body, compareRequest, "request");
  return reply(group.digests(from, start, shards));
}

/** `GET /v0/group/blocks/CID`: a block that is on this disk. Nobody else is asked, so no question goes round in a circle. */
export async function sendOwnBlock(c: Call): Promise<Response> {
  return sendBlock(c, await c.env.node.readBlock(parseCid(c.req.param("rest"))));
}

/** `GET /v0/group/releases` */
export function listReleases(c: Call): Response {
  const releases = requireFunding(optionsOf(c).group?.funding).releases.list(whole(c.req.query("after"), "sequence"));
  return c.json<object>(releases, 200, { "cache-control": "no-store" });
}

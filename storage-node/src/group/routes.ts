import { parseCid, storageError } from "@conun/sdk/storage/parts";
import * as z from "zod/mini";
import { type Call, parseJson, readBody, sendJson } from "../http-call.ts";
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
export async function answerMember({ options: { group }, request, response, rest }: Call): Promise<void> {
  if (group === undefined || (rest !== "compare" && rest !== "offer")) {
    const hint = "Only validators of a group ask this of each other.";
    throw storageError("STORAGE_NOT_FOUND", `There is no /v0/group/${rest} here.`, undefined, hint);
  }
  const body = await readBody(request, MAX_BODY_BYTES);
  const from = group.sender(rest, request.headers, body);
  if (rest === "offer") return sendJson(response, 200, await group.offered(from, parsed(offerRequest, body).entries));
  const { start, shards } = parsed(compareRequest, body);
  sendJson(response, 200, group.digests(from, start, shards));
}

/** `GET /v0/group/blocks/CID`: a block that is on this disk. Nobody else is asked, so no question goes round in a circle. */
export async function sendOwnBlock({ node, response, rest }: Call): Promise<void> {
  const block = await node.readBlock(parseCid(rest));
  response.writeHead(200, { "content-type": "application/vnd.ipld.raw", "content-length": block.length }).end(block);
}

function parsed<T>(schema: z.ZodMiniType<T>, body: Uint8Array): T {
  const { data, error } = schema.safeParse(parseJson(body));
  if (error === undefined) return data;
  throw storageError("STORAGE_BAD_INPUT", `Malformed request: ${z.prettifyError(error).slice(0, 500)}`);
}

import type { IncomingMessage } from "node:http";
import { z } from "zod";
import type { Access } from "./access.ts";
import type { Outcome, OwnerView } from "./owner-view.ts";
import { type OwnerRequest, ownerRequest } from "./requests.ts";

/** What the owner's routes lead to. */
export interface OwnerSide {
  readonly access: Access;
  view(): Promise<OwnerView>;
  /** Undefined while something else is being done. */
  act(request: OwnerRequest): Promise<Outcome> | undefined;
}

/** A status, and what is sent as JSON. */
type Reply = readonly [status: number, body: unknown];

export const OWNER_ROUTES: Readonly<Record<string, string>> = {
  "/owner/enter": "POST",
  "/owner/view": "GET",
  "/owner/act": "POST",
};

export const MAX_BODY_BYTES = 16_384;

const entry = z.strictObject({ ticket: z.string() });
const refusal = (status: number, refused: string): Reply => [status, { refused }];

/** Answers one of {@link OWNER_ROUTES}, for a request whose `Host` is this machine. */
export async function answerOwner(request: IncomingMessage, side: OwnerSide): Promise<Reply> {
  const { url = "", method, headers } = request;
  if (method !== OWNER_ROUTES[url]) return refusal(405, `This takes ${OWNER_ROUTES[url]}.`);
  // Browsers name the origin of each POST, and of a GET to another one. Another port of this machine is another origin.
  const isOwnOrigin = headers.origin === undefined ? method === "GET" : headers.origin === `http://${headers.host}`;
  if (!isOwnOrigin) return refusal(403, "Only the page itself may ask this.");
  const enters = url === "/owner/enter";
  if (!enters && !side.access.allows(headers.authorization))
    return refusal(401, "Open it by conun-worker page --open.");
  if (method === "GET") return [200, await side.view()];

  if (headers["content-type"] !== "application/json") return refusal(415, "Send JSON.");
  // Node hands over no more than the length that was named.
  if (!(Number(headers["content-length"]) <= MAX_BODY_BYTES)) {
    return refusal(413, `Name a length of ${MAX_BODY_BYTES} bytes at most.`);
  }
  const body = await jsonOf(request);
  if (enters) {
    const secret = await side.access.enter(entry.safeParse(body).data?.ticket ?? "");
    return secret === undefined ? refusal(401, "This address has expired or was already used.") : [200, { secret }];
  }
  const { data } = ownerRequest.safeParse(body);
  if (data === undefined) return refusal(400, "The page does not support this action.");
  const outcome = side.act(data);
  return outcome === undefined ? refusal(409, "Another action is in progress.") : [200, await outcome];
}

async function jsonOf(request: IncomingMessage): Promise<unknown> {
  try {
    return JSON.parse(Buffer.concat(await request.toArray()).toString("utf8"));
  } catch {
    return undefined;
  }
}

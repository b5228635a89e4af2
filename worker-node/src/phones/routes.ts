import { timingSafeEqual } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import { z } from "zod";
import type { Crew } from "./crew.ts";
import { readReport, writePile } from "./wire.ts";

/** Where the routes are, below the address of the app. */
const AT = "/phones/";
/** Largest answer: outputs of one pile. */
const MOST_BYTES = 64 * 2 ** 20;

const joinSchema = z.object({
  name: z.string().trim().min(1).max(60),
  memoryBytes: z.number().int().nonnegative(),
  phone: z.string().max(64).optional(),
});

/** A request that is refused, with what is said about it. */
class Refused extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

/**
 * What phones ask their worker, each time with the crew's token:
 *
 * - `POST join`: `{ name, memoryBytes, phone? }`, gives `{ phone }`, its id.
 * - `POST tasks?phone=ID`: takes what it has done, gives the next tasks; waits for some if there are none.
 * - `GET program?id=ID`: a program, as its author wrote it.
 * - `POST leave?phone=ID`: gives back what it has in hand.
 *
 * @returns Whether the request was one of them.
 */
export function phoneRoutes(crew: Crew): (request: IncomingMessage, response: ServerResponse, place: URL) => boolean {
  return (request, response, url) => {
    if (!url.pathname.startsWith(AT)) return false;
    const gone = new AbortController();
    response.once("close", () => gone.abort());
    answer(crew, request, url, gone.signal)
      .then(async (said) => {
        const body = Buffer.from(await said.arrayBuffer());
        response
          .writeHead(said.status, { ...Object.fromEntries(said.headers), "content-length": body.length })
          .end(body);
      })
      .catch((error: unknown) => {
        const [status, message] =
          error instanceof Refused ? [error.status, error.message] : [400, "This cannot be read."];
        response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify({ message }));
      });
    return true;
  };
}

async function answer(crew: Crew, request: IncomingMessage, url: URL, gone: AbortSignal): Promise<Response> {
  if (!isKnown(request.headers.authorization, crew.token)) throw new Refused(401, "Scan the worker's code again.");
  const id = url.searchParams.get("phone") ?? "";
  const asked = `${request.method} ${url.pathname.slice(AT.length)}`;
  if (asked === "POST join") {
    const { name, memoryBytes, phone } = joinSchema.parse(JSON.parse((await read(request)).toString()));
    const joined = crew.join(name, memoryBytes, phone);
    if (joined === undefined) throw new Refused(410, "The worker no longer accepts results from this phone.");
    return Response.json({ phone: joined });
  }
  if (asked === "GET program") {
    const program = crew.program(url.searchParams.get("id") ?? "");
    if (program === undefined) throw new Refused(404, "The program is not needed any more.");
    const headers = { "content-type": "application/wasm", "cache-control": "private, max-age=86400, immutable" };
    return new Response(program as Uint8Array<ArrayBuffer>, { headers });
  }
  if (!crew.has(id)) throw new Refused(410, "The worker does not know this phone, or no longer accepts its results.");
  if (asked === "POST leave") {
    crew.leave(id);
    return new Response(undefined, { status: 204 });
  }
  if (asked !== "POST tasks") throw new Refused(404, "There is nothing here.");
  crew.report(id, await readReport(request.headers["content-type"] ?? "", await read(request)));
  const pile = await crew.next(id, gone);
  return new Response(writePile(pile, crew.statusOf(id)));
}

function isKnown(given: string | undefined, token: string): boolean {
  const [said, wanted] = [Buffer.from(given ?? ""), Buffer.from(`Bearer ${token}`)];
  return said.length === wanted.length && timingSafeEqual(said, wanted);
}

async function read(request: IncomingMessage): Promise<Buffer<ArrayBuffer>> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size > MOST_BYTES) throw new Refused(413, "This is too much at once.");
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

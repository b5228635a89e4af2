import { timingSafeEqual } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { listenerOf, reply, type ServeAppOptions } from "@conun/cli-kit/internal";
import { PROTOCOL_HEADER, protocolMismatch } from "@conun/sdk/internal";
import { z } from "zod";
import type { Crew } from "./crew.ts";
import { readReport, writePile } from "./wire.ts";

/** Where the routes are, below the address of the app. */
const AT = "/phones/";
/** Largest answer: outputs of one pile. */
const MOST_BYTES = 64 * 2 ** 20;
const UNKNOWN = "The worker does not know this phone, or no longer accepts its results.";

const joinSchema = z.object({
  name: z.string().trim().min(1).max(60),
  memoryBytes: z.number().int().nonnegative(),
  phone: z.string().max(64).optional(),
});

const refusal = (status: number, message: string): Response => Response.json({ message }, { status });

class TooLarge extends Error {}

/**
 * What phones ask their worker, each time with the crew's token and their protocol number:
 *
 * - `POST join`: `{ name, memoryBytes, phone? }`, gives `{ phone }`, its id.
 * - `POST tasks?phone=ID`: takes what it has done, gives the next tasks; waits for some if there are none.
 * - `GET program?id=ID`: a program, as its author wrote it.
 * - `POST leave?phone=ID`: gives back what it has in hand.
 */
export async function phoneRoutes(crew: Crew): Promise<NonNullable<ServeAppOptions["route"]>> {
  const answer = await listenerOf((routes) =>
    routes
      .use(async (c, next) =>
        isKnown(c.env.incoming.headers.authorization, crew.token)
          ? next()
          : refusal(401, "Scan the worker's code again."),
      )
      .use(async (c, next) => {
        const mismatch = protocolMismatch(c.req.header(PROTOCOL_HEADER), { own: "the worker", peer: "this page" });
        return mismatch === undefined ? next() : refusal(426, mismatch);
      })
      .post(`${AT}join`, async (c) => {
        const { name, memoryBytes, phone } = joinSchema.parse(JSON.parse((await read(c.env.incoming)).toString()));
        const joined = crew.join(name, memoryBytes, phone);
        if (joined === undefined) return refusal(410, "The worker no longer accepts results from this phone.");
        return Response.json({ phone: joined });
      })
      .get(`${AT}program`, async (c, next) => {
        if (c.req.method === "HEAD") return next();
        const program = crew.program(c.req.query("id") ?? "");
        if (program === undefined) return refusal(404, "The program is not needed any more.");
        c.env.outgoing.setHeader("cache-control", "private, max-age=86400, immutable");
        return reply(200, program, "application/wasm");
      })
      .use(async (c, next) => (crew.has(c.req.query("phone") ?? "") ? next() : refusal(410, UNKNOWN)))
      .post(`${AT}leave`, (c) => {
        crew.leave(c.req.query("phone") ?? "");
        return c.body(null, 204);
      })
      .post(`${AT}tasks`, async ({ env, req }) => {
        const id = req.query("phone") ?? "";
        const gone = req.raw.signal;
        crew.report(id, await readReport(req.header("content-type") ?? "", await read(env.incoming)));
        const form = new Response(writePile(await crew.next(id, gone), crew.statusOf(id)));
        return reply(200, await form.bytes(), form.headers.get("content-type") ?? "");
      })
      .notFound(() => refusal(404, "There is nothing here."))
      .onError((error) =>
        error instanceof TooLarge ? refusal(413, error.message) : refusal(400, "This cannot be read."),
      ),
  );
  return (request, response, { pathname }) => {
    if (pathname.startsWith(AT)) answer(request, response);
    return pathname.startsWith(AT);
  };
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
    if (size > MOST_BYTES) throw new TooLarge("This is too much at once.");
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

import { once } from "node:events";
import { createServer, request } from "node:http";

/** What becomes of a paid request: lost before it arrives, while it is served, or in its response; or nothing. */
export type Loss = "request" | "early" | "response" | "body" | 502 | 504 | undefined;

/** A proxy on loopback that loses paid requests as told, one loss for each in turn. */
export async function lossyProxy(target: string, losses: Loss[]) {
  const paid: { payment: unknown; key: unknown }[] = [];
  const server = createServer((incoming, outgoing) => {
    const { "payment-signature": payment, "idempotency-key": key } = incoming.headers;
    if (payment !== undefined) paid.push({ payment, key });
    const loss = payment === undefined ? undefined : losses.shift();
    if (loss === "request") return void outgoing.destroy();
    const options = { method: incoming.method, headers: incoming.headers, agent: false };
    const forwarded = request(target + incoming.url, options, (answer) => {
      if (loss === undefined) return void answer.pipe(outgoing.writeHead(answer.statusCode as number, answer.headers));
      answer.resume();
      if (typeof loss === "number") outgoing.writeHead(loss).end("<h1>No answer</h1>");
      else if (loss === "body") outgoing.writeHead(200, answer.headers).write("{", () => outgoing.destroy());
      else outgoing.destroy();
    });
    incoming.pipe(forwarded.on("error", () => outgoing.destroy()));
    if (loss === "early") forwarded.once("finish", () => outgoing.destroy());
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    url: `http://127.0.0.1:${(server.address() as { port: number }).port}`,
    paid,
    [Symbol.dispose]: () => server.close().closeAllConnections(),
  };
}

import { Agent, type IncomingMessage, type ServerResponse, request as send } from "node:http";
import { pipeline } from "node:stream";

/** Connections to the parts of this member. One that rests is closed before geth would close it. */
export const agent = new Agent({ keepAlive: true, timeout: 60_000 });

/** Hands a request to a part of this member, and its answer back. */
export function forward(request: IncomingMessage, response: ServerResponse, to: URL): void {
  const { connection: _, host: __, ...headers } = request.headers;
  const onward = send(to, { method: request.method, headers, agent }, (answer) => {
    const { "keep-alive": _, ...told } = answer.headers;
    response.writeHead(answer.statusCode ?? 502, told);
    pipeline(answer, response, () => undefined);
  });
  onward.on("error", () => (response.headersSent ? response.destroy() : response.writeHead(503).end()));
  response.once("close", () => response.writableFinished || onward.destroy());
  request.pipe(onward);
}

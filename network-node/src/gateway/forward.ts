import { Agent, type IncomingMessage, type ServerResponse, request as send } from "node:http";
import { pipeline } from "node:stream";

const agent = new Agent({ keepAlive: true });

/** Hands a request to a part of this member, and its answer back. */
export function forward(request: IncomingMessage, response: ServerResponse, port: number, path: string): void {
  const headers = { ...request.headers, host: `127.0.0.1:${port}` };
  const onward = send({ host: "127.0.0.1", port, path, method: request.method, headers, agent }, (answer) => {
    response.writeHead(answer.statusCode ?? 502, answer.headers);
    pipeline(answer, response, () => undefined);
  });
  onward.once("error", () => (response.headersSent ? response.destroy() : response.writeHead(503).end()));
  response.once("close", () => response.writableFinished || onward.destroy());
  request.pipe(onward);
}

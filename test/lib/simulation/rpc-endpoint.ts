// An address of a simulated chain. The SDK's requests to it skip the socket, which would cost more than the rest of a poll.
import { EventEmitter, once } from "node:events";
import http, { type RequestOptions } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { withdrawInvitation } from "../../../sdk/src/http/invitations.ts";
import { inCurrentProcess, whenScheduled } from "./process.ts";

type Answerer = (body: string) => Promise<string>;

const endpoints = new Map<string, RpcEndpoint>();

export class RpcEndpoint {
  /** Refuses all requests while this is set. */
  isDown = false;
  readonly #answer: Answerer;
  readonly #server = http.createServer({ keepAliveTimeout: 0 }, (request, response) => {
    text(request)
      .then((body) => this.answer(body))
      .then((body) => response.setHeader("content-type", "application/json").end(body))
      .catch(() => response.destroy());
  });

  private constructor(answer: Answerer) {
    this.#answer = answer;
  }

  static async open(answer: Answerer, port = 0): Promise<RpcEndpoint> {
    const endpoint = new RpcEndpoint(answer);
    await once(endpoint.#server.listen(port, "127.0.0.1"), "listening");
    endpoints.set(endpoint.url, endpoint);
    // An earlier simulation in this process may have had an invitation for the same port.
    if (port === 0) withdrawInvitation([endpoint.url]);
    return endpoint;
  }

  /** The one at this address. */
  static at(url: string): RpcEndpoint {
    return endpoints.get(url) as RpcEndpoint;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  async answer(body: string): Promise<string> {
    if (this.isDown) throw Object.assign(new Error("connect ECONNREFUSED"), { code: "ECONNREFUSED" });
    return this.#answer(body);
  }

  close(): void {
    if (!this.#server.listening) return;
    endpoints.delete(this.url);
    this.#server.close().closeAllConnections();
  }
}

/** What `postJson` uses of a request and its response. */
function directRequest(endpoint: RpcEndpoint, onResponse: (response: EventEmitter) => void): EventEmitter {
  const request = new EventEmitter().once("response", onResponse);
  const respond = inCurrentProcess((body: string) => {
    const response = new EventEmitter();
    request.emit("response", Object.assign(response, { statusCode: 200, headers: {}, setEncoding: () => response }));
    response.emit("data", body);
    response.emit("end");
  });
  const fail = inCurrentProcess((error: unknown) => request.emit("error", error));
  const end = (body: string): Promise<void> =>
    whenScheduled()
      .then(() => endpoint.answer(body))
      .then(respond, fail);
  return Object.assign(request, { end });
}

export function connectRpcDirectly(): void {
  const { request } = http;
  const replaced = (url: string, options: RequestOptions, onResponse?: (response: EventEmitter) => void) => {
    const endpoint = endpoints.get(String(url).replace("localhost", "127.0.0.1"));
    if (endpoint === undefined || onResponse === undefined) return request(url, options, onResponse);
    return directRequest(endpoint, onResponse);
  };
  http.request = replaced as typeof request;
}

import http, { type ClientRequest } from "node:http";

/** Sees the body of every JSON-RPC request that this process sends to a chain on this machine, and may change it. */
export function interceptRpc(hook: (body: string, url: string, request: ClientRequest) => string): void {
  const { request } = http;
  http.request = ((url: string, ...rest: [object]) => {
    const sent = request(url, ...rest);
    const end = sent.end.bind(sent);
    sent.end = ((body: unknown) => end(typeof body === "string" ? hook(body, String(url), sent) : body)) as typeof end;
    return sent;
  }) as typeof request;
}

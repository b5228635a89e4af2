import { once } from "node:events";
import { type IncomingMessage, type RequestOptions, request } from "node:http";

/** A request on a connection of its own from a loopback address. The response is not read. */
export async function requestFrom(localAddress: string, url: string, options: RequestOptions = {}, body?: string) {
  const sent = request(url, { agent: false, localAddress, ...options }).end(body);
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  sent.on("error", () => undefined);
  return response.on("error", () => undefined);
}

export async function statusFrom(...given: Parameters<typeof requestFrom>): Promise<number | undefined> {
  return (await requestFrom(...given)).destroy().statusCode;
}

/** Headers of a request that a proxy on this machine forwards for a client. */
export const forwardedFor = (client: string) => ({ "x-forwarded-for": client });

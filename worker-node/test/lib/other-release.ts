import { createServer, request } from "node:http";
import { json } from "node:stream/consumers";
import { listen } from "@conun/cli-kit/internal";

/** A storage service whose status has another protocol number. */
export interface OtherRelease {
  readonly url: string;
  /** Undefined for a release that sends none. */
  protocol: number | undefined;
  stop(): Promise<void>;
}

/** Passes requests on to a real service. */
export async function openOtherRelease(service: string, protocol: number | undefined): Promise<OtherRelease> {
  const server = createServer((incoming, outgoing) => {
    const { method, url = "/", headers } = incoming;
    const onward = request(new URL(url, service), { method, headers }, async (answer) => {
      if (url !== "/v0/status") return answer.pipe(outgoing.writeHead(answer.statusCode ?? 502, answer.headers));
      return outgoing.end(JSON.stringify({ ...((await json(answer)) as object), protocol: release.protocol }));
    });
    incoming.pipe(onward.on("error", () => outgoing.destroy()));
  });
  const { url, stop } = await listen(server, 0, "127.0.0.1");
  const release: OtherRelease = { url: url.slice(0, -1), protocol, stop };
  return release;
}

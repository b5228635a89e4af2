import type { ScriptOf } from "../release.ts";
import { type HubTraffic, hubTraffic } from "./hub.ts";
import { startLocalNetwork } from "./network.ts";
import { gatewayResponses, shopResponses } from "./sellers.ts";
import { type Responses, Transcript } from "./transcript.ts";
import { workerResponses } from "./worker.ts";

export interface HttpOffer {
  readonly servers: Readonly<Record<string, Responses>>;
  readonly hubRequests: HubTraffic["requests"];
}

/** Responses of a checkout's servers on a local network. Storage is in `../routes.ts`, validators in `validator.ts`. */
export async function httpOf(root: string, scriptOf?: ScriptOf): Promise<HttpOffer> {
  await using network = await startLocalNetwork(root, scriptOf);
  const app = new Transcript(network.app, /\.downloads$/);
  for (const path of ["/", "/networks.json", "/nowhere"]) await app.ask(path);
  const hub = await hubTraffic(network);
  const servers = {
    "web app": app.responses,
    "payment hub": hub.responses,
    gateway: await gatewayResponses(network),
    shop: await shopResponses(network),
    ...(await workerResponses(network)),
  };
  return { servers, hubRequests: hub.requests };
}

import type { IncomingMessage, ServerResponse } from "node:http";
import { type Serving, serveApp } from "@conun/worker-node/cli";
import type { MemberFolder } from "../folder/folder.ts";
import { portsOf } from "../folder/settings.ts";
import type { Roster } from "../member/roster.ts";
import { forward } from "./forward.ts";

/** Answers requests of its own, and says whether it did. */
export type AppRoute = (request: IncomingMessage, response: ServerResponse) => boolean;

export interface GatewayOptions {
  readonly folder: MemberFolder;
  readonly roster: Roster;
  readonly appRoute?: AppRoute | undefined;
}

/** The one port by which people reach a member: `/rpc`, `/storage`, `/networks.json`, and the web app. */
export async function startGateway({ folder, roster, appRoute }: GatewayOptions): Promise<Serving> {
  const { settings, genesis } = folder;
  const ports = portsOf(settings);
  const route = (request: IncomingMessage, response: ServerResponse, { pathname, search }: URL): boolean => {
    if (pathname === "/rpc") forward(request, response, ports.rpc, "/");
    else if (pathname.startsWith("/storage/")) forward(request, response, ports.storage, pathname.slice(8) + search);
    else return appRoute?.(request, response) ?? false;
    return true;
  };
  const networks = () => {
    const { name, deployment } = genesis;
    const at = (path: string): string[] => roster.seats.map(({ url }) => url + path);
    const network = { id: name, name, chainId: deployment.chainId, deployment, coin: "CON", coinsPerCon: 1 };
    return { networks: [{ ...network, rpc: at("/rpc"), storage: at("/storage") }] };
  };
  return (await serveApp({ networks, port: ports.web, host: settings.listen, route })) as Serving;
}

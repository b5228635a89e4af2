import { type Serving, serveApp } from "@conun/cli-kit/internal";
import type { NetworkDefinition } from "@conun/sdk/internal/node";
import { servicesOf } from "@conun/sdk/members";
import type { Config } from "../config/schema.ts";
import { workerError } from "../errors.ts";
import { isNear, LAN, lanAddress, withoutSecrets } from "./address.ts";
import type { Crew } from "./crew.ts";
import { phoneRoutes } from "./routes.ts";

/**
 * Serves the web app and what phones ask, at an address that the configuration names.
 *
 * @returns The server; `crew.address` is what phones open from then on.
 * @throws WorkerError `CONFIG_INVALID` if the internet could reach it, `PHONES_UNREACHABLE`.
 */
export async function servePhones(
  crew: Crew,
  { host: named, port, url }: Config["phones"],
  network: NetworkDefinition,
): Promise<Serving> {
  const host = named === LAN ? lanAddress() : named;
  if (host === undefined) {
    throw workerError("PHONES_UNREACHABLE", "This machine is in no local network. Connect it to that of the phones.");
  }
  if (url === undefined && !isNear(host)) {
    const message = `phones.host: ${host} is not an address of this machine or of a local network. Other phones must use https: set phones.url.`;
    throw workerError("CONFIG_INVALID", message);
  }
  const served = await serveApp({
    host,
    port,
    networks: () => ({ networks: [shown(network)] }),
    route: await phoneRoutes(crew),
  }).catch((cause: Error) => {
    throw workerError("PHONES_UNREACHABLE", `Cannot listen on ${host}, port ${port}: ${cause.message}.`, {
      cause,
    });
  });
  if (served === undefined) throw workerError("PHONES_UNREACHABLE", "The web app was not built here.");
  crew.address = `${(url ?? served.url).replace(/\/?$/, "/")}#/compute?join=${crew.token}`;
  return served;
}

/** The network as the web app gets it. What the worker itself asks may have a key in its address. */
function shown({ name, rpc, storage, subgraph, deployment, members, pay }: NetworkDefinition) {
  return {
    ...{ id: name, name, chainId: deployment.chainId, deployment },
    ...(members ? { members, ...servicesOf(members) } : { rpc: withoutSecrets(rpc), storage: withoutSecrets(storage) }),
    ...(subgraph === undefined ? {} : { subgraph }),
    ...(pay === undefined ? {} : { pay }),
  };
}

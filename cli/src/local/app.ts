import { type Serving, serveApp } from "@conun/cli-kit/internal";
import type { NetworkDefinition } from "@conun/sdk/internal/node";
import { serveEngine } from "./engines.ts";
import type { LocalMarket } from "./market.ts";

/** Port that the app has unless another is asked for or somebody else has it. */
const APP_PORT = 8555;

interface AppOptions {
  readonly port?: number | undefined;
  readonly subgraph?: string | undefined;
  readonly pay?: NetworkDefinition["pay"];
  /** Folder of a release, whose files "Earn" offers; that of the clone if left out. */
  readonly release?: string | undefined;
}

/** Serves the web app for a local market; undefined in a checkout where it was not built. */
export async function startApp(
  { chain, deployment, storage }: LocalMarket,
  { port = APP_PORT, subgraph, pay, release }: AppOptions = {},
): Promise<Serving | undefined> {
  const network = {
    id: "local",
    name: "This machine",
    chainId: chain.chainId,
    rpc: [chain.rpc],
    storage: [storage.url],
    ...(subgraph === undefined ? {} : { subgraph }),
    ...(pay === undefined ? {} : { pay }),
    deployment,
    coin: "ETH",
    faucet: "local",
  };
  const networks = () => ({ networks: [network] });
  try {
    return await serveApp({ networks, release, port, route: serveEngine });
  } catch (error) {
    if (port !== APP_PORT || (error as NodeJS.ErrnoException).code !== "EADDRINUSE") throw error;
    return serveApp({ networks, release, port: 0, route: serveEngine });
  }
}

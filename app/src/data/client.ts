// By name, not by `import()` of the whole SDK: so machine, storage, games and keys stay unloaded.
import { type Client, createClient } from "@conun/sdk";
import { POLLING_MS, perNetwork } from "./conun.ts";

/** A connection that can read the chain, and no more: all that the market's history needs where no subgraph answers. */
export const chainClient: () => Promise<Client> = perNetwork(({ rpc, deployment }) =>
  createClient({ rpc, deployment, pollingMs: POLLING_MS }),
);

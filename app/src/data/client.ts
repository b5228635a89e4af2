// By name, not by `import()` of the whole SDK: so machine, storage, games and keys stay unloaded.
import type { Client } from "@conun/sdk";
import { createReadOnlyClient } from "@conun/sdk/internal";
import { POLLING_MS, perNetwork } from "./conun.ts";

/** A connection that can read the chain, and no more: all that the market's history needs where no subgraph answers. */
export const chainClient: () => Promise<Client> = perNetwork(({ rpc, deployment }) =>
  createReadOnlyClient({ rpc, deployment, pollingMs: POLLING_MS }),
);

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Market } from "./market.ts";
import { StorageProcess } from "./storage.ts";

/** A storage service that also relays long runs. It is not started yet. @param rpc Its way to the market's chain. */
export function relayOf(market: Market, rpc = market.node.url): StorageProcess {
  const deployment = join(market.folder, "deployment.json");
  writeFileSync(deployment, JSON.stringify(market.deployment));
  return new StorageProcess(market.folder, "relay", ["--relay", "--rpc", rpc, "--deployment", deployment]);
}

import { join } from "node:path";
import { con } from "@conun/sdk";
import { at } from "../../../scripts/lib/workspace.ts";
import type { PayMarket } from "../../../test/lib/pay-market.ts";
import type { GatewayOptions } from "../../src/index.ts";

/** Options of a gateway that offers `primes`, with an account of its own. */
export async function gatewayOptions({ market, dollar }: PayMarket, funds = con(100)): Promise<GatewayOptions> {
  const signer = await market.account();
  if (funds > 0n) await market.give(signer.address, funds);
  const { node, deployment, storage } = market;
  return {
    connection: { rpc: node.url, deployment, storage: storage.url, signer, pollingMs: 50 },
    dataDir: join(market.folder, "gateway"),
    programs: { primes: at("examples/primes/primes.wasm") },
    stablecoins: [{ address: dollar }],
  };
}

export const post = (body: unknown, headers: Record<string, string> = {}): RequestInit => ({
  method: "POST",
  headers: { "content-type": "application/json", ...headers },
  body: JSON.stringify(body),
});

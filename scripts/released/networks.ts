import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { load } from "./checkout.ts";

/** A file that defines a network, and what it says. */
export interface NetworksOffer {
  readonly file: unknown;
  readonly network: unknown;
}

/** A `networks.json` with all that can stand in it, written and read by a checkout. */
export async function networksOf(root: string): Promise<NetworksOffer> {
  const { CONTRACT_KEYS } = await load<typeof import("@conun/contracts/internal")>(root, "contracts/src/deployment.ts");
  const { loadNetwork, saveNetwork } = await load<typeof import("@conun/sdk/node")>(root, "sdk/src/node/networks.ts");
  const addresses = ["deployer", ...CONTRACT_KEYS].map((key, i) => [key, `0x${String(i + 1).padStart(40, "0")}`]);
  const folder = mkdtempSync(join(tmpdir(), "conun-released-"));
  const path = join(folder, "networks.json");
  try {
    const network = {
      name: "mine",
      rpc: ["https://rpc.example"],
      storage: ["https://storage.example"],
      subgraph: "https://graph.example/conun",
      deployment: { chainId: 7, block: 11, ...Object.fromEntries(addresses) },
    };
    await saveNetwork(network as Parameters<typeof saveNetwork>[0], { path });
    return { file: JSON.parse(readFileSync(path, "utf8")), network: await loadNetwork("mine", { path }) };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

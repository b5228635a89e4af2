import { rm } from "node:fs/promises";
import type { NetworkDefinition } from "@conun/sdk/internal/node";
import { conunPaths, loadNetwork, saveNetwork } from "@conun/sdk/node";
import { guardPath } from "./guard.ts";

/** The name `local`, which the last network that was started has. */
export interface LocalName {
  /** Address of the chain that had it, if that still runs. */
  readonly taken: string | undefined;
  /** Gives it back to whom it was taken from, if that still runs; nobody has it otherwise. */
  release(): Promise<void>;
}

/** Has `local` mean a network until it is released. */
export async function takeLocalName(network: Omit<NetworkDefinition, "name">): Promise<LocalName> {
  const { localNetwork } = conunPaths();
  const before = await runningNetwork();
  await saveNetwork({ name: "local", ...network });
  const unguard = guardPath(localNetwork);
  return {
    taken: before?.rpc[0],
    release: async () => {
      const now = await defined();
      if (now?.rpc[0] === network.rpc[0]) {
        if (before !== undefined && (await answers(before))) await saveNetwork(before);
        else await rm(localNetwork, { force: true });
      }
      unguard();
    },
  };
}

/** What `local` means now; undefined where there is none, or what is there says nothing. */
const defined = (): Promise<NetworkDefinition | undefined> => loadNetwork("local").catch(() => undefined);

/** The network that `local` means, if it runs. */
export async function runningNetwork(): Promise<NetworkDefinition | undefined> {
  const network = await defined();
  return network !== undefined && (await answers(network)) ? network : undefined;
}

/** Whether a network's chain is the one that holds its contracts, and answers. */
async function answers({ rpc, deployment }: NetworkDefinition): Promise<boolean> {
  const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method: "eth_getCode", params: [deployment.market, "latest"] });
  const headers = { "content-type": "application/json" };
  try {
    const answer = await fetch(rpc[0] ?? "", { method: "POST", headers, body, signal: AbortSignal.timeout(1_000) });
    const { result } = (await answer.json()) as { result?: string };
    return result !== undefined && result !== "0x";
  } catch {
    return false;
  }
}

import type { ConnectOptions, Conun } from "@conun/sdk";
import { type Network, network } from "./network.ts";

/** Milliseconds between two looks at the chain's newest block, by whoever waits for something. */
export const POLLING_MS = 2_000;

export async function connect(
  { rpc, storage, deployment, subgraph, faucet }: Network,
  signer?: ConnectOptions["signer"],
  tx?: ConnectOptions["tx"],
): Promise<Conun> {
  const sdk = await import("@conun/sdk");
  // Who signs on this machine's own chain, or on that of members, asks as often as the SDK does: windows take seconds there.
  const pollingMs =
    (faucet === "local" || deployment.members !== undefined) && signer !== undefined ? undefined : POLLING_MS;
  return sdk.Conun.connect({ rpc, storage, deployment, subgraph, signer, tx, pollingMs });
}

/** One connection to the network that is looked at: opened when somebody first asks, closed when it is another one. */
export function perNetwork<T extends { close(): Promise<void> }>(open: (of: Network) => Promise<T>): () => Promise<T> {
  let kept: { readonly of: Network; readonly opened: Promise<T> } | undefined;
  return () => {
    const of = network();
    if (kept?.of !== of) {
      void kept?.opened.then((old) => old.close()).catch(() => undefined);
      const opened = open(of);
      kept = { of, opened };
      // Whoever asks next tries again.
      opened.catch(() => {
        if (kept?.opened === opened) kept = undefined;
      });
    }
    return kept.opened;
  };
}

/** The SDK on the network that is looked at, to read with. Its code is loaded when somebody first asks. */
export const reader: () => Promise<Conun> = perNetwork(connect);

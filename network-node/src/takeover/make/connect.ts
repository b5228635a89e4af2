import { withHint } from "@conun/cli-kit/internal";
import { type Address, type Client, ConunError, createTokenClient, silenceOf } from "@conun/sdk";

/** The old chain. */
export interface OldChain {
  readonly rpc: readonly string[];
  readonly signal: AbortSignal;
}

/** Connects for as long as `use` takes, or until the signal aborts. */
export async function withChain<T>({ rpc, signal }: OldChain, token: Address, use: (client: Client) => Promise<T>) {
  // Hundreds of proofs take a node longer than other questions do.
  const client = await createTokenClient({ rpc, token, pool: { timeoutMs: 60_000 }, signal });
  const close = (): void => void client.close();
  signal.addEventListener("abort", close);
  try {
    return await use(client);
  } catch (error) {
    signal.throwIfAborted();
    if (!(error instanceof ConunError) || silenceOf(error) !== "pruned") throw error;
    throw withHint(error, "Blocks that are older than some minutes need an archive node which gives proofs of them.");
  } finally {
    signal.removeEventListener("abort", close);
    close();
  }
}

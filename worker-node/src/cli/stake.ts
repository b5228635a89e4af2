import { approveAndStake, type Client } from "@conun/sdk";

/** Stakes CON of the client's account. */
export async function deposit(client: Client, wei: bigint, signal: AbortSignal): Promise<void> {
  await approveAndStake(client, { amount: wei, signal });
}

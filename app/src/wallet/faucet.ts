import type { Address } from "@conun/sdk";
import { connect } from "../data/conun.ts";
import type { Network } from "../data/network.ts";

/** Wei that a test account gets. */
const CON = 1_000n * 10n ** 18n;
const COINS = 10n ** 18n;

/** Whether the network gives away CON and coins by a click; elsewhere a page of its own may do so. */
export const givesByClick = ({ faucet }: Network): boolean => faucet === "local";

/** Has this machine's own chain give CON and coins to an account: there the first account holds plenty, open to anyone. */
export async function fund(network: Network, to: Address): Promise<void> {
  const [{ JsonRpcProvider }, { transfer }] = await Promise.all([import("../data/ethers.ts"), import("@conun/sdk")]);
  const provider = new JsonRpcProvider(network.rpc[0], network.chainId, { staticNetwork: true });
  const rich = await provider.getSigner(0);
  const conun = await connect(network, rich);
  try {
    await (await rich.sendTransaction({ to, value: COINS })).wait();
    await transfer(conun.client, { to, amount: CON });
  } finally {
    await conun.close();
    provider.destroy();
  }
}

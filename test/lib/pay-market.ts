import { deployLocalPay } from "@conun/contracts/deploy";
import { type Address, type Client, createClient } from "@conun/sdk";
import { developmentSigner } from "@conun/sdk/node";
import { PayContract } from "@conun/sdk/pay";
import type { WorkerModules } from "@conun/worker-node/internal";
import { type HDNodeWallet, Wallet } from "ethers";
import { type Crew, hireCrew } from "../../cli/src/local/crew.ts";
import { Market } from "./market.ts";

/** A market with the contracts for payments, and a stablecoin. */
export interface PayMarket {
  readonly market: Market;
  readonly dollar: Address;
  /** Reads the chain. */
  readonly client: Client;
  /** A new account without coins. */
  account(means: { readonly con?: bigint; readonly dollars?: bigint }): Promise<HDNodeWallet>;
  /** Starts a worker in this process; it ends with the market, if not before. */
  hire(modules?: WorkerModules): Promise<Crew>;
  close(): Promise<void>;
}

/** @param parameters As for {@link Market.open}. */
export async function openPayMarket(...parameters: Parameters<typeof Market.open>): Promise<PayMarket> {
  const market = await Market.open(...parameters);
  const close = (): Promise<void> => market.stop().finally(() => market.remove());
  try {
    const { dollar } = await deployLocalPay(market.node.url);
    const { deployment } = market;
    const client = await createClient({
      rpc: market.node.url,
      deployment,
      signer: developmentSigner(1),
      pollingMs: 30,
    });
    market.defer(() => client.close());
    const mint = new PayContract(client, dollar, ["function mint(address, uint256)"]);
    const account: PayMarket["account"] = async ({ con, dollars }) => {
      const wallet = Wallet.createRandom();
      if (con !== undefined) await market.give(wallet.address, con);
      if (dollars !== undefined) await mint.write("mint", [wallet.address, dollars]);
      return wallet;
    };
    const hire: PayMarket["hire"] = async (modules = {}) => {
      const options = { logLevel: "silent", signal: new AbortController().signal } as const;
      const crew = await hireCrew(market.workplace, [{ owner: await market.account(), modules }], options);
      let stopped: Promise<void> | undefined;
      const stop = () => (stopped ??= crew.stop());
      market.defer(stop);
      return { ...crew, stop };
    };
    return { market, dollar, client, account, hire, close };
  } catch (error) {
    await close();
    throw error;
  }
}

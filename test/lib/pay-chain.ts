import type { Deployment } from "@conun/contracts";
import { deployLocalPay } from "@conun/contracts/deploy";
import { payCode } from "@conun/contracts/internal/deploy";
import { type Address, type Client, createClient, transfer } from "@conun/sdk";
import { developmentSigner } from "@conun/sdk/node";
import { PayContract } from "@conun/sdk/pay";
import { type HDNodeWallet, Wallet } from "ethers";
import { type NodeOptions, startChosenNode } from "./chosen-node.ts";
import { loadDeployed } from "./deployed.ts";
import type { ChainNode } from "./node.ts";

/** What an account begins with, in the smallest units. */
export interface Means {
  readonly con?: bigint;
  readonly dollars?: bigint;
  /** For gas. */
  readonly coins?: bigint;
}

/** A chain with CON, a stablecoin, and the contracts for payments. */
export interface PayChain {
  readonly node: ChainNode;
  readonly deployment: Deployment;
  readonly dollar: Address;
  /** A new account, and a client that signs with it and ends with the chain. */
  account(means?: Means): Promise<{ wallet: HDNodeWallet; address: Address; client: Client }>;
  close(): Promise<void>;
}

export async function openPayChain(options: NodeOptions = {}): Promise<PayChain> {
  await using all = new AsyncDisposableStack();
  const node = await startChosenNode(options, payCode());
  all.defer(() => node.stop());
  const deployment = await loadDeployed(node.url);
  const { dollar } = await deployLocalPay(node.url);
  const clients: Client[] = [];
  all.defer(async () => void (await Promise.all(clients.map((client) => client.close()))));
  const clientOf = async (signer: HDNodeWallet | Wallet): Promise<Client> => {
    const client = await createClient({ rpc: node.url, deployment, signer, pollingMs: 30 });
    clients.push(client);
    return client;
  };
  const holder = await clientOf(developmentSigner(0));
  const mint = new PayContract(holder, dollar, ["function mint(address, uint256)"]);
  const account: PayChain["account"] = async ({ con, dollars, coins } = {}) => {
    const wallet = Wallet.createRandom();
    const to = wallet.address as Address;
    await Promise.all([
      con === undefined ? undefined : transfer(holder, { to, amount: con }),
      dollars === undefined ? undefined : mint.write("mint", [to, dollars]),
      coins === undefined ? undefined : holder.tx?.send({ to, data: "0x", value: coins, kind: "gas" }),
    ]);
    return { wallet, address: to, client: await clientOf(wallet) };
  };
  const kept = all.move();
  return { node, deployment, dollar, account, close: () => kept.disposeAsync() };
}

import { cpSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Deployment } from "@conun/contracts";
import type { Address, Client } from "@conun/sdk";
import { startAnvil } from "../../lib/anvil.ts";
import { pack, packChain } from "./archive.ts";
import type { Release } from "./release.ts";

/** Indexes of the development accounts. The first holds all CON. */
export const ACCOUNTS = { hub: 0, customer: 1, merchant: 2 } as const;

export interface PaymentFacts {
  readonly deployment: Deployment;
  /** When the recording ended, in unix seconds. */
  readonly time: number;
  /** Code of an order that nobody has paid. */
  readonly unpaid: string;
}

/** Records a payment hub, a POS terminal and a payment channel with a payment at each stage, and nothing settled. */
export async function recordPayments(release: Release, folder: string, out: string): Promise<void> {
  const { con, createClient, transfer } = await release.module<typeof import("@conun/sdk")>("sdk/src/index.ts");
  const { developmentSigner, openPayStore } =
    await release.module<typeof import("@conun/sdk/node")>("sdk/src/node/index.ts");
  const { Purse, Till } = await release.module<typeof import("@conun/sdk/pay")>("sdk/src/pay/index.ts");
  const { startHub } = await release.module<typeof import("@conun/pay-node")>("pay-node/src/index.ts");
  const { deployLocal, deployLocalPay } = await release.module<typeof import("@conun/contracts/deploy")>(
    "contracts/src/deploy/index.ts",
  );
  await using all = new AsyncDisposableStack();
  const chain = all.adopt(await startAnvil("--hardfork", "cancun"), (one) => one.stop());
  const deployment = await deployLocal(chain.url);
  await deployLocalPay(chain.url);
  const connect = async (account: number): Promise<Client> =>
    all.adopt(await createClient({ rpc: chain.url, deployment, signer: developmentSigner(account) }), (one) =>
      one.close(),
    );
  const owner = await connect(ACCOUNTS.hub);
  const customer = await connect(ACCOUNTS.customer);
  const merchant = await connect(ACCOUNTS.merchant);
  await transfer(owner, { to: customer.address as Address, amount: con("100") });

  const live = join(folder, "payments");
  const { url: hub } = all.use(await startHub({ client: owner, folder: join(live, "hub"), feeBps: 100, open: true }));
  const tillStore = all.use(await openPayStore(join(live, "till.sqlite")));
  const purseStore = all.use(await openPayStore(join(live, "purse.sqlite")));
  const till = await Till.open({ store: tillStore, client: merchant, merchant, hub, name: "Café" });
  const purse = await Purse.open({ store: purseStore, client: customer, hub });
  await purse.deposit(customer, con("100"));

  const sold = await till.order({ amount: con("10"), text: "sold" });
  const sale = await till.take(String((await purse.pay(sold)).guarantee));
  await till.refund(sale.id, { amount: con("1") });
  await purse.pay(await till.order({ amount: con("20"), text: "known to the hub" }));
  await purse.sign(await till.order({ amount: con("4"), text: "signed offline" }));
  const unpaid = await till.order({ amount: con("6"), text: "unpaid" });

  // Copied while the databases are open, as a crash would leave them.
  const copy = join(folder, "payments-copy");
  cpSync(live, copy, { recursive: true });
  const { timestamp } = (await chain.request("eth_getBlockByNumber", "latest", false)) as { timestamp: string };
  const facts: PaymentFacts = {
    deployment,
    time: Math.max(Number(timestamp), Math.ceil(Date.now() / 1000)),
    unpaid: unpaid.code,
  };
  packChain(String(await chain.save()), join(out, "payments-chain.br"));
  pack(copy, join(out, "payments.br"));
  writeFileSync(join(out, "payments.json"), `${JSON.stringify(facts, undefined, 2)}\n`);
}

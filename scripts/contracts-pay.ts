// Adds the payment contracts to a deployment of the market, and reports which x402 contracts the chain lacks: `pnpm
// contracts:pay --network NAME [--deployment FILE] [--id ID] [--out FILE]`.
import { parseArgs } from "node:util";
import { parseDeployment } from "@conun/contracts/internal";
import { payModule } from "@conun/contracts/internal/deploy";
import { lackOfX402 } from "./contracts/check-pay.ts";
import { readDeployment } from "./contracts/files.ts";
import { askChain, chainOf, deployedUnder, ignite, publish } from "./contracts/ignite.ts";
import { main } from "./lib/main.ts";

const say = (line: string): boolean => process.stdout.write(`${line}\n`);

await main(async () => {
  const text = { type: "string" } as const;
  const { values } = parseArgs({ options: { network: text, deployment: text, id: text, out: text } });
  if (values.network === undefined) throw new Error("name the network of hardhat.config.ts: --network NAME");
  const chainId = await chainOf(values.network);
  const deployment = readDeployment(values.deployment, chainId);
  if (deployment.chainId !== chainId) {
    throw new Error(`the deployment is that of chain ${deployment.chainId}, and the network is chain ${chainId}`);
  }
  const lacking = await askChain(values.network, (provider) =>
    lackOfX402({
      getCode: async (address) => `${await provider.request({ method: "eth_getCode", params: [address, "latest"] })}`,
    }),
  );
  for (const line of lacking.length === 0 ? ["this chain has x402's contracts"] : lacking) say(line);
  // Other addresses would hide from hubs and merchants what they have in these.
  if (deployment.payLines !== undefined && deployment.payLists !== undefined) {
    say(`nothing to deploy: payLines is ${deployment.payLines}, payLists ${deployment.payLists}`);
    return 0;
  }
  const id = values.id ?? `pay-${chainId}`;
  if ((await ignite(values.network, "ConunPay", { id })) !== 0) return 1;

  const addresses = deployedUnder(id);
  const made = Object.entries(payModule.results).map(([key, contract]) => [key, addresses[contract.id]]);
  say(`written to ${publish(parseDeployment({ ...Object.fromEntries(made), ...deployment }), values.out)}`);
  return 0;
}, 2);

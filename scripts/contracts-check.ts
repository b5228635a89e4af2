// Reads a deployment from its chain and compares it with its parameters and with this code: `pnpm contracts:check
// (--network NAME | --rpc URL) [--deployment FILE] [--parameters FILE]`. The exit code is 0 if everything matches, 1 if
// there are differences (printed one per line), and 2 if the check could not run.
import { parseArgs } from "node:util";
import { withRoles } from "@conun/contracts/internal/deploy";
import { BrowserProvider, type JsonRpcApiProvider, JsonRpcProvider } from "ethers";
import { checkDeployment } from "./contracts/check.ts";
import { describeDifference } from "./contracts/differences.ts";
import { parametersFile, readDeployment, readParameters } from "./contracts/files.ts";
import { main } from "./lib/main.ts";

const say = (line: string): boolean => process.stdout.write(`${line}\n`);

async function connect(network: string | undefined, rpc: string | undefined): Promise<JsonRpcApiProvider> {
  if (rpc !== undefined) return new JsonRpcProvider(rpc, undefined, { staticNetwork: true });
  if (network === undefined) throw new Error("name the chain: --network NAME (of hardhat.config.ts) or --rpc URL");
  // Hardhat takes seconds to load.
  const { default: hre } = await import("hardhat");
  const { provider } = await hre.network.create(network);
  return new BrowserProvider(provider);
}

await main(async () => {
  const { values } = parseArgs({
    options: {
      network: { type: "string" },
      rpc: { type: "string" },
      deployment: { type: "string" },
      parameters: { type: "string" },
    },
  });
  const provider = await connect(values.network, values.rpc);
  const chainId = Number((await provider.getNetwork()).chainId);
  const deployment = readDeployment(values.deployment, chainId);
  const parameters = readParameters(values.parameters ?? parametersFile(chainId));
  const result = await checkDeployment(provider, deployment, withRoles(parameters, deployment.deployer));
  for (const note of result.notes) say(note);
  for (const difference of result.differences) say(describeDifference(difference));
  say(`chain ${chainId}: ${result.checked} checks, ${result.differences.length} differences`);
  provider.destroy();
  return result.differences.length === 0 ? 0 : 1;
}, 2);

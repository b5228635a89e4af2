// Deploys CONUN with Hardhat Ignition and writes down where it is:
// `pnpm contracts:deploy --network NAME [--parameters FILE] [--id ID] [--out FILE]`.
// Without --out the deployment goes into contracts/deployments.json, which @conun/contracts publishes.
import { parseArgs } from "node:util";
import { parametersFile, readParameters } from "./contracts/files.ts";
import { chainOf, ignite, publish } from "./contracts/ignite.ts";
import { deploymentFromJournal } from "./contracts/journal.ts";
import { main } from "./lib/main.ts";
import { at } from "./lib/workspace.ts";

await main(async () => {
  const { values } = parseArgs({
    options: {
      network: { type: "string" },
      parameters: { type: "string" },
      id: { type: "string" },
      out: { type: "string" },
    },
  });
  if (values.network === undefined) throw new Error("name the network of hardhat.config.ts: --network NAME");
  const chainId = await chainOf(values.network);
  const id = values.id ?? `chain-${chainId}`;
  const parameters = values.parameters ?? parametersFile(chainId);
  const { feeReceiver, seedTick } = readParameters(parameters);
  const module = `Conun${seedTick === undefined ? "" : "Timed"}${feeReceiver === undefined ? "" : "OwnReceiver"}`;
  const code = await ignite(values.network, module, { parameters, id });
  if (code !== 0) return 1;
  const deployment = deploymentFromJournal(at("ignition", "deployments", id));
  process.stdout.write(`written to ${publish(deployment, values.out)}; check it with pnpm contracts:check\n`);
  if (deployment.disputeGame !== undefined) {
    const how = `pnpm contracts:resolver add ${deployment.disputeGame} --network ${values.network}`;
    process.stdout.write(`jobs can name the game once the timelock has added it: ${how}\n`);
  }
  return 0;
}, 2);

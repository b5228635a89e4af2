// Deploys CONUN with Hardhat Ignition and records the addresses: `pnpm contracts:deploy --network NAME [--parameters
// FILE] [--id ID] [--out FILE]`. Without --out the deployment goes into contracts/deployments.json, which
// @conun/contracts publishes.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { measureGas } from "@conun/contracts/deploy";
import { whyUnfit } from "@conun/contracts/internal/deploy";
import { copyParameters, parametersFile, readParameters } from "./contracts/files.ts";
import { askChain, chainOf, ignite, publish } from "./contracts/ignite.ts";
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
  const unfit = await askChain(values.network, whyUnfit);
  if (unfit !== undefined) throw new Error(unfit);
  const chainId = await chainOf(values.network);
  const id = values.id ?? `chain-${chainId}`;
  const file = values.parameters ?? parametersFile(chainId);
  const { feeReceiver, seedTick, gasParameters = await askChain(values.network, measureGas) } = readParameters(file);
  process.stdout.write(`gas of disputes: ${JSON.stringify(gasParameters)}\n`);
  const folder = mkdtempSync(join(tmpdir(), "conun-parameters-"));
  const parameters = join(folder, "parameters.json5");
  copyParameters(file, parameters, { gasParameters });
  const module = `Conun${seedTick === undefined ? "" : "Timed"}${feeReceiver === undefined ? "" : "OwnReceiver"}`;
  const code = await ignite(values.network, module, { parameters, id }).finally(() =>
    rmSync(folder, { recursive: true }),
  );
  if (code !== 0) return 1;
  const deployment = deploymentFromJournal(at("ignition", "deployments", id));
  process.stdout.write(`written to ${publish(deployment, values.out)}; check it with pnpm contracts:check\n`);
  if (deployment.disputeGame !== undefined) {
    const how = `pnpm contracts:resolver add ${deployment.disputeGame} --network ${values.network}`;
    process.stdout.write(`jobs can name the game once the timelock has added it: ${how}\n`);
  }
  return 0;
}, 2);

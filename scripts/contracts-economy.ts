// Adds the token sale, locked allocations and voting to a deployment of the market: `pnpm contracts:economy --network
// NAME --parameters FILE [--deployment FILE] [--id ID] [--out FILE]`. The parameters file must contain everything that
// the sale needs; there are no defaults. docs/operate/deployment.md lists what to supply.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { parseArgs } from "node:util";
import { ECONOMY_KEYS, parseDeployment, VAULT_NAMES } from "@conun/contracts/internal";
import { ALLOCATIONS, economyModule, FOUNDATION_CON, SALE_CON } from "@conun/contracts/internal/deploy";
import json5 from "json5";
import { readDeployment } from "./contracts/files.ts";
import { chainOf, deployedUnder, ignite, publish } from "./contracts/ignite.ts";
import { main } from "./lib/main.ts";
import { at } from "./lib/workspace.ts";

const say = (line: string): boolean => process.stdout.write(`${line}\n`);

await main(async () => {
  const { values } = parseArgs({
    options: {
      network: { type: "string" },
      parameters: { type: "string" },
      deployment: { type: "string" },
      id: { type: "string" },
      out: { type: "string" },
    },
  });
  if (values.network === undefined) throw new Error("name the network of hardhat.config.ts: --network NAME");
  if (values.parameters === undefined) {
    throw new Error("nothing is sold without a file that says how: --parameters FILE; see docs/operate/deployment.md");
  }
  const chainId = await chainOf(values.network);
  const deployment = readDeployment(values.deployment, chainId);
  const { token, timelock, registry, treasury, research } = deployment;
  if (treasury === undefined || research === undefined) {
    throw new Error("the deployment has no treasury and no research fund, which a sale pays into");
  }
  const id = values.id ?? `economy-${chainId}`;
  const given = json5.parse<Record<string, unknown>>(readFileSync(values.parameters, "utf8"));
  const parameters = at("cache", `${id}.json5`);
  mkdirSync(dirname(parameters), { recursive: true });
  const joined = { $global: { token, timelock, registry, treasury, research } };
  writeFileSync(parameters, JSON.stringify({ ...given, ...joined }));
  const code = await ignite(values.network, "ConunEconomy", { parameters, id });
  if (code !== 0) return 1;

  const addresses = deployedUnder(id);
  const of = (name: keyof typeof economyModule.results): string | undefined =>
    addresses[economyModule.results[name].id];
  const next = parseDeployment({
    ...deployment,
    ...Object.fromEntries(ECONOMY_KEYS.map((key) => [key, of(key)])),
    vaults: Object.fromEntries(VAULT_NAMES.map((name) => [name, of(name)])),
  });
  say(`written to ${publish(next, values.out)}`);
  say("whoever holds the supply sends, in CON:");
  say(`  ${SALE_CON} to the sale ${next.sale}`);
  for (const name of VAULT_NAMES) say(`  ${ALLOCATIONS[name].con} to "${name}" ${next.vaults?.[name]}`);
  say(`  ${FOUNDATION_CON} to the treasury ${treasury}`);
  return 0;
}, 2);

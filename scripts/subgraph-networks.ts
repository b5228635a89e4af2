// Writes subgraph/networks.json from the published deployments and from deployment files:
// `pnpm subgraph:networks [FILE ...]`.
import { writeFileSync } from "node:fs";
import { deployments } from "@conun/contracts/internal";
import { networksOf } from "../subgraph/node/networks.ts";
import { readDeployment } from "./contracts/files.ts";
import { main } from "./lib/main.ts";
import { at } from "./lib/workspace.ts";

await main(async () => {
  const named = process.argv.slice(2).map((file) => readDeployment(file, 0));
  const networks = networksOf([...deployments.values(), ...named]);
  writeFileSync(at("subgraph", "networks.json"), `${JSON.stringify(networks, undefined, 2)}\n`);
  const names = Object.keys(networks).join(", ");
  process.stdout.write(`subgraph/networks.json: ${names === "" ? "no network yet" : names}\n`);
});

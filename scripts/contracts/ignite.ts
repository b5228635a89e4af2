import { spawn } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { relative } from "node:path";
import type { Deployment } from "@conun/contracts";
import type { EIP1193Provider } from "@nomicfoundation/ignition-core";
import hre from "hardhat";
import { at, bin, ROOT } from "../lib/workspace.ts";
import { prepareArtifacts } from "../prepare.ts";

const PUBLISHED = at("contracts", "deployments.json");

/** Asks the chain of a network of hardhat.config.ts something, and disconnects. */
export async function askChain<T>(network: string, ask: (provider: EIP1193Provider) => Promise<T>): Promise<T> {
  const connection = await hre.network.create(network);
  return ask(connection.provider).finally(() => connection.close());
}

/** Chain id of a network of hardhat.config.ts. */
export const chainOf = async (network: string): Promise<number> =>
  Number(await askChain(network, (provider) => provider.request({ method: "eth_chainId" })));

/** Runs Ignition's own command: it asks before it sends, and takes up a deployment that broke off. */
export async function ignite(
  network: string,
  module: string,
  { parameters, id }: { readonly parameters?: string; readonly id: string },
): Promise<number> {
  await prepareArtifacts(); // Ignition would compile without a word
  // The profile that everything else is built and tested with.
  const where = ["--network", network, "--build-profile", "default"];
  const given = parameters === undefined ? [] : ["--parameters", relative(ROOT, parameters)];
  const what = [`ignition/modules/${module}.ts`, ...given, "--deployment-id", id];
  const child = spawn(bin("hardhat"), [...where, "ignition", "deploy", ...what], { cwd: ROOT, stdio: "inherit" });
  return new Promise((resolve, reject) => {
    child.on("error", reject);
    child.on("close", (code) => resolve(code ?? 1));
  });
}

/** What Ignition has deployed under an id: addresses by the ids that its module gives the contracts. */
export const deployedUnder = (id: string): Readonly<Record<string, string>> =>
  JSON.parse(readFileSync(at("ignition", "deployments", id, "deployed_addresses.json"), "utf8"));

/** Writes a deployment down: to a file, or among those that @conun/contracts publishes. Returns where. */
export function publish(deployment: Deployment, out?: string): string {
  if (out !== undefined) {
    writeFileSync(out, `${JSON.stringify(deployment, undefined, 2)}\n`);
    return out;
  }
  const all = JSON.parse(readFileSync(PUBLISHED, "utf8")) as Record<string, Deployment>;
  const next = { ...all, [deployment.chainId]: deployment };
  writeFileSync(PUBLISHED, `${JSON.stringify(next, undefined, 2)}\n`);
  return relative(ROOT, PUBLISHED);
}

// Puts the contracts on a test's chain without running Ignition each time.
import { createHash } from "node:crypto";
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { inspect } from "node:util";
import type { Deployment } from "@conun/contracts";
import { deployWith } from "@conun/contracts/deploy";
import { type ConunParameters, httpProvider, parametersOf, withInstantBlocks } from "@conun/contracts/internal/deploy";

type Provider = ReturnType<typeof httpProvider>;

interface Recording {
  readonly deployment: Deployment;
  readonly transactions: readonly object[];
}

/** All that decides a deployment's transactions; undefined unless the node is anvil. */
async function keyOf(provider: Provider, parameters: ConunParameters): Promise<string | undefined> {
  const ask = (method: string, ...params: unknown[]) => provider.request({ method, params });
  const info = (await ask("anvil_nodeInfo").catch(() => undefined)) as { hardFork: string } | undefined;
  if (info === undefined) return undefined;
  const [deployer] = (await ask("eth_accounts")) as string[];
  const chain = [
    info.hardFork,
    await ask("eth_chainId"),
    deployer,
    await ask("eth_getTransactionCount", deployer, "latest"),
  ];
  return createHash("sha256")
    .update(inspect([chain, parameters], { depth: null, sorted: true }))
    .digest("hex");
}

async function record(provider: Provider, parameters: ConunParameters): Promise<Recording> {
  const transactions: object[] = [];
  const request: Provider["request"] = (call) => {
    if (call.method === "eth_sendTransaction") {
      // Fees are left to the chain that replays it.
      const [{ from, to, data, value, gas }] = call.params as [Record<string, unknown>];
      transactions.push({ from, to, data, value, gas });
    }
    return provider.request(call);
  };
  return { deployment: await deployWith({ request }, { parameters }), transactions };
}

async function replay(provider: Provider, { deployment, transactions }: Recording): Promise<Deployment> {
  const block = Number(await provider.request({ method: "eth_blockNumber" })) + 1;
  for (const transaction of transactions) {
    const hash = await provider.request({ method: "eth_sendTransaction", params: [transaction] });
    let receipt: unknown = null;
    while (receipt === null) receipt = await provider.request({ method: "eth_getTransactionReceipt", params: [hash] });
    if (Number((receipt as { status: string }).status) !== 1)
      throw new Error(`The recorded deployment reverted in ${hash}.`);
  }
  return { ...deployment, block };
}

/**
 * Like `deployLocal`. The first deployment of a parameter set in a test run is recorded, and later ones replay its
 * transactions. A state dump would lack the state of earlier blocks, and would set the chain's clock back.
 */
export async function loadDeployed(
  url: string,
  parameters: ConunParameters = parametersOf.local,
  folder = process.env.CONUN_TEST_SHARED,
): Promise<Deployment> {
  const provider = httpProvider(url);
  const key = await keyOf(provider, parameters);
  if (folder === undefined || key === undefined) return deployWith(provider, { parameters });
  const file = join(folder, `deployment-${key}.json`);
  if (existsSync(file))
    return withInstantBlocks(provider, () => replay(provider, JSON.parse(readFileSync(file, "utf8"))));
  const recording = await record(provider, parameters);
  writeFileSync(`${file}.${process.pid}`, JSON.stringify(recording));
  renameSync(`${file}.${process.pid}`, file);
  return recording.deployment;
}

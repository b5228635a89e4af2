import {
  type DeploymentParameters,
  DeploymentResultType,
  deploy,
  type EIP1193Provider,
  type IgnitionModule,
} from "@nomicfoundation/ignition-core";
import type { Address } from "../deployment.ts";
import { packageArtifacts } from "./resolver.ts";

/** Blocks of a development chain come at once: asking often costs nothing. */
const POLLING_MS = 10;
/** Asked so often, a transaction that has no receipt will not get one. */
const MAX_POLLS = 3_000;
/** Above what a decision of the timelock, or a transfer, uses. */
const GAS = "0x7a120";

/** A deployment that did not get through. */
export class DeploymentFailedError extends Error {
  override readonly name = "DeploymentFailedError";
  readonly code = "DEPLOYMENT_FAILED";
  readonly hint = "Check that the node is a development chain with unlocked, funded accounts, freshly started.";
}

/** A development chain whose accounts are unlocked (anvil, Hardhat), and the account that deploys. */
export interface DevelopmentNode {
  readonly provider: EIP1193Provider;
  readonly deployer: string;
}

/**
 * Has anvil make a block for each transaction while `work` sends many that wait for one another, and blocks at the times
 * at which it made them before once that is over. Other nodes, and an anvil that does so anyway, stay as they are.
 */
export async function withInstantBlocks<T>(provider: EIP1193Provider, work: () => Promise<T>): Promise<T> {
  const asked = provider.request({ method: "anvil_getIntervalMining" });
  const seconds = await asked.catch(() => null); // no anvil
  if (seconds === null) return work();
  await provider.request({ method: "evm_setAutomine", params: [true] });
  try {
    return await work();
  } finally {
    await provider.request({ method: "evm_setIntervalMining", params: [seconds] });
  }
}

/** The node with the account that is to deploy: the first one if none is named. */
export async function nodeOf(provider: EIP1193Provider, wanted?: string): Promise<DevelopmentNode> {
  const accounts = await accountsOf(provider);
  const named = wanted ?? accounts[0];
  const deployer = accounts.find((account) => account.toLowerCase() === named?.toLowerCase());
  if (deployer === undefined) throw new DeploymentFailedError(`The node holds no key for ${named ?? "any account"}.`);
  return { provider, deployer };
}

export const accountsOf = (provider: EIP1193Provider): Promise<string[]> =>
  provider.request({ method: "eth_accounts" }) as Promise<string[]>;

/**
 * Deploys a module; nothing is kept on disk.
 * @returns Addresses by the names that the module gives them.
 * @throws DeploymentFailedError with Ignition's reasons.
 */
export async function deployModule(
  { provider, deployer }: DevelopmentNode,
  module: IgnitionModule,
  parameters: DeploymentParameters,
): Promise<Readonly<Record<string, Address>>> {
  const result = await deploy({
    artifactResolver: packageArtifacts,
    provider,
    ignitionModule: module,
    deploymentParameters: parameters,
    accounts: [deployer],
    config: { blockPollingInterval: POLLING_MS, requiredConfirmations: 1 },
  });
  if (result.type !== DeploymentResultType.SUCCESSFUL_DEPLOYMENT) {
    const why = "errors" in result ? result.errors : [...result.failed, ...result.timedOut];
    throw new DeploymentFailedError(`The contracts could not be deployed: ${JSON.stringify(why)}`);
  }
  const found = new Map(Object.values(result.contracts).map(({ id, address }) => [id, address as Address]));
  return Object.fromEntries(Object.entries(module.results).map(([name, { id }]) => [name, found.get(id) as Address]));
}

/** Sends a transaction of an unlocked account and waits until it is mined. */
export async function send(
  { provider, deployer }: DevelopmentNode,
  call: { readonly from?: string; readonly to: Address; readonly data: string },
): Promise<void> {
  const request = { from: deployer, ...call, gas: GAS };
  const hash = await provider.request({ method: "eth_sendTransaction", params: [request] });
  for (let look = 0; look < MAX_POLLS; look++) {
    const receipt = await provider.request({ method: "eth_getTransactionReceipt", params: [hash] });
    if (receipt !== null) {
      if (Number((receipt as { status: string }).status) === 1) return;
      throw new DeploymentFailedError(`The transaction ${hash} to ${call.to} failed.`);
    }
    await new Promise((resolve) => setTimeout(resolve, POLLING_MS));
  }
  throw new DeploymentFailedError(`The node does not mine ${hash}.`);
}

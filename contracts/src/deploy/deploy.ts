import type { EIP1193Provider } from "@nomicfoundation/ignition-core";
import { getAddress } from "ethers";
import { type Address, CONTRACT_KEYS, type ConunAddresses, type Deployment } from "../deployment.ts";
import { parametersOf } from "../generated/parameters.ts";
import { whyUnfit } from "./chains.ts";
import { decide, resolverDecision } from "./decision.ts";
import { measureGas } from "./gas.ts";
import { moduleFor } from "./module.ts";
import { accountsOf, DeploymentFailedError, deployModule, nodeOf, withInstantBlocks } from "./node.ts";
import { type ConunParameters, ignitionParameters } from "./parameters.ts";
import { httpProvider } from "./provider.ts";

/** How to deploy on a development chain. */
export interface DeployOptions {
  /** Parameters; those of the local chain where left out. */
  readonly parameters?: ConunParameters;
  /** Account that pays and that roles fall to; the node's first account where left out. */
  readonly deployer?: string;
  /** Ends the deployment early. */
  readonly signal?: AbortSignal;
}

/**
 * Deploys CONUN through a provider whose accounts are unlocked (anvil, Hardhat). Nothing is kept on disk. Where the
 * timelock has no delay and the provider holds the proposer's key, jobs can name the game as their resolver at once.
 * @returns Addresses and the first block that can hold an event.
 * @throws DeploymentFailedError with Ignition's reasons, or for a chain on which CONUN does not work.
 */
export async function deployWith(provider: EIP1193Provider, options: DeployOptions = {}): Promise<Deployment> {
  options.signal?.throwIfAborted();
  return withInstantBlocks(provider, () => deployAll(provider, options));
}

async function deployAll(provider: EIP1193Provider, options: DeployOptions): Promise<Deployment> {
  const node = await nodeOf(provider, options.deployer);
  const unfit = await whyUnfit(provider);
  if (unfit !== undefined) throw new DeploymentFailedError(unfit);
  const given: ConunParameters = options.parameters ?? parametersOf.local;
  const parameters = { ...given, gasParameters: given.gasParameters ?? (await measureGas(provider)) };
  const block = Number(await provider.request({ method: "eth_blockNumber" })) + 1;
  const found = await deployModule(node, moduleFor(parameters), ignitionParameters(parameters));
  const addresses = Object.fromEntries(
    CONTRACT_KEYS.flatMap((key) => (found[key] === undefined ? [] : [[key, found[key]]])),
  ) as unknown as ConunAddresses & { readonly disputeGame: Address };
  const chainId = Number(await provider.request({ method: "eth_chainId" }));
  const deployment = { chainId, block, deployer: getAddress(node.deployer) as Address, ...addresses };
  const proposer = parameters.proposer ?? node.deployer;
  const isOurs = (await accountsOf(provider)).some((one) => one.toLowerCase() === proposer.toLowerCase());
  if (parameters.timelockDelay === 0 && isOurs) {
    const decision = resolverDecision("add", deployment.market, deployment.disputeGame);
    await decide(node, deployment.timelock, decision, proposer);
  }
  return deployment;
}

/**
 * Deploys CONUN on a development chain, in well under three seconds on anvil.
 * @param rpcUrl Address of the node's JSON-RPC.
 * @throws DeploymentFailedError, or RpcRequestError when the node refuses a request.
 */
export const deployLocal = (rpcUrl: string, options: DeployOptions = {}): Promise<Deployment> =>
  deployWith(httpProvider(rpcUrl, options.signal), options);

// This file imports nothing that signs or sends transactions, so that a page that only reads does not download it.
import { deploymentOf } from "@conun/contracts";
import type { FunctionFragment, Provider } from "ethers";
import { abortable } from "../abort.ts";
import { withoutCredentials } from "../credentials.ts";
import { failure } from "../errors/failure.ts";
import { chainError } from "../errors/revert.ts";
import { useInvitation } from "../http/invitations.ts";
import { abis, type ContractName, compiled } from "../protocol/abi/contracts.ts";
import { hasMembers } from "../protocol/own-chain.ts";
import { address } from "../protocol/primitives.ts";
import { connectRpc } from "../rpc/provider.ts";
import { type Client, type ClientDeployment, type ClientOptions, LOCAL_CHAIN_ID } from "./client.ts";

/** Connects to the chain without a signer. `createClient` builds on this client. */
export async function createReadOnlyClient(options: Omit<ClientOptions, "signer" | "tx" | "onTopUp">): Promise<Client> {
  if (options.subgraph !== undefined && !/^https?:\/\/\S+$/.test(options.subgraph)) {
    throw failure("ARGUMENT_INVALID", `subgraph: "${withoutCredentials(options.subgraph)}" is not an http(s) address.`);
  }
  const isOwn = hasMembers(options.deployment ?? {});
  const { provider, chainId, rpc } = await abortable(connectRpc(options.rpc, options.pool, isOwn), options.signal);
  const disconnect = (): void => {
    rpc?.close();
    if (rpc !== undefined) provider.destroy();
  };
  try {
    const deployment = await abortable(checkedDeployment(provider, chainId, options.deployment), options.signal);
    return {
      chainId,
      deployment,
      subgraph: options.subgraph && useInvitation(options.subgraph),
      money: deployment.exchange === undefined ? options.money : { ...options.money, coinsPerCon: 1 },
      provider,
      rpc,
      signer: undefined,
      address: undefined,
      tx: undefined,
      pollingMs: options.pollingMs ?? (chainId === LOCAL_CHAIN_ID ? 100 : isOwn ? 200 : 1_000),
      maxLogRange: options.maxLogRange ?? 10_000,
      close: async () => disconnect(),
    };
  } catch (error) {
    disconnect();
    throw error;
  }
}

/** Contracts without which there is no market; what needs another one says so when it is called. */
const NEEDED: readonly ContractName[] = ["token", "registry", "market"];

/** The deployment with its addresses checked, and with what its market offers. */
export async function checkedDeployment(
  provider: Provider,
  chainId: number,
  given: ClientDeployment | undefined,
): Promise<ClientDeployment> {
  const deployment: ClientDeployment | undefined = given ?? deploymentOf(chainId);
  if (deployment === undefined) {
    throw failure("DEPLOYMENT_UNKNOWN", `CONUN's contracts on chain ${chainId} are not known.`);
  }
  if (deployment.chainId !== chainId) {
    throw failure(
      "DEPLOYMENT_MISMATCH",
      `The deployment is for chain ${deployment.chainId}, chain ${chainId} answered.`,
    );
  }
  const market = address(deployment.market, "deployment.market");
  const code = await provider.getCode(market).catch((error) => {
    throw chainError(error, "Looking for the market");
  });
  if (code === "0x") {
    throw failure("DEPLOYMENT_MISMATCH", `There is no contract at the market's address ${market} on chain ${chainId}.`);
  }
  // What a contract offers stands in its code.
  const offers = (name: string): boolean =>
    code.includes((compiled("market", name).codec.getFunction(name) as FunctionFragment).selector.slice(2));
  const contracts = (Object.keys(abis) as (keyof typeof abis)[]).flatMap((name) => {
    const at = deployment[name];
    return at === undefined && !NEEDED.includes(name) ? [] : [[name, address(String(at), `deployment.${name}`)]];
  });
  return {
    ...deployment,
    ...Object.fromEntries(contracts),
    isOutdated: !offers("version"),
    asksInTurn: !offers("postPrepaid"),
  };
}

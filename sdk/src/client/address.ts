import { failure } from "../errors/failure.ts";
import type { SdkErrorCode } from "../errors/registry.ts";
import { type ContractAt, type ContractName, kindOf } from "../protocol/abi/contracts.ts";
import type { Address } from "../protocol/primitives.ts";
import type { Client } from "./client.ts";

/** What the deployment lacks, where it names no contract of a kind. */
const MISSING: Partial<Record<ContractName, readonly [SdkErrorCode, what: string]>> = {
  machine: ["MACHINE_UNKNOWN", "one-step verifier"],
  disputeGame: ["RESOLVER_MISSING", "dispute resolver"],
};

/** Where a contract is. Throws `MACHINE_UNKNOWN`, `RESOLVER_MISSING` or `DEPLOYMENT_UNKNOWN` if the deployment has none. */
export function contractAddress({ chainId, deployment }: Client, at: ContractAt<ContractName>): Address {
  const address = typeof at === "string" ? deployment[at] : at.address;
  if (address !== undefined) return address;
  const [code, what] = MISSING[kindOf(at)] ?? ["DEPLOYMENT_UNKNOWN", kindOf(at)];
  throw failure(code, `The deployment on chain ${chainId} names no ${what}.`);
}

import { type Address, type Client, failure, type Hex } from "@conun/sdk";
import type { Network } from "@x402/core/types";
import type { TypedDataField } from "ethers";
import { type Abi, decodeFunctionResult, encodeFunctionData } from "viem";

/** A call of a contract, as x402's libraries describe it. */
export interface ContractCall {
  readonly address: Address;
  readonly abi: readonly unknown[];
  readonly functionName: string;
  readonly args?: readonly unknown[];
  readonly account?: Address;
}

interface TypedData {
  readonly domain: Record<string, unknown>;
  readonly types: object;
  readonly message: Record<string, unknown>;
}

export const networkOf = ({ chainId }: Pick<Client, "chainId">): Network => `eip155:${chainId}`;

export const encodeCall = ({ abi, functionName, args = [] }: ContractCall): Hex =>
  encodeFunctionData({ abi: abi as Abi, functionName, args });

/** A client's account and connection, as x402's libraries take them. @param gasLimit Of what is read or tried out. */
export function x402Signer({ address, signer, provider }: Client, gasLimit?: bigint) {
  if (address === undefined || signer === undefined) {
    throw failure("SIGNER_MISSING", "Payments need an account that signs, and there is none.");
  }
  return {
    address,
    signTypedData: async ({ domain, types, message }: TypedData): Promise<Hex> =>
      (await signer.signTypedData(domain, types as Record<string, TypedDataField[]>, message)) as Hex,
    readContract: async (call: ContractCall): Promise<unknown> => {
      const request = { to: call.address, data: encodeCall(call), from: call.account ?? address };
      const data = (await provider.call({ ...request, gasLimit: gasLimit ?? null })) as Hex;
      return decodeFunctionResult({ abi: call.abi as Abi, functionName: call.functionName, data });
    },
  };
}

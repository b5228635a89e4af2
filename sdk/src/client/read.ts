import type { TransactionRequest } from "ethers";
import { failure } from "../errors/failure.ts";
import { answered, revertData } from "../errors/revert.ts";
import { type ContractAbi, type ContractAt, type ContractName, compiled, kindOf } from "../protocol/abi/contracts.ts";
import { decodeFields, decodeValue } from "../protocol/abi/decode.ts";
import { encodable, misfit } from "../protocol/abi/encode.ts";
import type {
  AbiFields,
  AbiInputs,
  AbiNamed,
  AbiNames,
  AbiOutputs,
  AbiParameter,
  AbiValue,
} from "../protocol/abi/types.ts";
import { onNewest } from "../rpc/newest.ts";
import { contractAddress } from "./address.ts";
import type { Client } from "./client.ts";

/** What every read takes beside its own parameters. */
export interface ReadOptions {
  readonly signal?: AbortSignal | undefined;
  /** Block to read at; the newest if left out. */
  readonly block?: number | undefined;
}

/** What a function returns: the value where it is one, else all of them by name. */
export type ReadResult<C extends ContractName, F extends string> =
  AbiOutputs<AbiNamed<ContractAbi<C>, "function", F>> extends infer O extends readonly unknown[]
    ? O extends readonly [infer Only]
      ? AbiValue<Only>
      : AbiFields<O>
    : never;

/** Names of a contract's functions. */
export type FunctionName<C extends ContractName> = AbiNames<ContractAbi<C>, "function"> & string;

/** What a function takes, by the names in its ABI. Whole numbers may be given either way. */
export type NamedArguments<C extends ContractName, F extends string> = {
  readonly [P in AbiInputs<AbiNamed<ContractAbi<C>, "function", F>>[number] as P["name"]]: AnyWhole<AbiValue<P>>;
};
type AnyWhole<V> = V extends number | bigint ? number | bigint : V;

/**
 * What a function is called with: its arguments by name, which the compiler compares with the ABI, or in their order.
 *
 * @example
 * await readContract(client, "registry", "marketCap", { owner, market });
 * await readContract(client, "registry", "marketCap", [owner, market]);
 */
export type ContractArguments<C extends ContractName, F extends string> = NamedArguments<C, F> | readonly unknown[];

/**
 * Calls a view function of one of CONUN's contracts, that of the deployment or another one of its kind.
 *
 * @throws ConunError `CHAIN_UNAVAILABLE`, or a ContractError if it reverts.
 */
export async function readContract<C extends ContractName, F extends FunctionName<C>>(
  client: Client,
  contract: ContractAt<C>,
  name: F,
  args: ContractArguments<C, F>,
  options: ReadOptions = {},
): Promise<ReadResult<C, F>> {
  const kind = kindOf(contract);
  const { codec, items } = compiled(kind, name);
  const request = {
    to: contractAddress(client, contract),
    data: encodeCall(kind, name, args),
    ...(options.block === undefined ? {} : { blockTag: options.block }),
  };
  const { provider } = client;
  const call = (one: TransactionRequest): Promise<string> => provider.call(one);
  const reading =
    options.block === undefined
      ? onNewest(provider, request, call, (error) => revertData(error) !== undefined)
      : call(request);
  const data = await answered(reading, `Reading ${name}`, options.signal);
  const outputs: readonly AbiParameter[] = items.get(`function ${name}`)?.outputs ?? [];
  try {
    const values = codec.decodeFunctionResult(name, data);
    const only = outputs.length === 1 ? outputs[0] : undefined;
    return (only === undefined ? decodeFields(outputs, values) : decodeValue(only, values[0])) as ReadResult<C, F>;
  } catch (cause) {
    throw failure("DEPLOYMENT_MISMATCH", `The ${kind} is not the contract that this SDK knows.`, {
      cause,
    });
  }
}

/** Calldata for a function. Throws `ARGUMENT_INVALID` for values that do not fit, or are missing. */
export function encodeCall(contract: ContractName, name: string, args: object): `0x${string}` {
  const { codec, items } = compiled(contract, name);
  if (codec.getFunction(name) === null) throw failure("ARGUMENT_INVALID", `${contract} has no function ${name}.`);
  const inputs = items.get(`function ${name}`)?.inputs ?? [];
  const values = Array.isArray(args) ? args : inputs.map((input) => (args as Record<string, unknown>)[input.name]);
  const missing = inputs.find((_, i) => values[i] === undefined);
  if (missing !== undefined) throw failure("ARGUMENT_INVALID", `${name}: ${missing.name} is missing.`);
  const encoded = values.map((value, i) => (inputs[i] === undefined ? value : encodable(inputs[i], value)));
  try {
    return codec.encodeFunctionData(name, encoded) as `0x${string}`;
  } catch (cause) {
    throw failure("ARGUMENT_INVALID", `${name}: ${misfit(cause)}.`, { cause });
  }
}

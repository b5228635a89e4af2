import { membersAbi } from "@conun/contracts";
import { AbiCoder, FunctionFragment, getBytes, type ParamType } from "ethers";
import type { NetworkMember } from "../protocol/own-chain.ts";
import type { RpcPayload } from "../rpc/transport.ts";
import { reachableMembers } from "./list.ts";

const VIEW = FunctionFragment.from(membersAbi.find((item) => "name" in item && item.name === "members"));
/** Texts are read as bytes: one member's that is no UTF-8 would hide all others. */
const LIST = (VIEW.outputs[0] as ParamType).format("full").replaceAll("string ", "bytes ");

type Seats = readonly { readonly account: string; readonly profile: Record<"name" | "country" | "url", string> }[];

/** Asks the contract `Members` who they are. */
export const membersQuestion = (contract: string, block = "latest"): RpcPayload => ({
  ...{ id: 1, jsonrpc: "2.0", method: "eth_call" },
  params: [{ to: contract, data: VIEW.selector }, block],
});

/** The members in its answer; undefined for what is no such answer. */
export function membersIn(result: unknown): NetworkMember[] | undefined {
  const text = (bytes: string): string => new TextDecoder().decode(getBytes(bytes));
  try {
    const [seats] = AbiCoder.defaultAbiCoder().decode([LIST], result as string) as unknown as [Seats];
    return reachableMembers(
      Array.from(seats, ({ account, profile: { name, country, url } }) => {
        return { account, name: text(name), country: text(country), url: text(url) };
      }),
    );
  } catch {
    return undefined;
  }
}

import { chainError } from "../errors/revert.ts";
import type { Address } from "../protocol/primitives.ts";
import type { Client } from "./client.ts";

/** Whether an account has code that checks its signatures (EIP-1271). One that only delegates to code (EIP-7702) has a key. */
export async function isContract({ provider }: Client, account: Address): Promise<boolean> {
  const code = await provider.getCode(account).catch((error) => {
    throw chainError(error, "Looking at the account");
  });
  return code !== "0x" && !code.startsWith("0xef0100");
}

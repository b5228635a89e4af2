import { verifyMessage } from "ethers";
import { CODES, Refusal } from "../gateway/calls.ts";

/** The account that has signed a statement, in lower case. @throws Refusal */
export function signerOf(statement: string, signature: string): string {
  try {
    return verifyMessage(statement, signature).toLowerCase();
  } catch {
    throw new Refusal(CODES.params, "invalid signature");
  }
}

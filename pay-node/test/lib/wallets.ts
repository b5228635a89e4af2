import type { PayChain } from "../../../test/lib/pay-chain.ts";

const word = (value: number): string => value.toString(16).padStart(8, "0");

/** Seven bytes that leave a true value on the stack when the wallet is to be cheap. */
const CHEAP_WHEN = {
  never: "5f5b5b5b5b5b5b", // PUSH0
  gasIsLow: `5a63${word(2_000_000)}11`, // GAS, PUSH4, GT
  simulated: "3a155b5b5b5b5b", // GASPRICE, ISZERO
};

/** Turns an account into an ERC-1271 wallet that accepts every signature, and first burns gas unless it is to be cheap. */
export async function makeWallet({ node }: PayChain, address: string, gas: number, cheap: keyof typeof CHEAP_WHEN) {
  const code = [
    `${CHEAP_WHEN[cheap]}601857`, // jump to the answer
    `63${word(Math.ceil(gas / 26))}`, // rounds of 26 gas
    "5b6001900380600f57", // count them down
    "5b631626ba7e60e01b5f5260205ff3", // return the magic value
  ];
  await node.request("anvil_setCode", address, `0x${code.join("")}`);
}

/** The gas that each of an account's transactions used after a block; or each of those that reverted. */
export async function gasUsedSince(
  { node }: PayChain,
  from: string,
  block: number,
  reverted = false,
): Promise<number[]> {
  const used: number[] = [];
  for (let at = Number(await node.request("eth_blockNumber")); at > block; at--) {
    const receipts = (await node.request("eth_getBlockReceipts", `0x${at.toString(16)}`)) as Record<string, string>[];
    used.push(
      ...receipts
        .filter((one) => one.from === from.toLowerCase() && !(reverted && one.status === "0x1"))
        .map((one) => Number(one.gasUsed)),
    );
  }
  return used;
}

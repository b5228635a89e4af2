import { CON, formatCon } from "@conun/sdk";
import type { Cafe } from "./cafe.ts";
import { PRICES } from "./prices.ts";

/** What the owner has of a run, in wei of CON. */
export interface Books {
  readonly earned: bigint;
  readonly gas: bigint;
  readonly electricity: bigint;
}

interface Receipt {
  readonly gasUsed: string;
  readonly effectiveGasPrice: string;
}

/** By the chain, not by what the hubs say; electricity as if all seats had computed all the time. */
export async function booksOf({ endpoint, market, seats, stream }: Cafe, minutes: number): Promise<Books> {
  let [earned, coins] = [0n, 0n];
  for (const job of stream.jobs) {
    for (const event of (await job.state()).timeline) if (event.name === "AssignmentPaid") earned += event.earned;
  }
  for (const hash of endpoint.signed.keys()) {
    const receipt = (await market.request("eth_getTransactionReceipt", hash)) as Receipt | null;
    if (receipt !== null) coins += BigInt(receipt.gasUsed) * BigInt(receipt.effectiveGasPrice);
  }
  const kwh = (seats.count * PRICES.watts * minutes) / 60_000;
  const inCon = (kwh * PRICES.perKwh) / PRICES.con;
  return {
    earned,
    gas: BigInt(Math.round(Number(coins) / PRICES.coinsPerCon)),
    electricity: BigInt(Math.round(inCon * Number(CON))),
  };
}

export const profitOf = ({ earned, gas, electricity }: Books): bigint => earned - gas - electricity;

export function describeBooks(books: Books): string {
  const [earned, gas, electricity, profit] = [books.earned, books.gas, books.electricity, profitOf(books)].map((wei) =>
    Number(formatCon(wei)).toFixed(1),
  );
  return `earned ${earned} CON, gas ${gas}, electricity ${electricity}: ${profit} are left`;
}

import { type Address, readContract } from "@conun/sdk";
import { ask } from "../../../node/ask.ts";
import type { Ledger } from "./ledger.ts";

const MONTH = 2_592_000;

interface Told {
  readonly records: readonly { readonly id: Address; readonly month: number; readonly fees: readonly string[] }[];
}

/** Owners' records: the subgraph keeps the fees of three months, the contract tells their sum as of now. */
export async function recordDifferences(url: string, block: string, { client, market }: Ledger): Promise<string[]> {
  const { data, errors } = await ask<Told>(
    url,
    `{ records(first: 1000, block: { hash: "${block}" }) { id month fees } }`,
  );
  if (!data) throw new Error(`records: ${errors?.[0]?.message}`);
  const now = Math.floor(((await client.provider.getBlock(block))?.timestamp ?? 0) / MONTH);
  const owners = market.flatMap((event) => (event.name === "AssignmentPaid" ? [event.owner.toLowerCase()] : []));
  const lines = [...new Set(owners)].map(async (owner) => {
    const told = data.records.find(({ id }) => id === owner);
    const counted = told?.fees.filter((_, age) => told.month - age > now - 3) ?? [];
    const subgraph = counted.reduce((sum, fees) => sum + BigInt(fees), 0n);
    const chain = await readContract(client, "market", "record", [owner]);
    return subgraph === chain ? [] : [`records ${owner}: fees: subgraph ${subgraph}, chain ${chain}`];
  });
  return (await Promise.all(lines)).flat();
}

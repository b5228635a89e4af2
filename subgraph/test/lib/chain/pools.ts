import { getPoolMembers, listPools } from "@conun/sdk";
import { numberId, pairId } from "../ids.ts";
import type { Row, Table } from "../tables.ts";
import type { Ledger } from "./ledger.ts";

/** Pools and their members, as the contract's views list them. */
export async function poolTables({ client }: Ledger): Promise<Table[]> {
  const [pools, members] = [new Map<string, Row>(), new Map<string, Row>()];
  for (const { id: number, ...pool } of await listPools(client)) {
    pools.set(numberId(number), { number, ...pool });
    for (const owner of await getPoolMembers(client, { pool: number })) {
      members.set(pairId(numberId(number), owner), { "pool.number": number, owner });
    }
  }
  return [
    { name: "pools", rows: pools },
    { name: "poolMembers", rows: members },
  ];
}

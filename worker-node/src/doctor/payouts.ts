import { roughCon } from "@conun/cli-kit/internal";
import { type Address, type Client, getOwnerOf, ZERO_HASH } from "@conun/sdk";
import { directLists } from "@conun/sdk/internal/node";
import type { LoadedConfig } from "../config/load.ts";
import { readFunds, shortfall } from "../fleet/public/pay/funds.ts";
import { owedIn } from "../fleet/public/pay/report.ts";
import { readStatus } from "../services/status/status-file.ts";
import { type CheckResult, fail, ok } from "./check.ts";

/** Wei that public nodes are owed; undefined if the worker has none to pay. */
export function owedToNodes({ config, stateDir }: LoadedConfig): bigint | undefined {
  const status = readStatus(stateDir)?.public;
  const owed = status === undefined ? 0n : owedIn(status);
  return config.public?.enabled || status?.live !== undefined || owed > 0n ? owed : undefined;
}

/** @throws ConunError `PAY_CONTRACTS_MISSING`. */
export async function payouts(
  client: Client,
  operator: Address,
  owed: bigint,
  signal: AbortSignal,
): Promise<CheckResult[]> {
  await (await directLists()).listUnder(client, { payer: operator, key: ZERO_HASH }, signal);
  const owner = await getOwnerOf(client, { operator, signal });
  const funds = owner && (await readFunds(client, owner, operator, signal));
  const problem = shortfall(funds, operator, owed);
  if (problem !== undefined) return [fail("payouts", problem.what, problem.todo)];
  const left = funds?.allowance === undefined ? "" : `, ${roughCon(funds.allowance)} of the allowance left`;
  return [ok("payouts", `${roughCon(owed)} owed to public nodes${left}`)];
}

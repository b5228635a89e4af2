import type { DatabaseSync } from "node:sqlite";
import type { Shared } from "../../../services/service.ts";
import { NodeAccounts } from "../accounts.ts";
import type { PublicFleet } from "../open.ts";
import { NodePay } from "./node-pay.ts";
import type { LiveFigures } from "./report.ts";

/** For a coordinator, and for a worker that was one and still owes something. */
export function openNodePay(
  shared: Shared,
  database: DatabaseSync,
  fleet: PublicFleet | undefined,
): NodePay | undefined {
  if (fleet !== undefined) return new NodePay({ ...shared, accounts: fleet.accounts, live: () => liveFigures(fleet) });
  const accounts = new NodeAccounts({ database, sharePercent: 0, oldestUnchecked: () => undefined });
  const owes = accounts.owed > 0n || accounts.store.batches.size > 0;
  return owes ? new NodePay({ ...shared, accounts, live: undefined }) : undefined;
}

function liveFigures({ computer, exposure }: PublicFleet): LiveFigures {
  return {
    connected: computer.nodes.size,
    threads: computer.nodes.cores,
    atRisk: String(exposure.atRisk),
    loss: String(exposure.loss),
    maxLoss: String(exposure.maxLoss),
  };
}

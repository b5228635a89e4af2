import type { DatabaseSync } from "node:sqlite";
import type { Config } from "../../config/schema.ts";
import { NodeAccounts } from "./accounts.ts";
import { Exposure } from "./exposure.ts";
import type { NodeRegistry } from "./node.ts";
import { PublicComputer, type PublicComputerParts } from "./public-computer.ts";

interface Given extends Omit<PublicComputerParts, "accounts" | "exposure"> {
  /** Undefined if the worker accepts no public nodes. */
  readonly settings: Pick<NonNullable<Config["public"]>, "max_loss" | "share_percent"> | undefined;
  readonly database: DatabaseSync;
}

export interface PublicFleet {
  readonly accounts: NodeAccounts;
  readonly computer: PublicComputer;
  readonly exposure: Exposure;
  readonly registry: NodeRegistry;
}

/**
 * The parts of a public fleet that need neither a chain nor a port. A former coordinator keeps them until its nodes' results
 * are final and paid.
 */
export function openPublicFleet({ database, settings, ...given }: Given): PublicFleet | undefined {
  const exposure = new Exposure(database, settings?.max_loss ?? 0n);
  const accounts = new NodeAccounts({
    database,
    sharePercent: settings?.share_percent ?? 0,
    oldestUnchecked: (node) => exposure.oldestUnchecked(node),
  });
  const isSettled = accounts.owed === 0n && accounts.store.batches.size === 0 && exposure.atRisk === 0n;
  if (settings === undefined && isSettled) return undefined;
  const computer = new PublicComputer({ ...given, accounts, exposure });
  return { accounts, computer, exposure, registry: computer.nodes };
}

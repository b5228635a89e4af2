import type { DatabaseSync } from "node:sqlite";
import type { Config } from "../../config/schema.ts";
import { NodeAccounts } from "./accounts.ts";
import { Exposure } from "./exposure.ts";
import type { NodeRegistry } from "./node.ts";
import { PublicComputer, type PublicComputerParts } from "./public-computer.ts";

interface Given extends Omit<PublicComputerParts, "accounts" | "exposure"> {
  readonly settings: Pick<NonNullable<Config["public"]>, "max_loss" | "share_percent">;
  readonly database: DatabaseSync;
}

export interface PublicFleet {
  readonly accounts: NodeAccounts;
  readonly computer: PublicComputer;
  readonly exposure: Exposure;
  readonly registry: NodeRegistry;
}

/** The parts of a public fleet that need neither a chain nor a port. */
export function openPublicFleet({ database, settings, ...given }: Given): PublicFleet {
  const exposure = new Exposure(database, settings.max_loss);
  const accounts = new NodeAccounts({
    database,
    sharePercent: settings.share_percent,
    oldestUnchecked: (node) => exposure.oldestUnchecked(node),
  });
  const computer = new PublicComputer({ ...given, accounts, exposure });
  return { accounts, computer, exposure, registry: computer.nodes };
}

import type { DatabaseSync } from "node:sqlite";
import type { Config } from "../../config/schema.ts";
import type { Scheduler } from "../scheduler.ts";
import { NodeAccounts } from "./accounts.ts";
import { Exposure } from "./exposure.ts";
import type { NodeRegistry } from "./node.ts";
import { PublicPolicy, type PublicPolicyParts } from "./public-policy.ts";

/** Undefined if the worker accepts no public nodes. */
type Settings = Pick<NonNullable<Config["public"]>, "max_loss" | "share_percent"> | undefined;

export interface PublicBooks {
  readonly accounts: NodeAccounts;
  readonly exposure: Exposure;
  readonly settings: Settings;
}

export interface PublicFleet extends PublicBooks {
  readonly policy: PublicPolicy;
  readonly registry: NodeRegistry;
}

interface Given extends Pick<PublicPolicyParts, "computer" | "draw" | "log" | "signal"> {
  readonly scheduler: Pick<Scheduler, "computer" | "dispatcher" | "members">;
  /** Whether the network has been closed, so that its jobs are confidential. */
  readonly isClosed: () => boolean;
}

/** Undefined unless the worker is a public coordinator. A former one keeps its books until its nodes' results are final and paid. */
export function openPublicBooks(
  database: DatabaseSync,
  settings: Settings,
  now?: () => number,
): PublicBooks | undefined {
  const exposure = new Exposure(database, settings?.max_loss ?? 0n);
  const accounts = new NodeAccounts({
    database,
    sharePercent: settings?.share_percent ?? 0,
    oldestUnchecked: (node) => exposure.oldestUnchecked(node),
    now,
  });
  const isSettled = accounts.owed === 0n && accounts.store.batches.size === 0 && exposure.atRisk === 0n;
  return settings === undefined && isSettled ? undefined : { accounts, exposure, settings };
}

/** Adds public nodes to a scheduler. These parts need neither a chain nor a port. */
export function openPublicFleet(books: PublicBooks, { isClosed, scheduler, ...given }: Given): PublicFleet {
  const { settings } = books;
  const { computer, dispatcher } = scheduler;
  const members = {
    get cores() {
      return scheduler.members.cores;
    },
    get load() {
      return computer.memberLoad;
    },
  };
  const isOpen = (): boolean => settings !== undefined && !isClosed();
  const sharePercent = settings?.share_percent ?? 0;
  const policy = new PublicPolicy({ ...given, ...books, dispatcher, isOpen, members, sharePercent });
  computer.publicPolicy = policy;
  return { ...books, policy, registry: policy.nodes };
}

// The records with which the commands and the web app issue and end invitations.
import { con } from "@conun/sdk";
import type { UserUsage } from "@conun/sdk/internal";
import { DEFAULT_TERMS, POOL_TERMS } from "@conun/sdk/internal";
import { newSecretPair } from "./administration.ts";
import type { AccessRecord, Terms } from "./records.ts";

/** A new user's terms where the administrator names none. Machines post no jobs, and return whatever the users' jobs produce. */
export function usualTerms({
  hasPool,
  isForMachines,
}: {
  hasPool: boolean;
  isForMachines?: boolean;
}): Omit<Terms, "hash"> {
  const { computeCon, storageGb, outputsGb } = hasPool ? POOL_TERMS : DEFAULT_TERMS;
  return {
    compute: isForMachines ? "0" : String(con(computeCon)),
    storage: storageGb * 1e9,
    outputs: isForMachines ? null : outputsGb * 1e9,
    per: DEFAULT_TERMS.per,
    expires: DEFAULT_TERMS.expires,
    stake: null,
  };
}

/** The stake of an invitation that may run workers, where the administrator names none. */
export const usualStake = (known: UserUsage | undefined): string => known?.stake ?? String(con(DEFAULT_TERMS.stakeCon));

/** Whether an invitation for machines would take the name of a person. */
export const isPersonsName = (known: UserUsage | undefined): known is UserUsage =>
  known !== undefined && known.machines === undefined;

interface Invited {
  readonly name: string;
  /** The user of that name, whose terms are kept, except an expiry that has passed. */
  readonly known: UserUsage | undefined;
  /** The terms that the administrator has named. */
  readonly named: Partial<Terms>;
  readonly hasPool: boolean;
}

/** A new secret, and the record that puts it in place of the user's earlier one. */
export function newInvitation({ name, known, named, hasPool }: Invited): {
  readonly secret: string;
  readonly record: AccessRecord & { readonly kind: "user" };
} {
  const { secret, hash } = newSecretPair();
  const usual = usualTerms({ hasPool, isForMachines: named.machines !== undefined });
  const hasExpired = Date.parse(known?.expires ?? "") <= Date.now();
  const terms = { ...(known === undefined ? usual : hasExpired && { expires: null }), ...named, hash };
  return { secret, record: { kind: "user", name, terms } };
}

export const revocationOf = (name: string): AccessRecord => ({ kind: "user", name, terms: { hash: null } });

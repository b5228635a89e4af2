import type { Client } from "../client/client.ts";
import type { Hex } from "../protocol/primitives.ts";
import { streamKeyOf } from "../requester/track/stream-link.ts";
import { type Directory, getDirectory, userWithAccount } from "./directory.ts";

export interface NamedJob {
  readonly id: string;
  readonly spec: { readonly requester: string; readonly salt: Hex };
}

/** Whether the administrator has stopped a job or its stream, or revoked its user. Only its requester can close it, so it may still be open. */
export function isStoppedByAdministrator(directory: Directory | undefined, { id, spec }: NamedJob): boolean {
  const requester = spec.requester.toLowerCase();
  const names = [id, requester, streamKeyOf(spec)];
  if (directory?.stopped?.some((entry) => names.includes(entry))) return true;
  const revoked = directory?.closed ? directory.users.filter(({ state }) => state === "revoked") : [];
  return userWithAccount(revoked, requester) !== undefined;
}

/** Asks a validator. False if none answers. */
export const wasStoppedByAdministrator = async (client: Client, job: NamedJob): Promise<boolean> =>
  isStoppedByAdministrator(await getDirectory(client).catch(() => undefined), job);

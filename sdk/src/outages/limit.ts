import type { Client } from "../client/client.ts";
import { accessHeaders } from "../http/invitations.ts";

/** A closed network usually has one server, whose reboot can take many minutes. */
export const LAB_OUTAGE_SECONDS = 1_800;
export const USUAL_OUTAGE_SECONDS = 120;
const TRANSFER_OUTAGE_SECONDS = 300;

/** Whether a URL is a validator's for which this process has a credential. It asks nobody, so it works during an outage. */
export const isOfClosedNetwork = (url: string): boolean => accessHeaders(url).authorization !== undefined;

/** Seconds for which a client waits for a service that is down. */
export const outageLimit = ({ rpc }: Pick<Client, "rpc">): number =>
  rpc?.health().some(({ url }) => isOfClosedNetwork(url)) ? LAB_OUTAGE_SECONDS : USUAL_OUTAGE_SECONDS;

/** The same for the transfer of a file. A worker must not prolong it by naming a provider that never answers. */
export const transferLimit = (urls: readonly (string | undefined)[] = []): number =>
  urls.length > 0 && urls.every((url = "") => isOfClosedNetwork(url)) ? LAB_OUTAGE_SECONDS : TRANSFER_OUTAGE_SECONDS;

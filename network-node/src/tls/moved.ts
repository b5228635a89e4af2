import { isIPv4 } from "node:net";
import { networkInterfaces } from "node:os";
import type { Settings } from "../folder/settings.ts";

/** A warning if a pinned URL names an address that this machine does not have, as after a new DHCP lease. */
export function movedWarning({ tls, url, host }: Settings): string | undefined {
  if (!tls || url !== undefined || !isIPv4(host)) return undefined;
  if (Object.values(networkInterfaces()).some((list) => list?.some(({ address }) => address === host)))
    return undefined;
  return (
    `invitations name ${host}, which is not an address of this machine. Unless a router forwards it, change \`host\` in ` +
    "member.toml and restart; invitations stay valid with the new address in place of the old one"
  );
}

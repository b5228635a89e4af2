import type { MemberFolder, Seat } from "@conun/network-node/internal";
import { browserFingerprint, movedWarning } from "@conun/network-node/internal";
import { isClearText } from "@conun/sdk/internal";
import { reachableMembers } from "@conun/sdk/members";

/** Names the validators that other machines reach without HTTPS, if there are any. */
function clearTextWarning(seats: readonly Seat[]): string | undefined {
  const plain = reachableMembers(seats).filter(({ url }) => isClearText(url));
  if (plain.length === 0) return undefined;
  return [
    `no HTTPS at ${plain.map(({ name, url }) => `${name} (${url})`).join(", ")}.`,
    "Anybody on the way there can read an http:// invitation, and clients with an https:// invitation do not go there.",
    "Set `tls = true` in that member.toml, and restart the validator.",
  ].join(" ");
}

/** What is wrong with the addresses that invitations lead to. */
export function addressWarnings({ settings }: MemberFolder, seats: readonly Seat[]): string[] {
  return [clearTextWarning(seats), movedWarning(settings)].filter(Boolean).map((text) => `warning: ${text}`);
}

/** What a browser's user has to know, if a validator's invitations lead to its self-signed certificate. */
export async function browserNote(folder: MemberFolder): Promise<string | undefined> {
  const fingerprint = await browserFingerprint(folder);
  if (fingerprint === undefined) return undefined;
  return [
    "The commands verify the server by themselves. A browser warns that its certificate is self-signed:",
    "view the certificate, and continue only if its SHA-256 fingerprint is",
    `  ${fingerprint}`,
  ].join("\n");
}

// Invitations that have worked on this machine, so that a validator's plain URL or the network's name is enough later.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { requireTls, secretFor, useSavedSecret } from "../http/invitations.ts";
import { isClearText } from "../http/pin.ts";
import { writePrivate } from "./atomic.ts";
import type { NetworkOptions } from "./networks.ts";
import { conunPaths } from "./paths.ts";

const fileOf = ({ paths = conunPaths() }: NetworkOptions): string => join(paths.config, "invitations.json");

/** Secrets by validator URL. A missing or damaged file counts as empty. */
function read(options: NetworkOptions): Promise<Record<string, string>> {
  return readFile(fileOf(options), "utf8")
    .then((text) => Object(JSON.parse(text)))
    .catch(() => ({}));
}

/** Uses the saved invitations for validators that this process has none for. */
export async function loadInvitations(options: NetworkOptions): Promise<void> {
  const saved = Object.entries(await read(options)).filter(([, secret]) => /^[\w-]+$/.test(secret));
  const usedInClearText = new Set(saved.filter(([url]) => isClearText(url)).map(([, secret]) => secret));
  for (const [url, secret] of saved) {
    if (url.startsWith("https:") && !usedInClearText.has(secret)) requireTls(secret);
    useSavedSecret(url, secret);
  }
}

/** Saves the invitation that is in use for `url`, for those of these validators that use it too. A read-only disk is not an error. */
export async function saveInvitation(url: string, validators: readonly string[], options: NetworkOptions) {
  const secret = secretFor(url);
  if (secret === undefined) return;
  const before = await read(options);
  const others = Object.entries(before).filter(([, saved]) => saved !== secret);
  const own = [url, ...validators].filter((one) => secretFor(one) === secret);
  const after = Object.fromEntries([...others, ...own.map((one) => [one, secret])]);
  const text = (saved: object): string => `${JSON.stringify(saved, Object.keys(saved).sort(), 2)}\n`;
  if (text(after) !== text(before)) await writePrivate(fileOf(options), text(after), true).catch(() => undefined);
}

// Credentials for the validators of closed networks. They are kept apart from URLs, which end up in logs and on chain.
import { isClearText, pinOf } from "./pin.ts";

/** An invitation is a validator's URL followed by `/invite/SECRET`. A route may follow. */
const INVITATION = /^((?:http|ws)s?:\/\/[^\s?#]+?)\/invite\/([\w-]+)(\/[^\s?#]*)?$/i;

interface Registry {
  /** By validator URL. */
  readonly secrets: Map<string, string>;
  /** By validator URL: the secrets that it had before. */
  readonly replaced: Map<string, string[]>;
  /** By validator URL: how the validator that runs in this process identifies itself there. */
  readonly proofs: Map<string, () => string>;
  /** By secret: whether it was given only in HTTPS invitations. */
  readonly needsTls: Map<string, boolean>;
}

// Global, because a process may load several entries of this package that do not share modules.
const KEY = Symbol.for("conun.credentials");
const holder = globalThis as { [KEY]?: Registry };
holder[KEY] ??= { secrets: new Map(), replaced: new Map(), proofs: new Map(), needsTls: new Map() };
const { secrets, replaced, proofs, needsTls } = holder[KEY];

const normalized = (url: string): string =>
  URL.canParse(url) ? new URL(url.replace(/^ws/i, "http")).href.replace(/\/+$/, "") : "";

function baseIn(map: ReadonlyMap<string, unknown>, url: string): string | undefined {
  if (map.size === 0) return undefined;
  const target = `${normalized(url)}/`;
  // Anybody can append a pin of their own to a validator's URL.
  const bases = [...map.keys()].filter((base) => target.startsWith(`${base}/`) && pinOf(base) === pinOf(target));
  return bases.sort((a, b) => b.length - a.length)[0];
}

/** Whether a secret must not go to a URL, because it is from an HTTPS invitation and would travel in clear text. */
const isWithheld = (secret: string | undefined, url: string): boolean =>
  needsTls.get(secret ?? "") === true && isClearText(url);

/** Keeps a secret out of clear text, unless the user has given it in an HTTP invitation too. */
export function requireTls(secret: string): void {
  if (!needsTls.has(secret)) needsTls.set(secret, true);
  for (const [base, held] of secrets) if (isWithheld(held, base)) secrets.delete(base);
}

function setSecret(base: string, secret: string, old = secrets.get(base)): void {
  if (isWithheld(secret, base)) return;
  if (old !== undefined && old !== secret) replaced.set(base, [...new Set(replaced.get(base)).add(old)]);
  secrets.set(base, secret);
}

/** Whether a text is an invitation to a closed network. */
export const isInvitation = (text: string): boolean => INVITATION.test(text.trim());

/** A URL without its `/invite/SECRET`. Other text is returned as it is. */
export function withoutInvitation(url: string): string {
  const [, base, , route = ""] = INVITATION.exec(url.trim()) ?? [];
  return base === undefined ? url : base + route.replace(/\/+$/, "");
}

/**
 * Sends an invitation's secret with all later requests of this process to its validator. A later invitation for the same
 * validator replaces it.
 *
 * @returns The URL without the secret. Other text is returned as it is.
 */
export function useInvitation(url: string): string {
  const [, base, secret] = INVITATION.exec(url.trim()) ?? [];
  if (base !== undefined && secret !== undefined && URL.canParse(base)) {
    const validator = normalized(base);
    if (validator.startsWith("https:") || pinOf(validator) !== undefined) requireTls(secret);
    else if (isClearText(validator)) needsTls.set(secret, false);
    setSecret(validator, secret);
  }
  return withoutInvitation(url);
}

/** Uses a secret from an earlier run. If this process has another one for the validator, the saved one counts as replaced. */
export function useSavedSecret(url: string, saved: string): void {
  if (URL.canParse(url)) setSecret(normalized(url), secrets.get(normalized(url)) ?? saved, saved);
}

/** The secret of the invitation that is in use for a URL. */
export const secretFor = (url: string): string | undefined => secrets.get(baseIn(secrets, url) ?? "");

/**
 * The validators that may get the invitation in use for these URLs. The others would only refuse, and anybody on the way
 * could forge their answers.
 */
export const usableWith = <T extends { readonly url: string }>(
  urls: readonly string[],
  validators: readonly T[],
): T[] => validators.filter(({ url }) => !urls.some((one) => isWithheld(secretFor(one), url)));

/** A URL with the invitation that is in use for it, for programs that cannot send a header, such as wallets. */
export function withInvitation(url: string): string {
  const base = baseIn(secrets, url);
  return base === undefined ? url : `${base}/invite/${secrets.get(base)}${normalized(url).slice(base.length)}`;
}

/**
 * Extends an invitation to the validators that some trusted ones have named. Nothing happens unless all of the trusted
 * ones have the same invitation: a stranger's list could otherwise name one real validator beside its own hosts. A
 * validator with another invitation keeps it, unless that is one which the trusted ones had before. An HTTPS invitation
 * is not extended to HTTP on another machine.
 *
 * @returns The secret of the trusted ones, if they share one.
 */
export function extendInvitation(trusted: readonly string[], named: readonly string[]): string | undefined {
  const [secret, ...others] = new Set(trusted.map(secretFor));
  if (secret === undefined || others.length > 0) return undefined;
  const outdated = [undefined, ...trusted.flatMap((url) => replaced.get(baseIn(secrets, url) ?? "") ?? [])];
  for (const base of named.map(normalized)) if (outdated.includes(secrets.get(base))) setSecret(base, secret);
  return secret;
}

/** Stops sending an invitation to hosts that are no longer validators. */
export function withdrawInvitation(urls: readonly string[]): void {
  for (const url of urls) for (const map of [secrets, replaced]) map.delete(normalized(url));
}

/** Has a validator's process identify itself at a URL with a bearer token, in place of an invitation. */
export function useValidatorProof(url: string, proof: () => string): void {
  if (URL.canParse(url)) proofs.set(normalized(url), proof);
}

/** The `authorization` header for a URL; empty unless it belongs to a validator for which there is a credential. */
export function accessHeaders(url: string): { authorization?: string } {
  const token = proofs.get(baseIn(proofs, url) ?? "")?.() ?? secretFor(url);
  return token === undefined ? {} : { authorization: `Bearer ${token}` };
}

/** URLs with `user:password@`. `fetch` refuses them, with an error that quotes the password. */
import { accessHeaders, withoutInvitation } from "./http/invitations.ts";
import { fetchWithPin } from "./http/pin.ts";

/** The value of a Basic authorization header for the credentials in a URL, if it has any. */
export function basicAuthorization({ username, password }: URL): string | undefined {
  if (username === "" && password === "") return undefined;
  const bytes = `${username}:${password}`.replace(/%([\da-f]{2})/gi, (_, hex: string) =>
    String.fromCharCode(Number.parseInt(hex, 16)),
  );
  return `Basic ${btoa(bytes)}`;
}

/** A URL without `user:password@` and without an invitation, for messages and records. Other text is returned as it is. */
export function withoutCredentials(url: string): string {
  // An unescaped "/", "?" or "#" in a password makes the URL invalid. Then everything up to the last "@" is removed.
  return withoutInvitation(url).replace(URL.canParse(url) ? /^(\w+:\/\/)[^/?#]*@/ : /^(\w+:\/\/).*@/s, "$1");
}

/** Like {@link fetchWithPin}, but sends a URL's credentials or its validator's invitation as a header, which `fetch` drops on a redirect to another origin. */
export async function fetchWithCredentials(
  url: string,
  init: Omit<RequestInit, "headers"> & { readonly headers?: Readonly<Record<string, string>> },
): Promise<Response> {
  if (!URL.canParse(url)) throw new TypeError("Invalid URL; special characters in a password must be percent-encoded");
  const target = new URL(url);
  const authorization = basicAuthorization(target) ?? accessHeaders(url).authorization;
  if (authorization === undefined) return fetchWithPin(url, init);
  return fetchWithPin(withoutCredentials(target.href), { ...init, headers: { ...init.headers, authorization } });
}

// A validator with a self-signed certificate has the URL `https://HOST:PORT/tls-PIN`, where PIN is the SHA-256 of its public
// key (SubjectPublicKeyInfo) in base64url. The pin therefore travels wherever the URL does, and affects no other URL.

const PINNED_PATH = /^\/tls-([\w-]{43})(?:\/|$)/;

/** The path with which a pinned URL begins. */
export const pinPath = (pin: string): string => `/tls-${pin}`;

/** The pin in a URL, if it has one. */
export const pinOf = (url: string): string | undefined =>
  URL.canParse(url) ? PINNED_PATH.exec(new URL(url).pathname)?.[1] : undefined;

/** Whether requests to a URL leave this machine unencrypted. */
export const isClearText = (url: string): boolean =>
  /^(http|ws):\/\/(?!(localhost|127(\.\d+){3}|\[::1\])(:\d+)?(\/|$))/i.test(url);

/** Like `fetch`, but in Node a pinned URL is verified by its pin. Browsers always apply their own trust. */
export async function fetchWithPin(url: string, init: RequestInit = {}): Promise<Response> {
  const pin = pinOf(url);
  if (pin === undefined) return fetch(url, init);
  return (await import("./pinned-fetch.ts")).pinnedFetch(url, pin, init);
}

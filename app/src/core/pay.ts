/** An address that a link may lead to: http or https, and without a name in front that could pass for its host. */
export function webAddress(text: string | null | undefined): URL | undefined {
  const url = URL.canParse(text ?? "") ? new URL(text ?? "") : undefined;
  return url && /^https?:$/.test(url.protocol) && url.username + url.password === "" ? url : undefined;
}

/** What `/pay` is opened with for something that was scanned or pasted. Of a link only what stands behind `#` counts. */
export function payQuery(scanned: string): Record<string, string> {
  const text = scanned.trim();
  const [, query] = /^[^#\s]*#\/pay\?(\S*)$/.exec(text) ?? [];
  if (query !== undefined) return Object.fromEntries(new URLSearchParams(query));
  return text.startsWith("0x") ? { list: text } : { order: text };
}

export const KEYS = ["1", "2", "3", "4", "5", "6", "7", "8", "9", ".", "0", "⌫"] as const;

/** An amount as it reads after a key of the keypad. */
export function pressed(typed: string, key: (typeof KEYS)[number]): string {
  if (key === "⌫") return typed.slice(0, -1);
  if (key === ".") return typed.includes(".") ? typed : `${typed || "0"}.`;
  return typed === "0" ? key : typed + key;
}

const escaped = (text: string): string => text.replace(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);
const BUTTON =
  "display:inline-block;padding:.6em 1.2em;border-radius:.6em;background:#0f6b4f;color:#fff;text-decoration:none";

/** HTML that a merchant puts into a page of theirs. */
export const htmlButton = (link: string, label: string): string =>
  `<a href="${escaped(link)}" style="${BUTTON}">${escaped(label)}</a>`;

/** The day of a moment where the device is, like "2026-12-24". */
export const dayOf = (ms: number): string => new Date(ms).toLocaleDateString("sv-SE");

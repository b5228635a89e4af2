/** Names that lead to somebody's own machine or network, and numbers in the place of a name. */
const PRIVATE = /(^|\.)(localhost|local|internal|lan|home|arpa)$|^[\d.]+$|^\[/i;

/** The address that a stranger's text is, if it may be followed: over https, to a public name, without a password in it. */
export function publicLink(text: string): string | undefined {
  if (!/^https:\/\//i.test(text.trim())) return undefined;
  try {
    const { protocol, hostname, username, password, href } = new URL(text.trim());
    const isPublic = protocol === "https:" && hostname.includes(".") && !PRIVATE.test(hostname);
    return isPublic && username + password === "" ? href : undefined;
  } catch {
    return undefined;
  }
}

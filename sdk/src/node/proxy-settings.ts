import { BlockList, isIP } from "node:net";

const LOOPBACK = ["localhost", "127.0.0.0/8", "0.0.0.0", "::1"];

/** A proxy variable in either case. Lower case wins, as in curl and pip. */
const variable = (env: NodeJS.ProcessEnv, name: string): string => (env[name.toLowerCase()] || env[name] || "").trim();

export const hasProxy = (env: NodeJS.ProcessEnv): boolean =>
  variable(env, "HTTP_PROXY") !== "" || variable(env, "HTTPS_PROXY") !== "";

/** Adds loopback to NO_PROXY, for child processes such as graph-node that would send it to the proxy. */
export function exemptLoopback(env: NodeJS.ProcessEnv): void {
  const listed = variable(env, "NO_PROXY");
  if (listed !== "*") env.NO_PROXY = env.no_proxy = [listed, "localhost,127.0.0.1,::1"].filter(Boolean).join(",");
}

/**
 * Parses the URL of a proxy or a mirror.
 *
 * @param source The setting that it came from. The error names only this, because the value may hold a password.
 */
export function parseServerUrl(text: string, source: string): URL {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  // An unescaped "/", "?" or "#" in a password moves the rest of the password out of the credentials.
  if (url === undefined || !/^https?:$/.test(url.protocol) || /[^/]@/.test(url.pathname + url.search + url.hash)) {
    throw new Error(`${source} is not an http(s) URL; special characters in a password must be percent-encoded`);
  }
  return url;
}

const familyOf = (address: string): "ipv4" | "ipv6" => (isIP(address) === 6 ? "ipv6" : "ipv4");

/** Whether an entry of NO_PROXY covers a host: `*`, a domain, an IP address or a CIDR range, with an optional port. */
function covers(entry: string, host: string, port: string): boolean {
  if (entry === "*") return true;
  const [, name = entry, onlyPort = port] = /^\[(.+)\](?::(\d+))?$/.exec(entry) ?? /^([^:]+):(\d+)$/.exec(entry) ?? [];
  if (onlyPort !== port) return false;
  const [address = "", bits] = name.split("/");
  if (isIP(address) === 0) return `.${host}`.endsWith(`.${name.replace(/^\*?\./, "")}`);
  const longest = isIP(address) === 6 ? 128 : 32;
  if (isIP(host) === 0 || (bits !== undefined && !(/^\d+$/.test(bits) && Number(bits) <= longest))) return false;
  const range = new BlockList();
  range.addSubnet(address, Number(bits ?? longest), familyOf(address));
  return range.check(host, familyOf(host));
}

/** The proxy for an http(s) or ws(s) URL, or undefined for a direct connection. Throws if the variable is invalid. */
export function proxyFor(target: string | URL, env: NodeJS.ProcessEnv = process.env): URL | undefined {
  const { protocol, hostname, port } = new URL(target);
  const isSecure = protocol === "https:" || protocol === "wss:";
  const name = isSecure ? "HTTPS_PROXY" : "HTTP_PROXY";
  const proxy = variable(env, name);
  if (proxy === "") return undefined;
  const host = hostname.replace(/^\[|\]$|\.$/g, "");
  const exceptions =
    variable(env, "NO_PROXY")
      .toLowerCase()
      .match(/[^\s,]+/g) ?? [];
  const targetPort = port || (isSecure ? "443" : "80");
  if ([...LOOPBACK, ...exceptions].some((entry) => covers(entry, host, targetPort))) return undefined;
  return parseServerUrl(proxy.includes("://") ? proxy : `http://${proxy}`, name);
}

import { problemsOf, readToml } from "@conun/cli-kit/internal";
import { isClearText, pinPath } from "@conun/sdk/internal";
import { memberUrl } from "@conun/sdk/members";
import { z } from "zod";
import { networkError } from "../errors.ts";

/** What each of a member's ports is for, from its first one on. Others reach the first three; the rest are for itself. */
const PORTS = [
  "web",
  "consensus",
  "execution",
  "rpc",
  "engine",
  "abci",
  "consensusRpc",
  "storage",
  "index",
  "metrics",
] as const;
export const PORTS_OF_A_MEMBER: number = PORTS.length;
export const USUAL_PORT = 8600;

export type Ports = Readonly<Record<(typeof PORTS)[number], number>>;

const isSecureUrl = (url: string): boolean => memberUrl(url) !== undefined && !isClearText(url);

const schema = z.strictObject({
  name: z.string().regex(/^[a-z0-9][a-z0-9-]{0,31}$/, "up to 32 small letters, digits and hyphens"),
  country: z.string().regex(/^[A-Z]{2}$/, "two capital letters, such as KR"),
  host: z.union([z.ipv4(), z.hostname()], "a name such as node.example.org, or an IPv4 address"),
  url: z
    .url({ protocol: /^https?$/ })
    .max(256)
    .optional(),
  tls: z.boolean().optional(),
  proxies: z.array(z.ipv4()).max(32).optional(),
  coordinators: z.array(z.string().refine(isSecureUrl, "a URL such as https://fleet.example.org")).max(32).optional(),
  port: z
    .int()
    .min(1024)
    .max(65536 - PORTS.length)
    .default(USUAL_PORT),
  listen: z.ipv4().default("0.0.0.0"),
  storage_gib: z.number().positive().default(20),
});

/** What a member's administrator sets, in member.toml. */
export type Settings = z.output<typeof schema> & {
  /** With `tls`, the pin of the validator's key. It is derived from keys.json, and is not in the file. */
  readonly pin?: string;
};
export type SettingsInput = z.input<typeof schema>;

const MEANINGS: Readonly<Record<keyof SettingsInput, string>> = {
  name: "The validator's display name.",
  country: "The country that it is in.",
  host: "The host at which other validators reach it.",
  url: "Its public URL, if that is not at host and port: behind a TLS proxy, for example.",
  tls: "Serve HTTPS with a self-signed certificate that its URL pins. Other machines, proxies too, must use HTTPS.",
  proxies: "Addresses of reverse proxies on other machines. Only they and this machine may set X-Forwarded-For.",
  coordinators: "URLs of public coordinators. The Earn page offers them, and their web apps may upload jobs here.",
  port: `The first of ${PORTS.length} ports. Open it and the next two (TCP); the others stay on this machine.`,
  listen: "The interface that those three listen on.",
  storage_gib: "Disk for programs, inputs and outputs.",
};

export const portsOf = ({ port }: Settings): Ports =>
  Object.fromEntries(PORTS.map((name, index) => [name, port + index])) as Ports;

/** Where people reach a member. */
export function urlOf({ url, host, port, pin }: Settings): string {
  if (url !== undefined) return url.replace(/\/+$/, "");
  return pin === undefined ? `http://${host}:${port}` : `https://${host}:${port}${pinPath(pin)}`;
}

/** @param fail Makes the error for values that do not fit. */
export function parseSettings(values: unknown, fail: (problems: string) => Error): Settings {
  const parsed = schema.safeParse(values);
  if (!parsed.success) throw fail(problemsOf(parsed.error).join("; "));
  const { tls, url = "" } = parsed.data;
  if (tls && isClearText(url)) throw fail("url: must begin with https:// when tls is true");
  return parsed.data;
}

/** @throws NetworkError `MEMBER_FOLDER_INVALID` */
export function readSettings(path: string): Settings {
  const fail = (message: string, cause?: unknown): Error => networkError("MEMBER_FOLDER_INVALID", message, { cause });
  const hint = "Correct the key that is named; the file says what each means.";
  const values = readToml(path, { mustExist: true, fail });
  return parseSettings(values, (problems) => networkError("MEMBER_FOLDER_INVALID", `${path}: ${problems}`, { hint }));
}

/** The text of member.toml. */
export function settingsText(settings: Settings): string {
  const examples: Record<string, string> = {
    url: `"https://${settings.host}"`,
    tls: "true",
    proxies: '["10.0.0.5"]',
    coordinators: '["https://fleet.example.org"]',
  };
  const lines = Object.entries(MEANINGS).map(([key, meaning]) => {
    const value = settings[key as keyof Settings];
    const line = value === undefined ? `# ${key} = ${examples[key]}` : `${key} = ${JSON.stringify(value)}`;
    return `# ${meaning}\n${line}\n`;
  });
  return lines.join("\n");
}

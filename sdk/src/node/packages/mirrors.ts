// Where packages come from: our own variables first, then the settings of npm and pip, then the public registries.

import { readFileSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { basicAuthorization } from "../../credentials.ts";
import { parseServerUrl } from "../proxy-settings.ts";

/** A registry or index. */
export interface Mirror {
  /** Without credentials; its path ends with a slash. */
  readonly url: URL;
  /** The header for requests to its origin. */
  readonly authorization?: string | undefined;
  /** A file with further certificates to trust. */
  readonly caFile?: string | undefined;
}

/** @param source The setting that the URL came from, for the error if it is invalid. */
export function mirrorAt(text: string, source: string): Mirror {
  const url = parseServerUrl(text, source);
  const path = url.pathname.replace(/\/*$/, "/");
  return { url: new URL(url.origin + path + url.search), authorization: basicAuthorization(url) };
}

/** The URL of a path below a mirror. It keeps the mirror's query, which may be an access token. */
export const urlIn = ({ url }: Mirror, path: string): URL => new URL(`./${path}${url.search}`, url);

function textOf(path: string | undefined): string {
  try {
    return path ? readFileSync(path, "utf8") : "";
  } catch {
    return ""; // most of these files do not exist
  }
}

const homeOf = (env: NodeJS.ProcessEnv): string => env.HOME ?? env.USERPROFILE ?? homedir();

/** The variables with a prefix, in either case, by the rest of their names. */
function variablesOf(env: NodeJS.ProcessEnv, prefix: string): [string, string][] {
  return Object.entries(env).flatMap(([name, value]): [string, string][] => {
    if (!value || !name.toLowerCase().startsWith(prefix)) return [];
    const key = name.slice(prefix.length);
    return [[key.startsWith("//") ? key : key.toLowerCase().replaceAll("_", "-"), value]];
  });
}

function npmSettings(env: NodeJS.ProcessEnv): Map<string, string> {
  const variables = new Map(variablesOf(env, "npm_config_"));
  const files = [
    variables.get("globalconfig") ?? join(variables.get("prefix") ?? dirname(dirname(process.execPath)), "etc/npmrc"),
    variables.get("userconfig") ?? join(homeOf(env), ".npmrc"),
  ];
  const text = files.map(textOf).join("\n");
  const expanded = text.replace(/\$\{(\w+)\??\}/g, (_, name: string) => env[name] ?? "");
  const lines = expanded.matchAll(/^[ \t]*([^\s#;=]+)[ \t]*=[ \t]*(["']?)(.*?)\2(?:[ \t]+[#;].*)?[ \t]*$/gm);
  return new Map([...[...lines].map(([, key = "", , value = ""]) => [key, value] as const), ...variables]);
}

/** npm keeps credentials under the URL without its scheme, or under any parent of that. */
function npmAuthorization(settings: ReadonlyMap<string, string>, url: URL): string | undefined {
  for (let key = `//${url.host}${url.pathname}`; key !== "//"; key = key.replace(/([^/]+|\/)$/, "")) {
    const [token, pair, user, password] = ["_authToken", "_auth", "username", "_password"].map((name) =>
      settings.get(`${key}:${name}`),
    );
    if (token) return `Bearer ${token}`;
    if (pair) return `Basic ${pair}`;
    if (user && password) {
      return `Basic ${Buffer.concat([Buffer.from(`${user}:`), Buffer.from(password, "base64")]).toString("base64")}`;
    }
  }
  return undefined;
}

/** The registry of an npm package. */
export function npmMirror(name: string, chosen: string | undefined, env: NodeJS.ProcessEnv = process.env): Mirror {
  const settings = npmSettings(env);
  const own = chosen ?? env.CONUN_NPM_REGISTRY;
  const configured = settings.get(`${name.split("/")[0]}:registry`) || settings.get("registry");
  const { url, authorization } = own
    ? mirrorAt(own, chosen === undefined ? "CONUN_NPM_REGISTRY" : "the option `registry`")
    : mirrorAt(configured || "https://registry.npmjs.org", "npm's setting `registry`");
  return { url, authorization: authorization ?? npmAuthorization(settings, url), caFile: settings.get("cafile") };
}

/** pip's configuration files; later ones override earlier ones. */
function pipFiles(env: NodeJS.ProcessEnv): (string | undefined)[] {
  if (env.PIP_CONFIG_FILE === "/dev/null") return [];
  const home = homeOf(env);
  const inConfig = (folder: string | undefined) => folder && join(folder, "pip");
  const folders = [
    ...["/etc/xdg/pip", "/etc", "/Library/Application Support/pip", inConfig(env.ProgramData)],
    ...[join(home, ".pip"), inConfig(env.XDG_CONFIG_HOME || join(home, ".config"))],
    ...[join(home, "Library/Application Support/pip"), inConfig(env.APPDATA), env.VIRTUAL_ENV],
  ];
  const name = process.platform === "win32" ? "pip.ini" : "pip.conf";
  return [...folders.map((folder) => folder && join(folder, name)), env.PIP_CONFIG_FILE];
}

function pipSettings(env: NodeJS.ProcessEnv): Map<string, string> {
  const sections = pipFiles(env).flatMap((path) => textOf(path).split(/^(?=\[)/m));
  const text = ["[global]", "[install]"].flatMap((head) => sections.filter((one) => one.startsWith(head))).join("\n");
  // A value continues on indented lines.
  const lines = text.replace(/^[ \t]*[#;].*\r?\n?/gm, "").matchAll(/^([\w-]+)[ \t]*[=:](.*(?:\r?\n[ \t]+.*)*)/gm);
  const entries = [...lines].map(([, key = "", value = ""]) => [key.replaceAll("_", "-"), value.trim()] as const);
  return new Map([...entries, ...variablesOf(env, "pip_")]);
}

/** The names of pip's settings that are in use and choose sources other than its main index. */
export function pipSourceSettings(): string[] {
  const settings = pipSettings(process.env);
  return ["extra-index-url", "find-links", "no-index"].filter((name) => settings.get(name));
}

/** The indexes of Python packages, in the order in which to ask them. */
export function pypiMirrors(env: NodeJS.ProcessEnv = process.env): Mirror[] {
  const settings = pipSettings(env);
  const extra = settings.get("extra-index-url")?.match(/\S+/g) ?? [];
  const mirrors = env.CONUN_PYPI_INDEX
    ? [mirrorAt(env.CONUN_PYPI_INDEX, "CONUN_PYPI_INDEX")]
    : [
        mirrorAt(settings.get("index-url") || "https://pypi.org/simple", "pip's setting `index-url`"),
        ...extra.filter((url) => /^https?:/.test(url)).map((url) => mirrorAt(url, "pip's setting `extra-index-url`")),
      ];
  const caFile = settings.get("cert") || env.REQUESTS_CA_BUNDLE;
  return mirrors.map((mirror) => ({ ...mirror, caFile }));
}

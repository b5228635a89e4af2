import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { load } from "./checkout.ts";
import { EXAMPLES } from "./examples.ts";

export interface SettingOffer {
  /** The environment variable for it. */
  readonly variable: string;
  /** What holds when nobody sets it; left out where it depends on the machine. */
  readonly default?: unknown;
  /** A text that it takes, and what this means. */
  readonly example: readonly [text: string, meaning: unknown];
}

/** How the programs are configured. */
export interface SettingsOffer {
  /** By program, and by key of its configuration file. */
  readonly settings: Readonly<Record<string, Readonly<Record<string, SettingOffer>>>>;
  /** Variables that name a program's configuration file. */
  readonly files: Readonly<Record<string, string>>;
  /** Where things are kept, by platform and by the variables that move them. */
  readonly places: Readonly<Record<string, unknown>>;
}

type Env = Readonly<Record<string, string>>;
type Values = Readonly<Record<string, unknown>>;

type Examples = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** A program's way to read its configuration. */
interface Reader {
  readonly keys: readonly string[];
  readonly fileVariable: string;
  readonly read: (env: Env) => Values;
}

/** Keys whose defaults depend on the machine. */
const OF_THE_MACHINE = new Set(["work.cores", "containers.memory_mib"]);

/**
 * The configuration of a checkout's programs.
 *
 * @param examples Texts to try, by program and key; without one, that of `examples.ts`.
 * @param variables Environment variables that are set for every reading.
 */
export async function settingsOf(root: string, examples: Examples = {}, variables: Env = {}): Promise<SettingsOffer> {
  const readers = await readersOf(root);
  const folder = mkdtempSync(join(tmpdir(), "conun-released-"));
  try {
    const env = { ...variables, CONUN_CONFIG_DIR: folder, CONUN_DATA_DIR: folder };
    const settings = Object.entries(readers).map(([name, reader]): [string, Record<string, SettingOffer>] => [
      name,
      settingsBy(reader, env, { ...EXAMPLES, ...examples[name] }),
    ]);
    const file = join(folder, "named.toml");
    writeFileSync(file, 'network = "named"\n');
    const files = Object.entries(readers).map(([name, { fileVariable, read }]): [string, string] => {
      if (read({ ...env, [fileVariable]: file }).network !== "named") throw new Error(`${fileVariable} names no file`);
      return [name, fileVariable];
    });
    return {
      settings: Object.fromEntries(settings),
      files: Object.fromEntries(files),
      places: await placesOf(root),
    };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function settingsBy({ keys, read }: Reader, env: Env, examples: Env): Record<string, SettingOffer> {
  const usual = read(env);
  const offers = [...keys].sort().map((key): [string, SettingOffer] => {
    const text = examples[key];
    if (text === undefined) throw new Error(`${key}: scripts/released/examples.ts has no example of it`);
    const variable = `CONUN_${key.replaceAll(".", "_").toUpperCase()}`;
    const meaning = plain(at(read({ ...env, [variable]: text }), key));
    if (meaning === undefined) throw new Error(`${variable} changes nothing`);
    const known = at(usual, key) === undefined || OF_THE_MACHINE.has(key) ? {} : { default: plain(at(usual, key)) };
    return [key, { variable, ...known, example: [text, meaning] }];
  });
  return Object.fromEntries(offers);
}

async function readersOf(root: string): Promise<Record<string, Reader>> {
  const cli = await load<typeof import("../../cli/src/config.ts")>(root, "cli/src/config.ts");
  const worker = await load<typeof import("../../worker-node/src/config/load.ts")>(
    root,
    "worker-node/src/config/load.ts",
  );
  const schema = await load<typeof import("../../worker-node/src/config/schema.ts")>(
    root,
    "worker-node/src/config/schema.ts",
  );
  return {
    conun: { keys: cli.CONFIG_KEYS, fileVariable: "CONUN_CONFIG", read: (env) => cli.loadConfig({}, undefined, env) },
    "conun-worker": {
      keys: schema.CONFIG_KEYS.map((key) => key.join(".")),
      fileVariable: "CONUN_WORKER_CONFIG",
      read: (env) => worker.loadConfig({ env }).config,
    },
  };
}

/** Configuration and data of both programs on each platform, with and without the variables that move them. */
async function placesOf(root: string): Promise<Record<string, unknown>> {
  const { conunPaths } = await load<typeof import("@conun/sdk/node")>(root, "sdk/src/node/paths.ts");
  const linux = { HOME: "/home/ada" };
  return {
    linux: conunPaths(linux, "linux"),
    "linux XDG_CONFIG_HOME XDG_DATA_HOME": conunPaths(
      { ...linux, XDG_CONFIG_HOME: "/c", XDG_DATA_HOME: "/d" },
      "linux",
    ),
    "linux CONUN_CONFIG_DIR CONUN_DATA_DIR": conunPaths(
      { ...linux, CONUN_CONFIG_DIR: "/c", CONUN_DATA_DIR: "/d" },
      "linux",
    ),
    darwin: conunPaths({ HOME: "/Users/ada" }, "darwin"),
  };
}

function at(values: Values, key: string): unknown {
  return key.split(".").reduce<unknown>((value, part) => (value as Values | undefined)?.[part], values);
}

/** A value as JSON can hold it: amounts as text. */
const plain = (value: unknown): unknown =>
  value === undefined
    ? undefined
    : JSON.parse(JSON.stringify(value, (_key, part) => (typeof part === "bigint" ? `${part}n` : part)));

import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { formatCon } from "@conun/sdk";
import { loadConfig as loadConunConfig } from "../../cli/src/config.ts";
import { loadConfig as loadWorkerConfig } from "../../worker-node/src/config/load.ts";
import { commentsOf } from "./comments.ts";

/** One key of a configuration, in words. */
interface Setting {
  readonly key: string;
  readonly variable: string;
  readonly meaning: string;
  readonly default: string;
}

type Values = Readonly<Record<string, unknown>>;

export const conunSettings = (): Setting[] =>
  settingsIn("cli/src/config.ts", (env) => loadConunConfig({}, undefined, env));

export const workerSettings = (): Setting[] =>
  settingsIn(
    "worker-node/src/config/schema.ts",
    // The section `public` is optional, and gets its defaults only once one of its keys is set.
    (env) => loadWorkerConfig({ env: { ...env, CONUN_PUBLIC_ENABLED: "false" } }).config,
  );

/**
 * The keys of a configuration in the order of its source.
 *
 * @param file Source with the keys and their comments; "Default: ..." at the end of one stands for a value that depends on others.
 * @param load Reads the configuration in an environment.
 */
function settingsIn(file: string, load: (env: Record<string, string>) => Values): Setting[] {
  using empty = mkdtempDisposableSync(join(tmpdir(), "conun-docs-"));
  const defaults = load({ CONUN_CONFIG_DIR: empty.path, CONUN_DATA_DIR: empty.path });
  return [...commentsOf(file)].map(([key, comment]) => {
    const [meaning = "", named] = comment.split(" Default: ");
    const value = key.split(".").reduce<unknown>((section, part) => (section as Values | undefined)?.[part], defaults);
    const variable = `CONUN_${key.replaceAll(".", "_").toUpperCase()}`;
    return { key, variable, meaning, default: named?.replace(/\.$/, "") ?? describe(value) };
  });
}

function describe(value: unknown): string {
  if (value === undefined || (Array.isArray(value) && value.length === 0)) return "none";
  return typeof value === "bigint" ? formatCon(value) : `\`${value}\``;
}

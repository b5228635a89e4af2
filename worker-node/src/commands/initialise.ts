import { mkdir, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import type { Settings } from "@conun/cli-kit/internal";
import type { Address } from "@conun/sdk";
import type { PasswordSource } from "@conun/sdk/internal/node";
import { withInvitation } from "@conun/sdk/members";
import { createKeystore, isMemberAddress } from "@conun/sdk/node";
import { withSettings } from "../config/edit.ts";
import { defaultPaths } from "../config/paths.ts";
import { type CommandContext, networkOf } from "./context.ts";
import { hasDisplay } from "./home-pc.ts";
import { hasOperator, operatorAddress } from "./operator.ts";

/** What somebody has answered, at a terminal or on the machine's page. */
export interface Answers {
  /** Of a new key. */
  readonly password: readonly PasswordSource[];
  /** What a new configuration says besides, by dotted key: `{ "cost.per_kwh": "0.30 EUR" }`. */
  readonly settings?: Settings;
}

export interface Initialised {
  readonly operator: Address;
  readonly configFile: string;
  readonly madeConfig: boolean;
  readonly madeKey: boolean;
}

/** Makes configuration and operator key where they are missing. It asks nothing, and prints no result. */
export async function initialise(context: CommandContext, { password, settings = {} }: Answers): Promise<Initialised> {
  const { loaded } = context;
  const { network } = loaded.config;
  // A wrong address is not written down, and the members of a right one are known from now on.
  if (isMemberAddress(network)) await networkOf(loaded, context);
  const configFile = loaded.file ?? defaultPaths().config;
  const madeConfig =
    loaded.file === undefined && (await writeConfig(configFile, withSettings(template(network), settings)));
  const madeKey = !hasOperator(loaded);
  if (madeKey) await createKeystore(loaded.keyFile, password);
  return { operator: await operatorAddress(loaded), configFile, madeConfig, madeKey };
}

async function writeConfig(path: string, text: string): Promise<boolean> {
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  try {
    await writeFile(path, text, { flag: "wx", mode: 0o600 });
    return true;
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code === "EEXIST") return false;
    throw error;
  }
}

/** People sit at machines with a display; but whoever tries things out on the local network wants to see them work. */
export function modeFor(network: string): "always" | "auto" {
  return hasDisplay() && network !== "local" ? "auto" : "always";
}

function template(network: string): string {
  return `# Configuration of conun-worker. All keys with their defaults: docs/reference/worker.md.
network = ${JSON.stringify(withInvitation(network))}

[run]
mode = "${modeFor(network)}"           # auto: only while nobody uses this machine
# hours = ["22:00-07:00"]

[work]
# cores = 4               # tasks at a time; without it half the processors
# max_task_seconds = 300

[price]
# per_hour = "0"          # CON for an hour of a core, the least you work for
# per_task = "0"

[stake]
# max_at_risk = "half"    # CON reserved for all batches together, at most

[pay]
# withdraw_above = "10"   # CON
`;
}

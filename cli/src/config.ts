import { join, resolve } from "node:path";
import { listOf, overlay, problemsOf, readConfigFile, readVariables } from "@conun/cli-kit/internal";
import { useInvitation } from "@conun/sdk/internal";
import { readLogin } from "@conun/sdk/internal/node";
import { conunPaths } from "@conun/sdk/node";
import { z } from "zod";
import { cliError } from "./errors.ts";

const configSchema = z.strictObject({
  /** `local`, the URL of any validator of a private network, an invitation to one, or a name from networks.json next to the configuration file. `conun login` changes the default. */
  network: z.string().min(1).default("local"),
  /** HTTP or WebSocket endpoints of the chain, as a list or separated by commas. Default: the network's own. */
  rpc: listOf(z.url()).default([]),
  /** Storage services. Default: the network's own. */
  storage: listOf(z.url()).default([]),
  /** GraphQL URL of a subgraph. Default: the network's own. */
  subgraph: z.url({ protocol: /^https?$/ }).optional(),
  /** File with the access token of the (first) storage service, if it requires one. */
  storage_token_file: z.string().min(1).optional(),
  /** File with the contracts' addresses. Default: the network's own. */
  deployment: z.string().min(1).optional(),
  /** An earlier market of a network that was upgraded. Default: the market of the command's job, or the current one. */
  market: z
    .string()
    .regex(/^0x[0-9a-fA-F]{40}$/, "must be an address: 0x and 40 hexadecimal digits")
    .optional(),
  /** File with the requester's encrypted key. Default: `wallet.json` next to the configuration file. */
  wallet: z.string().min(1).optional(),
  /** File that holds the wallet's password. */
  password_file: z.string().min(1).optional(),
  /** External signer that holds the requester's key, instead of a wallet. */
  signer: z.url({ protocol: /^https?$/ }).optional(),
  /** The requester's account at the external signer. Default: its only account. */
  signer_account: z
    .string()
    .regex(/^0x[0-9a-fA-F]{40}$/, "must be an address: 0x and 40 hexadecimal digits")
    .optional(),
  /** Maximum price per unit of gas, in gwei. Default: 500. */
  max_fee: z.coerce.number().positive().optional(),
  /** Value of one CON in your currency, such as `45 KRW`; prices are also shown in that currency. Default: the network's rate, or an assumed one. */
  con_price: z
    .string()
    .regex(/^(?=[\d.]*[1-9])\d+(\.\d+)? ?[A-Za-z]{3}$/, "must be an amount above 0 with a currency, such as 45 KRW")
    .optional(),
  /** Format of results on standard output: `text` or `json`. */
  output: z.enum(["text", "json"]).default("text"),
  /** Format of progress and errors on standard error: `text` or `json`. */
  log_format: z.enum(["text", "json"]).default("text"),
});

/** The command line's configuration, whole. */
export type Config = z.infer<typeof configSchema> & {
  readonly walletFile: string;
  /** The flag, variable or file that has chosen the network; absent if it is the default. */
  readonly networkSource?: string;
};

/** Every key of the configuration, which is also its variable `CONUN_<KEY>` and its flag `--<key>`. */
export const CONFIG_KEYS = Object.keys(configSchema.shape) as (keyof typeof configSchema.shape)[];

/**
 * Reads the configuration: file, then `CONUN_*` variables, then flags, each stronger than the one before.
 *
 * @param flags Values by key; undefined ones are left out.
 * @param file The file; without one `CONUN_CONFIG`, else the platform's usual place, where it may be missing.
 * @throws CliError USAGE naming the flag, CONFIG_INVALID naming the key.
 */
export function loadConfig(
  flags: Readonly<Record<string, unknown>>,
  file: string | undefined,
  env: NodeJS.ProcessEnv = process.env,
): Config {
  const usual = join(conunPaths(env).config, "conun.toml");
  const read = readConfigFile(file ?? env.CONUN_CONFIG, usual, cliError);
  let values = read.values ?? {};
  check(values, read.path);
  const keys = CONFIG_KEYS.map((key) => [key]);
  for (const stronger of [readVariables(keys, env), flags]) {
    // Who names a wallet means no signer that was named before, and the other way round.
    if (stronger.wallet !== undefined) delete values.signer;
    if (stronger.signer !== undefined) delete values.wallet;
    values = overlay(values, stronger);
  }
  const sources = [flags.network && "--network", env.CONUN_NETWORK && "CONUN_NETWORK", values.network && read.path];
  const networkSource = sources.find(Boolean) as string | undefined;
  // Whoever names endpoints or contracts does not mean the network of the login.
  if ((values.rpc ?? values.deployment) === undefined) values.network ??= readLogin(env)?.network;
  const config = check(values, "the configuration", flags);
  // From here on the network's name holds no secret.
  return {
    ...config,
    network: useInvitation(config.network),
    ...(networkSource !== undefined && { networkSource }),
    walletFile: resolve(config.wallet ?? join(conunPaths(env).config, "wallet.json")),
  };
}

function check(
  values: Record<string, unknown>,
  source: string,
  flags: Readonly<Record<string, unknown>> = {},
): z.infer<typeof configSchema> {
  const result = configSchema.safeParse(values);
  if (result.success) {
    const { wallet, signer } = result.data;
    if (wallet === undefined || signer === undefined) return result.data;
    throw cliError(
      "CONFIG_INVALID",
      `In ${source}: both a wallet and a signer are set; keep only the one that should sign.`,
    );
  }
  const flagged = result.error.issues.find((issue) => flags[String(issue.path[0])] !== undefined);
  if (flagged !== undefined) {
    const flag = `--${String(flagged.path[0]).replaceAll("_", "-")}`;
    throw cliError("USAGE", `${flag}: ${flagged.message}.`);
  }
  throw cliError("CONFIG_INVALID", `In ${source}: ${problemsOf(result.error).join("; ")}.`);
}

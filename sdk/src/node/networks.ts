import { readFile } from "node:fs/promises";
import { type Deployment, deploymentOf } from "@conun/contracts";
import { parseDeployment } from "@conun/contracts/internal";
import { z } from "zod/mini";
import { failure } from "../errors/failure.ts";
import type { NetworkMember } from "../protocol/own-chain.ts";
import type { NetworkMoney } from "../protocol/rates.ts";
import { decodeText } from "../scripts/text.ts";
import { writePrivate } from "./atomic.ts";
import { conunPaths, type Paths } from "./paths.ts";
import { thisUser } from "./user.ts";

/** Where a network's payments are made: http(s) addresses. */
interface NetworkPay {
  /** The hub of purses and tills, unless they name another. */
  readonly hub?: string | undefined;
  /** Sells computing by one HTTP call. */
  readonly gateway?: string | undefined;
  /** The page of a pool or an exchange that has its CON. */
  readonly getCon?: string | undefined;
}

/** A chain with CONUN on it, and how to reach it. */
export interface NetworkDefinition {
  readonly name: string;
  readonly rpc: readonly string[];
  /** Base addresses of storage services. */
  readonly storage: readonly string[];
  readonly deployment: Deployment;
  /** Where its subgraph answers GraphQL, if it has one. */
  readonly subgraph?: string;
  /** Its reference price, and what its CON is worth. */
  readonly money?: NetworkMoney;
  /** Its hub, its gateway, and where its CON can be had. */
  readonly pay?: NetworkPay;
  /** Those of a network of one's own, as `openNetwork` has found them. */
  readonly members?: readonly NetworkMember[];
}

const http = z.string().check(z.regex(/^https?:\/\/\S+$/, "not an http(s) address"));
const rpc = z.string().check(z.regex(/^(https?|wss?):\/\/\S+$/, "not an http(s) or ws(s) address"));
const amount = z.number().check(z.positive());
const currency = z.string().check(z.regex(/^[A-Z]{3}$/, "not a currency such as USD"));
const entry = z.strictObject({
  rpc: z.array(rpc).check(z.minLength(1)),
  storage: z.optional(z.array(http)),
  /** A deployment in full, or the chain id of a known one. */
  deployment: z.union([z.int(), z.looseObject({})]),
  subgraph: z.optional(http),
  referencePrice: z.optional(amount),
  price: z.optional(z.record(currency, amount)),
  coinsPerCon: z.optional(amount),
  playMoney: z.optional(z.boolean()),
  pay: z.optional(z.strictObject({ hub: z.optional(http), gateway: z.optional(http), getCon: z.optional(http) })),
});
const file = z.record(z.string(), entry);

/** How to find networks. */
export interface NetworkOptions {
  /** File with definitions by name; `networks.json` of the configuration folder if left out. */
  readonly path?: string | undefined;
  readonly paths?: Paths | undefined;
}

/**
 * The definition of a network. `local` is what was written by whoever runs the local chain.
 *
 * @throws ConunError `NETWORK_UNKNOWN`, `CONFIG_INVALID`, `DEPLOYMENT_UNKNOWN`.
 *
 * @example
 * const { rpc, storage, deployment } = await loadNetwork("local");
 */
export async function loadNetwork(name: string, options: NetworkOptions = {}): Promise<NetworkDefinition> {
  const paths = options.paths ?? conunPaths();
  const path = options.path ?? (name === "local" ? paths.localNetwork : paths.networks);
  const networks = await readNetworks(path);
  const found = networks?.[name];
  if (found === undefined) {
    const known = Object.keys(networks ?? {});
    const hint =
      name === "local"
        ? await localHint(paths)
        : `Name local, a validator's address with http:// or https://, or one that ${listed(path, known)}.`;
    throw failure("NETWORK_UNKNOWN", `There is no network "${name}".`, { hint, details: { name, known, path } });
  }
  const { rpc, storage = [], deployment, subgraph, pay, ...money } = found;
  return {
    ...{ name, rpc, storage, deployment: deploymentIn(deployment, path) },
    ...(subgraph === undefined ? {} : { subgraph }),
    ...(pay === undefined ? {} : { pay }),
    ...(Object.keys(money).length === 0 ? {} : { money }),
  };
}

const IN_A_LAB = "To use a lab, run `conun login`.";

/** What helps without a local chain. Services have a data folder of their own, to which nobody's `conun dev` writes. */
async function localHint({ data, networks }: Paths): Promise<string> {
  if (data === conunPaths({ ...process.env, CONUN_DATA_DIR: "" }).data)
    return `Start a local chain with \`conun dev\`, or name another network. To earn on one, run \`conun-worker join URL\`. ${IN_A_LAB}`;
  const known = await readNetworks(networks).then(
    (all) => listed(networks, Object.keys(all ?? {})),
    (error: Error) => `${networks} defines (${error.message.replace(`${networks}: `, "")})`,
  );
  const other = `name a network that ${known}`;
  return `For a service, ${other}; to develop, start a local chain with \`conun dev\` and the same data folder, ${data}. ${IN_A_LAB}`;
}

const listed = (path: string, names: readonly string[]): string =>
  `${path} defines (${names.length === 0 ? "none is there" : `there: ${names.join(", ")}`})`;

/** Writes a definition, beside those that the file holds already. */
export async function saveNetwork(network: NetworkDefinition, options: NetworkOptions = {}): Promise<void> {
  const paths = options.paths ?? conunPaths();
  const { name, rpc, storage, deployment, subgraph, pay, money } = network;
  const path = options.path ?? (name === "local" ? paths.localNetwork : paths.networks);
  const networks = { ...(await readNetworks(path)), [name]: { rpc, storage, deployment, subgraph, pay, ...money } };
  await writePrivate(path, `${JSON.stringify(networks, undefined, 2)}\n`, true);
}

/** A deployment from the file that the deployment wrote. Throws `CONFIG_INVALID`. */
export async function loadDeployment(path: string): Promise<Deployment> {
  return deploymentIn(await readJson(path, true), path);
}

async function readNetworks(path: string): Promise<z.infer<typeof file> | undefined> {
  const json = await readJson(path, false);
  if (json === undefined) return undefined;
  const parsed = file.safeParse(json);
  if (parsed.success) return parsed.data;
  throw failure("CONFIG_INVALID", `${path}: ${z.prettifyError(parsed.error)}`, { cause: parsed.error });
}

function deploymentIn(value: unknown, path: string): Deployment {
  if (typeof value === "number") {
    const known = deploymentOf(value);
    if (known !== undefined) return known;
    throw failure("DEPLOYMENT_UNKNOWN", `${path}: no deployment is known on chain ${value}.`);
  }
  try {
    return parseDeployment(value);
  } catch (cause) {
    const why = cause instanceof Error ? cause.message : String(cause);
    throw failure("CONFIG_INVALID", `${path}: ${why}`, { cause });
  }
}

async function readJson(path: string, required: boolean): Promise<unknown> {
  try {
    return JSON.parse(decodeText(await readFile(path), path));
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if (!required && code === "ENOENT") return undefined;
    if (code === "EACCES") {
      throw failure("CONFIG_INVALID", `${path}: the user ${thisUser()} has no permission to read it.`, {
        cause,
        hint: `If it was copied here for that user: \`sudo chown ${thisUser()} ${path}\`. Its folders have to be open to that user too.`,
      });
    }
    const why = cause instanceof SyntaxError ? "it is not JSON" : "it cannot be read";
    throw failure("CONFIG_INVALID", `${path}: ${why}.`, { cause });
  }
}

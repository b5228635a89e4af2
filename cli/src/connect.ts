import { configuredNetwork, isLabNetwork, noteFirstTopUp, noticesTo } from "@conun/cli-kit/internal";
import { useFastCurve } from "@conun/cli-kit/internal/curve";
import { type Address, ConunError, LOCAL_CHAIN_ID } from "@conun/sdk";
import type { NetworkMoney } from "@conun/sdk/internal";
import type { NetworkDefinition } from "@conun/sdk/internal/node";
import { withInvitation } from "@conun/sdk/members";
import {
  Conun,
  connectExternalSigner,
  developmentAddress,
  developmentSigner,
  type NodeConnectOptions,
  unlockKeystore,
} from "@conun/sdk/node";
import { type Signer, VoidSigner } from "ethers";
import { cliError } from "./errors.ts";
import { readToken } from "./files.ts";
import type { Context } from "./globals.ts";
import { noteLab } from "./lab/words.ts";
import { withChosenMarket } from "./market-choice.ts";
import { passwordSources } from "./password.ts";
import { unlockOnce } from "./resident.ts";

/** The configured cap for a unit of gas, as the SDK takes it. */
export function feeCap({ config: { max_fee: gwei } }: Context): { readonly maxFeePerGas?: bigint } {
  return gwei === undefined ? {} : { maxFeePerGas: BigInt(Math.round(gwei * 1e9)) };
}

/** What a CON is worth to the user, if the configuration says it. */
function ownRate({ config: { con_price: text } }: Context): NetworkMoney {
  return text === undefined ? {} : { price: { [text.slice(-3).toUpperCase()]: Number(text.slice(0, -3)) } };
}

/** Whether a command signs; where it does not have to, a wallet that needs a password is left closed. */
export interface ConnectOptions {
  readonly signer: "required" | "optional" | "none";
  /** Whether the SDK may give jobs to a lab's scheduler, and find them there. Most commands do that themselves. */
  readonly usesScheduler?: boolean;
}

/**
 * Connects to the network that the configuration names.
 *
 * An external signer signs where one is named. On the local chain a development account does unless a wallet is named;
 * everywhere else it is the wallet.
 *
 * @throws ConunError `NETWORK_UNKNOWN`, `CHAIN_UNAVAILABLE`, `DEPLOYMENT_*`, `KEYSTORE_*`, `PASSWORD_*`, `KEY_PUBLIC`.
 */
export async function connect(context: Context, options: ConnectOptions): Promise<Conun> {
  return Conun.connect(await connectionOf(context, options));
}

/** What {@link connect} connects with, for servers that do so themselves. */
export async function connectionOf(
  context: Context,
  { signer, usesScheduler }: ConnectOptions,
): Promise<NodeConnectOptions> {
  const { config, signal } = context;
  const network = await withChosenMarket(await networkOf(context), context);
  const isInvited = network.rpc.some((url) => withInvitation(url) !== url);
  return {
    network,
    isMarketOnly: usesScheduler !== true,
    signer: await signerOf(context, network, signer),
    storageToken: config.storage_token_file === undefined ? undefined : await readToken(config.storage_token_file),
    money: ownRate(context),
    tx: feeCap(context),
    runtime: context.runtime,
    pool: noticesTo(context.out),
    // An invitation provides the gas.
    onTopUp: isInvited && !context.verbose ? undefined : noteFirstTopUp(context.out),
    signal,
  };
}

/** On a validator's machine, its key takes the place of a missing invitation. */
async function asValidator(error: unknown, open: () => Promise<NetworkDefinition>): Promise<NetworkDefinition> {
  if (!(error instanceof ConunError && error.code === "INVITATION_REFUSED" && error.details.reason === "missing"))
    throw error;
  const folders = await (await import("./commands/network/folders-here.ts")).allFoldersHere();
  if (folders.length === 0) throw error;
  const { actAsFolder } = await import("@conun/network-node/internal");
  for (const folder of folders.toReversed()) actAsFolder(folder);
  return open();
}

const found = new WeakMap<Context["config"], NetworkDefinition>();

/** The network of the configuration: a known one, with what the configuration says in its place. */
export async function networkOf({ config, out, signal }: Context): Promise<NetworkDefinition> {
  if (config.deployment !== undefined && config.rpc.length === 0) {
    throw cliError("USAGE", "--deployment needs an endpoint of its chain.", {
      hint: "Add --rpc.",
    });
  }
  const open = (): Promise<NetworkDefinition> => configuredNetwork(config, { ...noticesTo(out), signal });
  // Its members are asked once for a command; the local network may be started meanwhile.
  const network = found.get(config) ?? (await open().catch((error: unknown) => asValidator(error, open)));
  if (!found.has(config)) noteLab({ config }, await isLabNetwork(network, signal));
  if (network.members !== undefined) found.set(config, network);
  return network;
}

/** The external signer that the configuration names, if it names one. */
export async function externalSigner({ config, signal }: Context): Promise<Signer | undefined> {
  if (config.signer === undefined) return undefined;
  return connectExternalSigner(config.signer, { account: config.signer_account as Address | undefined, signal });
}

async function signerOf(
  context: Context,
  network: NetworkDefinition,
  wanted: ConnectOptions["signer"],
): Promise<Signer | undefined> {
  const { config } = context;
  const isLocal = network.deployment.chainId === LOCAL_CHAIN_ID;
  // Given none, the SDK would derive the development account's key.
  if (wanted === "none") return isLocal ? new VoidSigner(developmentAddress(0)) : undefined;
  await useFastCurve();
  const external = wanted === "optional" ? undefined : await externalSigner(context);
  if (external !== undefined) return external;
  if (config.wallet === undefined && config.signer === undefined && isLocal) return developmentSigner(0);
  if (wanted === "optional") return undefined;
  return unlockOnce(config.walletFile, () => unlockKeystore(config.walletFile, passwordSources(context)));
}

import { existsSync } from "node:fs";
import { roughAmount, roughCon } from "@conun/cli-kit/internal";
import { type Address, ConunError, LOCAL_CHAIN_ID } from "@conun/sdk";
import { type Conun, createKeystore, developmentAddress, keystoreAddress } from "@conun/sdk/node";
import { connect, externalSigner, networkOf } from "../connect.ts";
import type { Context } from "../globals.ts";
import { pairs } from "../output/output.ts";
import { newPasswordSources, passwordSources } from "../password.ts";
import { welcome } from "./wallet-fund.ts";

/** `conun wallet new`: makes a key and writes it, encrypted. */
export async function walletNew(context: Context): Promise<void> {
  const { walletFile } = context.config;
  const address = await createKeystore(walletFile, newPasswordSources(context));
  showWallet(context, address);
  await welcome(context, address);
}

/** `conun wallet show`: whose key it is, and what that account holds on the network, if the network answers. */
export async function walletShow(context: Context): Promise<void> {
  const { config } = context;
  const address = await ownAddress(context);
  const beside = await walletBeside(context);
  if (beside !== undefined) {
    context.out.note(
      `Using the local network's first development account, not the wallet ${beside}; pass --wallet ${config.walletFile} to use the wallet.`,
    );
  }
  const holds = await balances(context, address).catch((error: unknown) => {
    if (!(error instanceof ConunError)) throw error;
    context.out.note(`balances are unknown: ${error.message} ${error.hint}`);
    return undefined;
  });
  context.out.result(
    { ok: true, address, network: config.network, con: holds?.con ?? null, gas: holds?.gas ?? null },
    pairs([
      ["address", address],
      ["network", config.network],
      ["holds", holds && roughCon(holds.con, "down")],
      ["for gas", holds && gasText(holds)],
    ]),
  );
}

/** Address of the wallet that is there, and not used because it was not named on the local network. */
async function walletBeside(context: Context): Promise<Address | undefined> {
  const { wallet, signer, walletFile } = context.config;
  if (wallet !== undefined || signer !== undefined || !existsSync(walletFile) || !(await isLocal(context)))
    return undefined;
  return keystoreAddress(walletFile).catch(() => undefined); // it is not used: what is wrong with it can wait
}

/** The account of the configuration: the external signer's or the wallet's; on the local chain without a wallet the development account. */
export async function ownAddress(context: Context): Promise<Address> {
  const { config } = context;
  const external = await externalSigner(context);
  if (external !== undefined) return (await external.getAddress()) as Address;
  if (config.wallet === undefined && (await isLocal(context))) return developmentAddress(0);
  return keystoreAddress(config.walletFile, passwordSources(context));
}

/** Whether the configured network is the local one; it need not run. */
export async function isLocal(context: Context): Promise<boolean> {
  if (context.config.network === "local" && context.config.deployment === undefined) return true;
  return (await networkOf(context)).deployment.chainId === LOCAL_CHAIN_ID;
}

/** An account's CON and coins in wei, and whether the one pays for gas as the other does. */
interface Balances {
  readonly con: bigint;
  readonly gas: bigint;
  readonly paysInCon: boolean;
}

const gasText = ({ gas, paysInCon }: Balances): string =>
  paysInCon
    ? `${roughCon(gas, "down")} in addition; more CON is set aside automatically when needed`
    : `${roughAmount(gas, "down")} native tokens`;

async function balances(context: Context, address: Address): Promise<Balances> {
  await using conun = await connect(context, { signer: "optional" });
  return await balancesOf(conun, address);
}

export async function balancesOf(conun: Conun, address: Address): Promise<Balances> {
  const [con, gas] = await Promise.all([conun.balance(address), conun.client.provider.getBalance(address)]);
  return { con, gas, paysInCon: conun.client.deployment.exchange !== undefined };
}

/** What a command says that wrote the wallet. */
export function showWallet(context: Context, address: string): void {
  const { walletFile: path } = context.config;
  context.out.result(
    { ok: true, address, path },
    pairs([
      ["address", address],
      ["wallet", `${path} (encrypted; back up this file and its password)`],
    ]),
  );
  if (context.config.wallet === undefined && context.config.network === "local") {
    context.out.note(
      `On the local network, a development account signs by default; pass --wallet ${path} to use this wallet.`,
    );
  }
}

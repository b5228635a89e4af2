import type { Address } from "@conun/sdk";
import { withInvitation } from "@conun/sdk/members";
import type { Eip1193Provider } from "ethers";
import { shortHex } from "../core/format.ts";
import type { Network } from "../data/network.ts";
import { walletWords as t } from "../text/wallet.ts";
import { type BrowserWallet, findWallets, type WalletProvider } from "./announced.ts";
import { connection, use } from "./connection.ts";
import { Gone } from "./failure.ts";
import { tell } from "./told.tsx";

/** Of EIP-3085: the wallet does not know the chain that it shall switch to. */
const CHAIN_UNKNOWN = 4902;

/** The account that a wallet names, with the letters by which a mistyped address is noticed. */
async function accountIn(answer: unknown): Promise<Address | undefined> {
  const [first] = Array.isArray(answer) ? answer : [];
  const known = connection.value?.address;
  if (typeof first !== "string") return undefined;
  if (known?.toLowerCase() === first.toLowerCase()) return known;
  return (await import("@conun/sdk")).address(first);
}

const followed = new WeakSet<WalletProvider>();

/** Takes over what the reader changes in the wallet: another account, or none for this page any more. */
function follow({ id, provider }: BrowserWallet): void {
  if (followed.has(provider)) return;
  followed.add(provider);
  provider.on?.("accountsChanged", async (answer) => {
    const address = await accountIn(answer);
    const used = connection.value;
    if (used?.wallet !== id || used.address === address) return;
    use(address && { ...used, address });
    tell(address === undefined ? t.disconnected : t.switched(shortHex(address)));
  });
}

/** Asks a wallet for its account, which asks the reader, and uses that. */
export async function useWallet(wallet: BrowserWallet, unnamed: string): Promise<void> {
  const address = await accountIn(await wallet.provider.request({ method: "eth_requestAccounts" }));
  if (address === undefined) return;
  follow(wallet);
  use({ address, kind: "browser", name: wallet.name || unnamed, wallet: wallet.id });
}

const isUsed = ({ id }: BrowserWallet): boolean => id === connection.value?.wallet;

/** Takes up the wallet of the last visit without a question: what it says of its account counts from now on. */
export async function resume(): Promise<void> {
  const wallet = (await findWallets()).find(isUsed);
  if (wallet === undefined) return;
  follow(wallet);
  await take(await wallet.provider.request({ method: "eth_accounts" }));
}

/** The wallet that is used, opened: it asks the reader where it is locked. Throws a Gone if the browser lacks it. */
export async function usedWallet(): Promise<BrowserWallet> {
  const wallet = (await findWallets()).find(isUsed);
  if (wallet === undefined) throw new Gone("WALLET_GONE");
  follow(wallet);
  await take(await wallet.provider.request({ method: "eth_requestAccounts" }));
  return wallet;
}

async function take(answer: unknown): Promise<void> {
  const address = await accountIn(answer);
  const used = connection.value;
  if (used !== undefined && address !== undefined && address !== used.address) use({ ...used, address });
}

const codeOf = (error: unknown): unknown => {
  const { code, data } = (error ?? {}) as { code?: unknown; data?: { originalError?: { code?: unknown } } };
  return data?.originalError?.code ?? code;
};

/** The wallet, which is told of the network where it does not know it (EIP-3085). */
export function introduced({ provider }: BrowserWallet, network: Network): Eip1193Provider {
  const symbol = network.coin ?? "ETH";
  const explorer = network.explorer === undefined ? undefined : new URL(network.explorer).origin;
  const chain = {
    chainId: `0x${network.chainId.toString(16)}`,
    chainName: network.name,
    nativeCurrency: { name: symbol, symbol, decimals: 18 },
    rpcUrls: network.rpc.map(withInvitation),
    ...(explorer === undefined ? {} : { blockExplorerUrls: [explorer] }),
  };
  return {
    async request(call) {
      try {
        return await provider.request(call);
      } catch (error) {
        if (call.method !== "wallet_switchEthereumChain" || codeOf(error) !== CHAIN_UNKNOWN) throw error;
        await provider.request({ method: "wallet_addEthereumChain", params: [chain] });
        return provider.request(call);
      }
    },
  };
}

import type { Eip1193Provider } from "ethers";

/** A wallet that the browser has, as it presents itself (EIP-6963). */
export interface BrowserWallet {
  /** By which it is found again on the next visit. */
  readonly id: string;
  readonly name: string;
  /** A data: address of its picture. */
  readonly icon: string | undefined;
  readonly provider: WalletProvider;
}

/** How wallets are talked to (EIP-1193). */
export interface WalletProvider extends Eip1193Provider {
  on?(event: string, listener: (value: unknown) => void): void;
}

interface Announcement {
  readonly info?: {
    readonly rdns?: unknown;
    readonly uuid?: unknown;
    readonly name?: unknown;
    readonly icon?: unknown;
  };
  readonly provider?: WalletProvider;
}

/** Id of a wallet that is there, but does not announce itself. */
const UNANNOUNCED = "window.ethereum";
/** Milliseconds that wallets take to announce themselves; most do so at once. */
const ANNOUNCING_MS = 150;

const text = (value: unknown, most: number): string => (typeof value === "string" ? value.slice(0, most) : "");

function walletOf({ info, provider }: Announcement): BrowserWallet | undefined {
  if (typeof provider?.request !== "function") return undefined;
  const name = text(info?.name, 60);
  const icon = text(info?.icon, 500_000);
  const id = text(info?.rdns, 200) || name;
  return id === "" ? undefined : { id, name, icon: icon.startsWith("data:image/") ? icon : undefined, provider };
}

/** The browser's wallets, in the order in which they answer. */
export async function findWallets(): Promise<readonly BrowserWallet[]> {
  const found = new Map<string, BrowserWallet>();
  const hear = (event: Event): void => {
    const wallet = walletOf((event as CustomEvent<Announcement>).detail ?? {});
    if (wallet !== undefined && !found.has(wallet.id)) found.set(wallet.id, wallet);
  };
  addEventListener("eip6963:announceProvider", hear);
  dispatchEvent(new Event("eip6963:requestProvider"));
  await new Promise((resolve) => setTimeout(resolve, ANNOUNCING_MS));
  removeEventListener("eip6963:announceProvider", hear);
  const { ethereum } = globalThis as { readonly ethereum?: WalletProvider };
  if (found.size > 0 || typeof ethereum?.request !== "function") return [...found.values()];
  return [{ id: UNANNOUNCED, name: "", icon: undefined, provider: ethereum }];
}

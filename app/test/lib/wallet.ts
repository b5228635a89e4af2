import { developmentAddress, developmentSigner } from "@conun/sdk/node";
import { JsonRpcProvider, type TransactionRequest, Wallet } from "ethers";
import type { Page } from "playwright-core";

export interface TestWalletOptions {
  /** Address of the chain. */
  readonly rpc: string;
  /** Account that the wallet has first: it has the keys of all that the local chain funds. */
  readonly address: string;
  /** The key of that account, if the wallet is to have no other. */
  readonly privateKey?: string;
  /** Id of the chain that the wallet is on first, where that is another one than the page's. */
  readonly chainId?: number;
  /** Whether it has to be told of the page's chain before it can switch there. */
  readonly isNew?: boolean;
}

/** What the reader of a test does in the wallet, and what the page asked of it. */
export interface TestWallet {
  /** Says no to whatever is asked next, or yes again. */
  refuse(isRefused: boolean): Promise<void>;
  useAccount(address: string | undefined): Promise<void>;
  /** Methods that the page called, in order. */
  calls(): Promise<readonly string[]>;
}

interface Inside {
  refused: boolean;
  readonly calls: string[];
  use(address: string | undefined): void;
}
type WithWallet = typeof globalThis & {
  testWallet: Inside;
  testWalletSigns(method: string, params: unknown): Promise<string>;
};

const ACCOUNTS = 20;

/**
 * A wallet that announces itself to the page by EIP-6963 as those of people do, and agrees to everything.
 *
 * @example
 * const { page } = await stage.page("#/me", { before: (page) => installWallet(page, { rpc, address }) });
 * await walletOf(page).refuse(true);
 */
export async function installWallet(page: Page, options: TestWalletOptions): Promise<void> {
  await page.exposeFunction("testWalletSigns", (method: string, params: unknown) =>
    method === "eth_sendTransaction" ? send(options, params) : signTyped(options, params),
  );
  await page.addInitScript(wallet, options);
}

function keyOf(address: string, privateKey: string | undefined): Wallet {
  if (privateKey !== undefined) return new Wallet(privateKey);
  for (let index = 0; index < ACCOUNTS; index++) {
    if (developmentAddress(index).toLowerCase() === address.toLowerCase()) return developmentSigner(index);
  }
  throw new Error(`the wallet has no key of ${address}`);
}

/** Chooses number and fees, as wallets do. @returns the hash. */
async function send({ rpc, privateKey }: TestWalletOptions, params: unknown): Promise<string> {
  const [{ from, to, data, value, gas }] = params as [{ from: string; gas?: string } & Required<TransactionRequest>];
  const provider = new JsonRpcProvider(rpc);
  try {
    return (
      await keyOf(from, privateKey)
        .connect(provider)
        .sendTransaction({ to, data, value, gasLimit: gas ?? null })
    ).hash;
  } finally {
    provider.destroy();
  }
}

function signTyped({ privateKey }: TestWalletOptions, params: unknown): Promise<string> {
  const [address, text] = params as [string, string];
  const {
    domain,
    types: { EIP712Domain: _, ...types },
    message,
  } = JSON.parse(text);
  return keyOf(address, privateKey).signTypedData(domain, types, message);
}

export function walletOf(page: Page): TestWallet {
  return {
    refuse: (isRefused) =>
      page.evaluate((value) => {
        (globalThis as WithWallet).testWallet.refused = value;
      }, isRefused),
    useAccount: (address) => page.evaluate((value) => (globalThis as WithWallet).testWallet.use(value), address),
    calls: () => page.evaluate(() => [...(globalThis as WithWallet).testWallet.calls]),
  };
}

/** Runs in the page, before the app: so it uses nothing from outside of itself. */
function wallet({ rpc, address, chainId, isNew = false }: TestWalletOptions): void {
  const listeners = new Map<string, Set<(value: unknown) => void>>();
  const emit = (event: string, value: unknown): void => {
    for (const listener of listeners.get(event) ?? []) listener(value);
  };
  const ask = async (method: string, params: unknown): Promise<unknown> => {
    const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params: params ?? [] });
    const response = await fetch(rpc, { method: "POST", headers: { "content-type": "application/json" }, body });
    const { result, error } = await response.json();
    if (error !== undefined) throw Object.assign(new Error(error.message), error);
    return result;
  };
  const fail = (code: number, message: string): never => {
    throw Object.assign(new Error(message), { code });
  };
  const decided = /^(eth_requestAccounts|eth_send|eth_sign|personal_sign|wallet_)/;
  let account: string | undefined = address;
  let connected = false;
  let chain = chainId === undefined ? undefined : `0x${chainId.toString(16)}`;
  let known = !isNew;
  const inside: Inside = {
    refused: false,
    calls: [],
    use(next) {
      account = next;
      emit("accountsChanged", next === undefined ? [] : [next]);
    },
  };
  const accounts = (): string[] => (account === undefined ? [] : [account]);
  const provider = {
    on: (event: string, listener: (value: unknown) => void) => {
      listeners.set(event, (listeners.get(event) ?? new Set()).add(listener));
    },
    removeListener: (event: string, listener: (value: unknown) => void) => listeners.get(event)?.delete(listener),
    async request({ method, params }: { method: string; params?: unknown }): Promise<unknown> {
      inside.calls.push(method);
      if (inside.refused && decided.test(method)) fail(4001, "User rejected the request.");
      switch (method) {
        case "eth_requestAccounts":
          connected = true;
          sessionStorage.setItem("test-wallet", "connected");
          return accounts();
        case "eth_accounts":
          connected ||= sessionStorage.getItem("test-wallet") !== null;
          return connected ? accounts() : [];
        case "eth_chainId":
          return chain ?? ask(method, params);
        case "wallet_addEthereumChain":
          known = true;
          return null;
        case "wallet_switchEthereumChain":
          if (!known) fail(4902, "Unrecognized chain ID.");
          chain = undefined;
          return null;
        case "eth_sendTransaction":
        case "eth_signTypedData_v4":
          return (globalThis as WithWallet).testWalletSigns(method, params);
        default:
          return ask(method, params);
      }
    },
  };
  const picture =
    "data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 2 2'%3E%3Crect width='2' height='2' fill='teal'/%3E%3C/svg%3E";
  const info = { uuid: crypto.randomUUID(), rdns: "test.wallet", name: "Test Wallet", icon: picture };
  const detail = Object.freeze({ info: Object.freeze(info), provider });
  const announce = (): boolean => dispatchEvent(new CustomEvent("eip6963:announceProvider", { detail }));
  addEventListener("eip6963:requestProvider", announce);
  announce();
  (globalThis as WithWallet).testWallet = inside;
}

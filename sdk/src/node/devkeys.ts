import { HDNodeWallet, type Provider, Wallet } from "ethers";
import { LOCAL_CHAIN_ID } from "../client/client.ts";
import { failure } from "../errors/failure.ts";
import type { Address } from "../protocol/primitives.ts";

/** The mnemonic that anvil, Hardhat and others start their development chains with. Everybody knows it. */
const MNEMONIC = "test test test test test test test test test test test junk";
/** Its first account, which most commands ask for: deriving a key takes a fifth of a short command's time. */
const FIRST = "0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266";
/** Accounts of the mnemonic that count as known. */
const KNOWN = 100;
/** The first four digits of their addresses. Deriving them all takes a quarter of a second, so only a match does that. */
const PREFIXES = `
  f39f 7099 3c44 90f7 15d3 9965 976e 14dc 2361 a0ee bcd4 71be fabb 1cbd df3e cd3b 2546 bda5 dd2f 8626
  09db 0248 0813 5e66 6109 df37 553b 87bd 40fc 9dcc 1bcb 8263 cf2d 86c5 1aac 2f4f 1003 9eaf 11e8 7d86
  9ef6 08a2 e141 4b23 c004 5eb1 7ebb 3c3e 3530 d4a1 ee7f 145e d6a0 042a a0ec e8b1 ab70 0d80 1c87 4779
  c054 73b3 2651 924b 6449 2625 dfd9 63c3 9394 344d f23e 6d69 f0ce 011b d906 54cc a119 e74c 7df8 9e12
  586b 9a50 bc81 586a ccdd f0ee 4edf 492c e5d3 71f2 e774 6c8e 48fa 16ad 2253 cbdc bc5b 0536 fe0f 98d0`;

let addresses: Set<string> | undefined;
const keys = new Map<number, string>();

/** Whether an account's key is publicly known, because development chains use it. */
export function isDevelopmentKey(address: string): boolean {
  if (!PREFIXES.includes(address.slice(2, 6).toLowerCase())) return false;
  if (addresses === undefined) {
    const parent = HDNodeWallet.fromPhrase(MNEMONIC, "", "m/44'/60'/0'/0");
    addresses = new Set(Array.from({ length: KNOWN }, (_, i) => parent.deriveChild(i).address.toLowerCase()));
  }
  return addresses.has(address.toLowerCase());
}

/** Refuses publicly known keys on every chain but the local one. Throws `KEY_PUBLIC`. */
export function assertKeyAllowed(address: string, chainId: number): void {
  if (chainId !== LOCAL_CHAIN_ID && isDevelopmentKey(address)) {
    const message = `The key of ${address} is publicly known, and chain ${chainId} is not the local chain.`;
    throw failure("KEY_PUBLIC", message, { details: { address, chainId } });
  }
}

/** One of the accounts that a local chain funds; for the local chain only. @param index From 0. */
export function developmentSigner(index: number, provider?: Provider): Wallet {
  const privateKey = keys.get(index) ?? HDNodeWallet.fromPhrase(MNEMONIC, "", `m/44'/60'/0'/0/${index}`).privateKey;
  keys.set(index, privateKey);
  return new Wallet(privateKey, provider ?? null);
}

/** The address of {@link developmentSigner}. */
export function developmentAddress(index: number): Address {
  return (index === 0 ? FIRST : developmentSigner(index).address) as Address;
}

import type { Address } from "./deployment.ts";

/** Where x402's clients look for its contracts, on every chain. */
export const X402_ADDRESSES = {
  channels: "0x4020074e9dF2ce1deE5A9C1b5c3f541D02a10003",
  channelCollector3009: "0x4020806089470a89826cB9fB1f4059150b550004",
  channelCollectorPermit2: "0x4020425FAf3B746C082C2f942b4E5159887B0005",
  escrow: "0xf96815976523E00e65Be8f34cA5e64b4f41EB19c",
  escrowCollector3009: "0x8612dfdc421f80336cd14E8EF9cb1E765dB5ab88",
  escrowCollectorPermit2: "0xD69831Aed5bfe262067ec4c751f4F830EcdD446e",
  escrowCollectorRefund: "0x7a03443724d14798c4AB4622F1DAAcA761Fea486",
  exactProxy: "0x402085c248EeA27D92E8b30b2C58ed07f9E20001",
  permit2: "0x000000000022D473030F116dDEE9F6B43aC78BA3",
  multicall: "0xcA11bde05977b3631167028862bE2a173976CA11",
} as const satisfies Record<string, Address>;

/** CONPAY's own contracts. */
export interface PayAddresses {
  readonly lines: Address;
  readonly lists: Address;
}

/** Where local chains and networks of one's own have them. Nobody has a key to these, on any chain. */
export const PLACED_PAY: PayAddresses = {
  lines: "0x0000000000000000000000000000000000402001",
  lists: "0x0000000000000000000000000000000000402002",
};

/** Where CONPAY's contracts are on a deployment's chain, if it has them: only their code there tells. */
export const payAddressesOf = ({
  payLines,
  payLists,
}: {
  readonly payLines?: Address | undefined;
  readonly payLists?: Address | undefined;
}): PayAddresses => ({
  lines: payLines ?? PLACED_PAY.lines,
  lists: payLists ?? PLACED_PAY.lists,
});

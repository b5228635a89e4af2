import { getCreateAddress } from "ethers";
import type { Address } from "./deployment.ts";

/** The address of the `WorkerPools` that a market's constructor deployed. For a market of version 1, it has no code. */
export const poolsAddressOf = (market: string): Address => getCreateAddress({ from: market, nonce: 2 }) as Address;

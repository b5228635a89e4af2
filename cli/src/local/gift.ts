import { con } from "@conun/sdk";
import { parseEther } from "ethers";

/** What an account gets to try things with on a local network: CON, and coins for gas. */
export const GIFT = con("10000");
export const COINS = parseEther("10");

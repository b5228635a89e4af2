import type { ClientDeployment, Exchanged } from "@conun/sdk";
import { conText } from "./output.ts";

/** What follows an amount of the coin that pays for gas and bonds. */
export const coinName = ({ exchange }: ClientDeployment): string =>
  exchange === undefined ? "of the native token" : "CON";

/** Tells that the SDK has exchanged CON for a transaction. */
export const topUpText = ({ amount }: Exchanged): string =>
  `${conText(amount)} are set aside for gas; \`conun wallet exchange back\` returns what is left of it.`;

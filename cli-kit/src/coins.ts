import type { ClientDeployment, Exchanged } from "@conun/sdk/internal";
import { roughCon } from "./amounts.ts";
import type { Output } from "./output.ts";

/** What follows an amount of the coin that pays for gas and bonds. */
export const coinName = ({ exchange }: ClientDeployment): string =>
  exchange === undefined ? "of the native token" : "CON";

/** Tells that the SDK has exchanged CON for a transaction. */
const topUpText = ({ amount }: Exchanged): string =>
  `About ${roughCon(amount)} are set aside for gas, and more when needed; \`conun wallet exchange back\` returns what is left of it.`;

/** Reports only the first exchange: a small balance is exchanged bit by bit, before several transactions. */
export function noteFirstTopUp(out: Pick<Output, "note">): (exchanged: Exchanged) => void {
  let isNoted = false;
  return (exchanged) => {
    if (!isNoted) out.note(topUpText(exchanged));
    isNoted = true;
  };
}

/** What is done for a till on another device. */
import type { Client } from "../../client/client.ts";
import type { WriteOptions } from "../../client/write.ts";
import { min } from "../../protocol/amounts.ts";
import type { Hex } from "../../protocol/primitives.ts";
import { linesContract, onChain, readLine, venueOf } from "../chain.ts";
import { decodeTakings, readTillRequest } from "../codes/codes.ts";
import type { Abortable } from "../hub/client.ts";
import { signWith, walletOf } from "../hub/wallet.ts";
import { lineId, lineMessage, typedData } from "../messages.ts";

/**
 * Has a merchant's wallet sign a new till's request, which {@link readTillRequest} shows. That till can then sell in the
 * merchant's name, and refund what it has taken.
 *
 * @throws ConunError `PAY_CODE_INVALID`, `PAY_DENIED`.
 */
export async function approveTill(wallet: Client, request: string, { signal }: Abortable = {}): Promise<Hex> {
  const line = readTillRequest(request);
  return signWith(walletOf(wallet, line.chainId, line.merchant), typedData(lineMessage(venueOf(wallet), line)), signal);
}

/**
 * Has a till's takings paid to its merchant without the hub, by any account that has coins.
 *
 * @param code What `Till.exportTakings` gave.
 * @returns What was due; zero if the merchant has had it all, and then nothing is sent.
 * @throws ConunError `PAY_CODE_INVALID`, `PAY_REVERTED`.
 */
export async function collectTakings(sender: Client, code: string, options: WriteOptions = {}): Promise<bigint> {
  const takings = decodeTakings(code);
  const id = lineId(venueOf(onChain(sender, takings.chainId)), takings);
  const { covered, paid } = await readLine(sender, id, 0, options.signal);
  const due = min(takings.total, covered) - paid;
  if (due <= 0n) return 0n;
  await linesContract(sender).write("collect", [takings, takings], options);
  return due;
}

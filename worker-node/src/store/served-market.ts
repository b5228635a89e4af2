import { earlierDeployments } from "@conun/contracts/internal";
import { type Address, LOCAL_CHAIN_ID, sameAddress } from "@conun/sdk";
import type { ClientDeployment } from "@conun/sdk/internal";
import { CURSOR } from "../chain/bookmark.ts";
import { workerError } from "../errors.ts";
import { CHAIN } from "./chain-mark.ts";
import type { Notes } from "./notes.ts";

const MARKET = "market";

/**
 * The deployment of the market that a journal is about. After an upgrade that is the old market, until the worker has left
 * it. A new journal begins with the current market.
 *
 * @throws WorkerError JOURNAL_OF_OTHER_CHAIN if the journal's market is not among them.
 */
export function servedDeployment(notes: Notes, newest: ClientDeployment): ClientDeployment {
  const all = [...earlierDeployments(newest), newest];
  const noted = notes.get<Address>(MARKET)?.value;
  if (noted === undefined) {
    // Without the note, a journal that was used dates from before the first upgrade.
    return notes.get(CHAIN) === undefined ? newest : (all[0] as ClientDeployment);
  }
  const served = all.find(({ market }) => sameAddress(market, noted));
  if (served !== undefined || newest.chainId === LOCAL_CHAIN_ID) return served ?? newest;
  throw workerError(
    "JOURNAL_OF_OTHER_CHAIN",
    `The journal is about the market ${noted}, which this deployment does not list.`,
    {
      hint: "Use the network's newest deployment; with a private network, name a validator by its URL.",
    },
  );
}

/** Records which market the journal is about, if that is not the network's first. */
export function noteMarket(notes: Notes, { market, previous }: ClientDeployment): void {
  if (previous !== undefined) notes.set(MARKET, market);
}

/** Has the next start serve a newer market, and read it from its beginning. */
export function leaveFor(notes: Notes, newest: ClientDeployment): void {
  notes.delete(CURSOR);
  noteMarket(notes, newest);
}

// `TokenSale` and `VestingVault`, as their storage tells.

import { timeText } from "@conun/cli-kit/internal";
import type { Address } from "@conun/sdk";
import { sum } from "@conun/sdk/internal";
import { networkError } from "../../errors.ts";
import { addressIn, entryOf, field } from "../proof/slots.ts";
import { unproved } from "../proof/state.ts";
import type { Claim, Holding } from "./claim.ts";
import { immutableAt, recognise } from "./code.ts";

const SALE = { successor: 3n, times: 4n, caps: 5n, sums: 10n, purchases: 15n } as const;
const VAULT = { owner: 0n, released: 2n } as const;
/** Bytes of a vault's code at which these stand. */
const IMMUTABLES = { sale: 1289, offset: 705, duration: 635, steps: 282 } as const;
/** Marks a purchase that is claimed. */
const CLAIMED = 1n << 95n;

async function saleAt({ state, time }: Holding, sale: Address) {
  const slots = [SALE.successor, SALE.times, SALE.caps, SALE.sums];
  const [successor = 0n, times = 0n, caps = 0n, sums = 0n] = await state.words(sale, slots);
  const [closes, sold] = [field(times, 10, 5), field(sums, 0, 12)];
  if (time < closes && sold > 0n) {
    const hint = `Take a block after its end, ${timeText(Number(closes))}.`;
    throw networkError("TOKEN_UNFIT", "The sale is open: whether its buyers get CON is not decided.", { hint });
  }
  return {
    sold,
    hasFailed: time >= closes && field(sums, 12, 12) < field(caps, 0, 16),
    // Where governance has not set it, it is the latest that it could be.
    listing: field(sums, 24, 5) || closes + field(times, 19, 4),
    lock: field(times, 15, 4),
    successor: field(successor, 0, 20),
    followedAt: field(successor, 20, 5),
  };
}

/** What was bought and not claimed, with its lock. */
export async function saleClaims(holding: Holding): Promise<Claim[]> {
  const { state, contract, accounts, balance } = holding;
  const { sold, hasFailed, listing, lock } = await saleAt(holding, contract);
  if (hasFailed) return [{ what: "not sold, as the sale has failed", amount: balance }];
  const slots = accounts.map((buyer) => entryOf(SALE.purchases, buyer));
  const bought = (await state.words(contract, slots)).map((word) => field(word, 0, 12));
  if (sum(bought.map((con) => con % CLAIMED)) !== sold) throw unproved("A buyer of the sale is left out.");
  const calendar = { released: 0n, start: listing + lock, duration: 0n, steps: 0n };
  const claims = accounts.flatMap((owner, index) => {
    const amount = bought[index] as bigint;
    return amount >= CLAIMED ? [] : [{ owner, what: "bought", amount, lock: { total: amount, ...calendar } }];
  });
  return [...claims, { what: "not sold", amount: balance - sum(claims.map(({ amount }) => amount)) }];
}

/** As `TokenSale.listing`; undefined where a sale has failed and none follows it. */
async function listingOf(holding: Holding, sale: Address): Promise<bigint | undefined> {
  if ((await recognise(holding.state, sale, holding.token)) !== "sale") throw unproved(`${sale} is not a sale.`);
  const { hasFailed, listing, successor, followedAt } = await saleAt(holding, sale);
  if (!hasFailed) return listing;
  const later = successor === 0n ? undefined : await listingOf(holding, addressIn(successor));
  return later === undefined || later > followedAt ? later : followedAt;
}

/** What a vault has not released, with its calendar. */
export async function vaultClaims(holding: Holding): Promise<Claim[]> {
  const { state, contract, token, balance: amount } = holding;
  const code = await state.code(contract);
  const fixed = (name: keyof typeof IMMUTABLES): bigint => immutableAt(code, IMMUTABLES[name]);
  const listing = await listingOf(holding, addressIn(fixed("sale")));
  if (listing === undefined) return [{ what: "without dates, as the sale has failed", amount }];
  const [owner = 0n, released = 0n] = await state.words(contract, [VAULT.owner, entryOf(VAULT.released, token)]);
  const calendar = { start: listing + fixed("offset"), duration: fixed("duration"), steps: fixed("steps") };
  return [
    { owner: addressIn(owner), what: "vesting", amount, lock: { total: amount + released, released, ...calendar } },
  ];
}

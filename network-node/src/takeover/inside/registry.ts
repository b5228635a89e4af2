// `WorkerRegistry`, as its storage tells.
import { fromUnits } from "@conun/sdk";
import { sum } from "@conun/sdk/internal";
import { entryOf, field, itemsOf } from "../proof/slots.ts";
import { unproved } from "../proof/state.ts";
import type { Claim, Holding } from "./claim.ts";

const REGISTRY = { totals: 2n, quarantine: 3n, pools: 5n, accounts: 7n, unbondings: 8n } as const;

/** Stake, and stake on its way out. What was slashed is nobody's. */
export async function registryClaims({ state, contract, accounts }: Holding): Promise<Claim[]> {
  // Each of these words begins with its units.
  const unitsAt = async (slots: readonly bigint[]) =>
    (await state.words(contract, slots)).map((word) => field(word, 0, 7));
  const totals = await state.word(contract, REGISTRY.totals);
  const staked = await unitsAt(accounts.map((owner) => entryOf(REGISTRY.accounts, owner)));
  const arrays = accounts.map((owner) => entryOf(REGISTRY.unbondings, owner));
  const lengths = await state.words(contract, arrays);
  const leaving = await Promise.all(arrays.map((array, index) => unitsAt(itemsOf(array, lengths[index] as bigint))));
  const slashes = Array.from({ length: Number(field(totals, 18, 6)) }, (_, index) => BigInt(index + 1));
  const resting = slashes.flatMap((id) => [entryOf(REGISTRY.quarantine, id), entryOf(REGISTRY.pools, id)]);
  const slashed = sum(await unitsAt(resting));
  if (sum(staked) !== field(totals, 0, 7) || sum(leaving.flat()) + slashed !== field(totals, 7, 7)) {
    throw unproved("An owner of stake is left out.");
  }
  const claims = accounts.map((owner, index) => {
    return { owner, what: "stake", amount: fromUnits((staked[index] as bigint) + sum(leaving[index] as bigint[])) };
  });
  return [...claims, { what: "slashed stake", amount: fromUnits(slashed) }];
}

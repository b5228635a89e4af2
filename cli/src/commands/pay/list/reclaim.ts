import type { Context } from "../../../globals.ts";
import { confirmSpending } from "../../job/plan/confirm.ts";
import { openSession, termsOf } from "./session.ts";

/** `conun pay list reclaim`. */
export async function listReclaim(context: Context, name: string): Promise<void> {
  const { out, signal, dryRun } = context;
  await using session = await openSession(context, dryRun ? "none" : "required");
  const { id: list, terms } = await termsOf(session, name, signal);
  const [left, money] = await Promise.all([session.lists.reclaimable(terms, { signal }), session.money(terms.token)]);
  if (left === 0n) return out.result({ ok: true, list, amount: 0n }, "Nothing is left of this list.");
  if (dryRun)
    return out.result(
      { ok: true, dryRun, list, amount: left },
      `${money(left)} would be reclaimed\nnothing was sent (--dry-run)`,
    );
  await confirmSpending(
    context,
    `Reclaim ${money(left)}? Recipients who have not claimed yet will get nothing.`,
    false,
  );
  const { amount, receipt } = await session.lists.reclaim(terms, { signal });
  out.result({ ok: true, list, amount, transaction: receipt?.hash }, `${money(amount)} reclaimed`);
}

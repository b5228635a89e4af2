import { failure } from "../errors/failure.ts";
import type { Client } from "./client.ts";

/**
 * Refuses new work, which is posting a job or claiming a batch, on an outdated market.
 *
 * @throws ConunError `MARKET_OUTDATED`.
 */
export function requireCurrentMarket({ deployment }: Pick<Client, "deployment">): void {
  if (!deployment.isOutdated) return;
  throw failure("MARKET_OUTDATED", `The market ${deployment.market} is outdated, and takes no new work.`);
}

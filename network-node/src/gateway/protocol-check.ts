// Keeps programs of another protocol from starting new work: docs/design/protocol.md.
import { protocolMismatch } from "@conun/sdk/internal";
import { ALLOWANCE_METHOD } from "@conun/sdk/protocol";
import { denied } from "../access/denied.ts";
import { MARKET } from "../access/read-ledger.ts";
import type { Call } from "./calls.ts";
import type { Queued } from "./steps.ts";

const CLAIMS = new Set<string>();
MARKET.forEachFunction(({ name, selector }) => name.startsWith("claim") && CLAIMS.add(selector));

/**
 * Whether a call claims a batch, or asks for a job's budget on a closed network. Only CONUN's programs send these. A posting
 * cannot be checked, because wallets send postings too, without a number.
 */
function startsWork({ json, terms }: Queued): boolean {
  if (terms !== undefined) return CLAIMS.has(terms.selector);
  const { method, params } = JSON.parse(json) as Call;
  return method === ALLOWANCE_METHOD && Object(params[0]).purpose === "job";
}

/**
 * @param protocol The request's protocol header.
 * @throws Refusal, which names the machine to upgrade.
 */
export function requireSameProtocol(call: Queued, protocol: unknown): void {
  const mismatch = protocolMismatch(protocol, { own: "the validator", peer: "this machine" });
  if (mismatch !== undefined && startsWork(call)) throw denied(mismatch);
}

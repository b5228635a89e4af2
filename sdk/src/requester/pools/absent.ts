import type { Address } from "../../protocol/primitives.ts";
import { fetchHeartbeats } from "../../storage/http/heartbeats.ts";
import { parseManifestUri } from "../../storage/manifest-uri.ts";
import { livenessOf, newestReport } from "../../storage/service/heartbeat.ts";
import { decodeReport } from "../../storage/service/worker-report.ts";

/** The workers that are offline, or report that they take no work now. One of which nothing is known is not absent. */
export async function absentAmong(
  { hint }: { readonly hint: string },
  operators: readonly Address[],
  signal: AbortSignal | undefined,
): Promise<Set<Address>> {
  const heartbeats = await fetchHeartbeats(parseManifestUri(hint).providers, operators, { withReports: true, signal });
  const isAbsent = (operator: Address): boolean => {
    const records = heartbeats.get(operator) ?? [];
    const { state = "undisclosed" } = decodeReport(newestReport(records) ?? "") ?? {};
    return livenessOf(records).status === "offline" || (state !== "ready" && state !== "undisclosed");
  };
  return new Set(operators.filter(isAbsent));
}

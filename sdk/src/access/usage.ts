import { fetchWithCredentials } from "../credentials.ts";
import { failure } from "../errors/failure.ts";
import { USAGE_PATH, type UsageReport } from "../protocol/access.ts";
import { refusalIn } from "../rpc/refusals.ts";

const TIMEOUT_MS = 15_000;

/**
 * Quotas and usage from the first of these validators that answers: a user's own, or all users' for a validator.
 * They cover each user's current quota period, or a `month` such as `2027-01`.
 *
 * @throws ConunError `INVITATION_REFUSED`, `NETWORK_UNREACHABLE`.
 */
export async function getUsage(
  validators: readonly string[],
  { month, signal }: { readonly month?: string | undefined; readonly signal?: AbortSignal | undefined } = {},
): Promise<UsageReport> {
  let refusal: Error | undefined;
  for (const url of validators) {
    try {
      const response = await fetchWithCredentials(
        `${url}${USAGE_PATH}${month === undefined ? "" : `?month=${month}`}`,
        {
          signal: AbortSignal.any([AbortSignal.timeout(TIMEOUT_MS), ...(signal ? [signal] : [])]),
        },
      );
      const report = (await response.json()) as UsageReport;
      if (response.ok && Array.isArray(report.users)) return report;
      refusal ??= refusalIn(response.status, (name) => response.headers.get(name));
    } catch {
      signal?.throwIfAborted();
    }
  }
  const hint = "Check that the validators run a release with invitations, and have caught up with the chain.";
  throw refusal ?? failure("NETWORK_UNREACHABLE", `No validator reports usage: ${validators.join(", ")}.`, { hint });
}

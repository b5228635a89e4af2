// What clients and the validators of a closed network exchange: docs/design/network.md, "Closed networks".

/** The header of a 401 response that names the reason. */
export const ACCESS_HEADER = "conun-access";
/** The reasons for which a closed network refuses a request, with their messages. */
export const ACCESS_REFUSALS = {
  missing: "This network is closed: an invitation is needed.",
  unknown: "This network has issued no such invitation.",
  expired: "The invitation has expired.",
  revoked: "The invitation was revoked.",
} as const;

/** Why a validator does not admit the caller, if that is what a response says. */
export function accessRefusalIn(
  status: number,
  header: (name: string) => string | null | undefined,
): { readonly reason: string; readonly message: string } | undefined {
  const reason = status === 401 ? (header(ACCESS_HEADER) ?? "") : "";
  if (!Object.hasOwn(ACCESS_REFUSALS, reason)) return undefined;
  return { reason, message: ACCESS_REFUSALS[reason as keyof typeof ACCESS_REFUSALS] };
}

/** A worker sets this header on its uploads, which then count against its output quota. */
export const OUTPUTS_HEADER = "conun-outputs";

/** The JSON-RPC method by which a user draws CON. Parameter: `{ account, purpose, amount, dryRun? }`. */
export const ALLOWANCE_METHOD = "conun_allowance";
export type AllowancePurpose = "job" | "stake" | "gas";
/** The JSON-RPC method by which a future validator registers its CometBFT node id, so that it may follow the chain. */
export const FOLLOW_METHOD = "conun_follow";
/** The JSON-RPC error code of a request that the invitation's terms do not allow. */
export const QUOTA_ERROR = -32050;

/** The path at which a validator reports usage. */
export const USAGE_PATH = "/access/usage";

/** The answer to `conun_allowance`. */
export interface AllowanceGrant {
  /** Of the transfer, if there was one. */
  readonly hash?: string;
  readonly wouldSend?: true;
  /** For a job that needs no transfer: the largest budget that the compute quota would allow. */
  readonly available?: string;
}

/** One user's quotas and usage. Amounts of CON are wei in decimal digits; times are ISO 8601; null means no limit. */
export interface UserUsage {
  readonly name: string;
  readonly state: "active" | "expired" | "revoked";
  readonly expires: string | null;
  readonly per: "day" | "week" | "month";
  /** The period that the usage covers. The quotas renew at the end of the current period. */
  readonly from: string;
  readonly until: string;
  /** Budgets of jobs, less their refunds. */
  readonly computeUsed: string;
  readonly computeQuota: string | null;
  readonly jobs: number;
  readonly uploadedBytes: number;
  readonly storageQuota: number | null;
  /** Bytes that the user's workers have uploaded as outputs. */
  readonly outputBytes: number;
  readonly outputQuota: number | null;
  /** The stake that its workers may draw; null if it may not run workers. */
  readonly stake: string | null;
  /** For an invitation for machines: how many it admits. */
  readonly machines?: number | undefined;
  /** For the user that `conun network start --closed` has created. */
  readonly isAdministrator?: true;
  /** How long its finished tasks ran. Undefined while the validator is still counting. */
  readonly time?:
    | {
        readonly threadHours: number;
        readonly gpuHours: number;
        /** The part of `threadHours` that is derived from WebAssembly steps, or from a private job's price. */
        readonly estimatedThreadHours: number;
        /** Batches that are left out, because neither their program nor their price tells their time. */
        readonly uncountedBatches: number;
      }
    | undefined;
}

export interface UsageReport {
  readonly closed: boolean;
  /** The newest block that the report reflects. */
  readonly block: number;
  /** The user who has asked; absent for a validator. */
  readonly caller?: string | undefined;
  readonly users: readonly UserUsage[];
}

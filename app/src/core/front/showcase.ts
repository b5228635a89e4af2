/** Where a job comes from; ids and addresses in small letters. */
export interface Origin {
  readonly id: string;
  readonly requester: string;
  readonly programId: string;
  /** Whether a worker who hands in something else than the program gives can be refuted. */
  readonly isProvable: boolean;
  readonly isInPool: boolean;
}

/** Whether a browser is sure to be able to run a job. Containers and private jobs are in a pool, without fraud proofs. */
export const isRecomputable = ({ isProvable, isInPool }: Origin): boolean => isProvable || !isInPool;

/**
 * Ids of the examples that paint, which a test holds. The one with a table repeats words of its inputs, so that anybody
 * could make it say anything.
 */
export const PAINTERS = {
  picture: "0x0bc7a0bcda4f6a64d5ddeac4fb9ac637d83a30d01ec373efba9c8bfdf56e6f05",
  script: "0xf8edf1da245ff0a92995c96bef9ed4a1e1d32ce4e064f872e90f22ea26645fbd",
} as const;

/** Whether all that is computed on a network is its reader's own: it is that of this machine. */
export const isOwnNetwork = ({ faucet }: { readonly faucet?: string }): boolean => faucet === "local";

/** Whether outputs of a job may stand on the front page, where nobody has asked for them, and nobody moderates. */
export function isShowable(
  { id, requester, programId, isProvable }: Origin,
  showcase: readonly string[] = [],
): boolean {
  if (showcase.some((entry) => [id, requester, programId].includes(entry.toLowerCase()))) return true;
  return isProvable && Object.values<string>(PAINTERS).includes(programId);
}

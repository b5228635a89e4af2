/** The chain of a network of one's own: its blocks are final at once, and come when somebody sends (docs/design/network.md). */
export const OWN_CHAIN = {
  /** Seconds between blocks after a transaction, for ten blocks. */
  blockSeconds: 1,
  /** And while nobody sends anything. */
  idleSeconds: 15,
  /** Seconds that one block adds to the chain's time at most, however long the network stood still. */
  longestStep: 20,
} as const;

/** Whether a deployment is on such a chain. */
export const hasMembers = (deployment: { readonly chainId?: number; readonly members?: string | undefined }): boolean =>
  deployment.members !== undefined;

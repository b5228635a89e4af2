/** The chain does not record a job's seed, so the app writes it into the description of each job that it posts. */

export const describeSeed = (seed: bigint | number | "index"): string => `Random seed: ${seed}`;

export const seedIn = (description: string): string | undefined =>
  /^Random seed: (\d{1,78}|index)$/m.exec(description)?.[1];

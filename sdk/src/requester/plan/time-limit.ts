import type { JobSpec } from "../../protocol/market.ts";

export const describeTimeLimit = ({ limits }: JobSpec, stepsPerSecond: number): string =>
  `Each task may run for ${Number(limits.steps) / stepsPerSecond} s.`;

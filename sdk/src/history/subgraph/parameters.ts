import type { Happening } from "../happening.ts";

/** Where fields that sentences name stand in structs, which a subgraph writes as lists. */
export const STRUCTS: Readonly<Record<string, Readonly<Record<string, Readonly<Record<string, number>>>>>> = {
  JobPosted: { spec: { taskCount: 5, budget: 8 } },
  TermsSet: { values: { requesterFee: 0, providerFee: 1 } },
  BudgetOpened: { budget: { spender: 0, asset: 1, until: 4, limit: 5 } },
};

/** Names of choices, which a subgraph writes as numbers. */
export const CHOICES: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  GameOver: { ending: ["step", "empty", "timeout", "conceded", "refutedElsewhere", "cancelled"] },
  DemandEnded: { ending: ["unanswered", "refutedElsewhere", "cancelled", "closed"] },
  ChunkDemanded: { kind: ["output", "input", "code"] },
};

/** Parameters of an event as a subgraph writes them, in the form in which the chain's log has them. */
export function parametersOf(name: string, json: string): Happening["values"] {
  const values = JSON.parse(json) as Record<string, unknown>;
  for (const [field, places] of Object.entries(STRUCTS[name] ?? {})) {
    const list = values[field] as readonly unknown[];
    values[field] = Object.fromEntries(Object.entries(places).map(([part, at]) => [part, list[at]]));
  }
  for (const [field, choices] of Object.entries(CHOICES[name] ?? {})) values[field] = choices[Number(values[field])];
  return values;
}

import { isProvable } from "@conun/sdk/protocol";
import { isOwnNetwork, isShowable, type Origin } from "../core/front/showcase.ts";
import { ask } from "./history.ts";
import { network } from "./network.ts";

interface Row extends Record<"id" | "programId", string> {
  readonly requester: { readonly id: string };
  readonly resolver: { readonly id: string } | null;
}

const originsOf = (ids: readonly string[], signal: AbortSignal): Promise<readonly Origin[]> =>
  ask<readonly Origin[]>(
    {
      async subgraph(subgraph) {
        const { jobs } = await subgraph.ask<{ readonly jobs: readonly Row[] }>(
          "($ids: [ID!]!) { jobs(where: { id_in: $ids }, first: 1000) { id programId requester { id } resolver { id } } }",
          { ids },
          signal,
        );
        return jobs.map((row) => ({ ...row, requester: row.requester.id, isProvable: row.resolver !== null }));
      },
      async chain(chain) {
        const { jobs } = await chain.past(signal);
        return ids.flatMap((id) => {
          const spec = jobs.get(id)?.spec;
          if (spec === undefined) return [];
          return {
            id,
            requester: spec.requester.toLowerCase(),
            programId: spec.programId,
            isProvable: isProvable(spec),
          };
        });
      },
    },
    signal,
  );

/** Those of some jobs, 1,000 at most, whose outputs the front page may show. */
export async function showableOf(jobs: readonly string[], signal: AbortSignal): Promise<ReadonlySet<string>> {
  const of = network();
  if (isOwnNetwork(of)) return new Set(jobs);
  const origins = await originsOf(jobs, signal);
  return new Set(origins.filter((origin) => isShowable(origin, of.showcase)).map(({ id }) => id));
}

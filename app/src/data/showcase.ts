import { decodeExtension, isProvable } from "@conun/sdk/protocol";
import { useRef } from "preact/hooks";
import type { Result } from "../core/front/market.ts";
import { isOwnNetwork, isRecomputable, isShowable, type Origin } from "../core/front/showcase.ts";
import { ask } from "./history.ts";
import { network } from "./network.ts";
import { useQuery } from "./query.ts";

interface Row extends Record<"id" | "programId", string> {
  readonly requester: { readonly id: string };
  readonly resolver: { readonly id: string } | null;
  readonly pool: number;
}

const originsOf = (ids: readonly string[], signal: AbortSignal): Promise<readonly Origin[]> =>
  ask<readonly Origin[]>(
    {
      async subgraph(subgraph) {
        const { jobs } = await subgraph.ask<{ readonly jobs: readonly Row[] }>(
          "($ids: [ID!]!) { jobs(where: { id_in: $ids }, first: 1000) { id programId requester { id } resolver { id } pool } }",
          { ids },
          signal,
        );
        return jobs.map((row) => ({
          ...row,
          requester: row.requester.id,
          isProvable: row.resolver !== null,
          isInPool: row.pool !== 0,
        }));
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
            isInPool: decodeExtension(spec).pool !== 0,
          };
        });
      },
    },
    signal,
  );

/** Whether a job is known to be WebAssembly from its specification. Any other job's steps may count microseconds. */
export const isWebAssembly = async (id: string, signal: AbortSignal): Promise<boolean> =>
  (await originsOf([id], signal)).some(isRecomputable);

/** The accepted results that a browser can recompute, and those of them whose outputs the front page may show. */
export function useRecomputable(results: readonly Result[]): Record<"all" | "showable", readonly Result[]> | undefined {
  const accepted = results.filter(({ state }) => state === "done");
  const jobs = [...new Set(accepted.map(({ job }) => job))];
  const asked = useQuery(`origins ${jobs.length} ${jobs.at(-1)}`, async (signal) =>
    jobs.length === 0 ? [] : originsOf(jobs, signal),
  );
  // What was known stays while a newer job is looked up.
  const known = useRef<readonly Origin[] | undefined>(undefined);
  known.current = asked.known.value.data ?? known.current;
  if (known.current === undefined) return undefined;
  const resultsOf = (origins: readonly Origin[]): readonly Result[] => {
    const ids = new Set(origins.map(({ id }) => id));
    return accepted.filter(({ job }) => ids.has(job));
  };
  const [of, origins] = [network(), known.current.filter(isRecomputable)];
  const showable = origins.filter((origin) => isOwnNetwork(of) || isShowable(origin, of.showcase));
  return { all: resultsOf(origins), showable: resultsOf(showable) };
}

import type { Guarantee } from "@conun/sdk";
import { jobHandle } from "./job-handle.ts";
import { useQuery } from "./query.ts";

export type KnownGuarantee = Pick<Guarantee, "kind" | "isPrivate">;

export interface JobFacts {
  readonly id: string;
  readonly pool?: number | undefined;
  readonly isProvable?: boolean;
}

/** A job's guarantee. That of a pool job without fraud proofs depends on its program, and is undefined until that is read. */
export function useGuarantee({ id, pool, isProvable }: JobFacts, postedBlock: number): KnownGuarantee | undefined {
  const isPlain = isProvable || pool === undefined;
  const asked = useQuery(isPlain ? undefined : `guarantee ${id}`, async (signal) =>
    (await jobHandle(id, postedBlock)).guarantee({ signal }),
  );
  return isPlain ? { kind: isProvable ? "fraud-proof" : "votes", isPrivate: false } : asked.known.value.data;
}

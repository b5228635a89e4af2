import type { JSX } from "preact";
import { type JobFacts, type KnownGuarantee, useGuarantee } from "../data/job-guarantee.ts";
import { guaranteeWords as t } from "../text/guarantee.ts";

interface LabelProps {
  readonly guarantee: KnownGuarantee | undefined;
  readonly pool: number | undefined;
}

/** A job's guarantee in a few words. */
export function GuaranteeLabel({ guarantee, pool }: LabelProps): JSX.Element {
  const words = [guarantee && t[guarantee.kind], pool && t.poolNumber(pool), guarantee?.isPrivate && t.private];
  return <span class="guarantee">{words.filter(Boolean).join(" · ")}</span>;
}

/** The same for a job in a list. `block` is the one in which it was posted. */
export function ListedGuarantee({ job }: { readonly job: JobFacts & { readonly block: number } }): JSX.Element {
  return <GuaranteeLabel guarantee={useGuarantee(job, job.block)} pool={job.pool} />;
}

import type { JSX } from "preact";
import type { KnownGuarantee } from "../data/job-guarantee.ts";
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

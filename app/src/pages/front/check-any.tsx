import type { JSX } from "preact";
import { drawResult, type Result } from "../../core/front/market.ts";
import { isOwnNetwork } from "../../core/front/showcase.ts";
import { network } from "../../data/network.ts";
import { CheckButton } from "../../features/check/check-result.tsx";
import { checkWords as t } from "../../text/check.ts";

interface CheckProps {
  /** Only results that a browser can recompute. */
  readonly results: readonly Result[];
}

/** Any of the accepted results, computed again here; nothing where there is none. */
export function CheckOne({ results }: CheckProps): JSX.Element | null {
  if (drawResult(results) === undefined) return null;
  const draw = () => {
    const { job: jobId, batch } = drawResult(results) ?? {};
    return jobId === undefined ? undefined : { jobId, batch, isUnseen: !isOwnNetwork(network()) };
  };
  return <CheckButton draw={draw} start={t.start} again={t.again} />;
}

/** Invites to check one. */
export function CheckAny({ results }: CheckProps): JSX.Element | null {
  if (drawResult(results) === undefined) return null;
  return (
    <section class="check">
      <h2>{t.title}</h2>
      <p class="note">{t.lead}</p>
      <CheckOne results={results} />
    </section>
  );
}

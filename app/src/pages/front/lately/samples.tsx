import type { JSX } from "preact";
import { useMemo } from "preact/hooks";
import { href } from "../../../browser/place.ts";
import type { Market, Result } from "../../../core/front/market.ts";
import { samplesOf } from "../../../core/front/samples.ts";
import { isOwnNetwork } from "../../../core/front/showcase.ts";
import { type Output, outputOf } from "../../../core/outputs.ts";
import { jobHandle } from "../../../data/job-handle.ts";
import { network } from "../../../data/network.ts";
import { useQuery } from "../../../data/query.ts";
import { useRecomputable } from "../../../data/showcase.ts";
import { brief, Glance } from "../../../parts/glance.tsx";
import { checkWords } from "../../../text/check.ts";
import { frontWords as t } from "../../../text/front.ts";
import { CheckAny } from "../check-any.tsx";

const SHOWN = 4;
/** Milliseconds after which a batch is given up: nobody asked for it, and it may be very large. */
const PATIENCE_MS = 15_000;

/** The first output of a result with its question; undefined where it cannot be had soon. It is not asked for again. */
async function firstOf({ job: id, batch }: Result, over: AbortSignal): Promise<Output | undefined> {
  try {
    const job = await jobHandle(id);
    const signal = AbortSignal.any([over, AbortSignal.timeout(PATIENCE_MS)]);
    const [first] = (await job.resultsOf(BigInt(batch), { signal })) ?? [];
    if (first === undefined) return undefined;
    // Whoever posts an example can write anything into its inputs.
    if (!isOwnNetwork(network())) return outputOf(first);
    const [asked] = await (await job.inputs({ signal })).tasks(first.index, first.index + 1, { signal });
    return outputOf(first, asked?.region);
  } catch {
    return undefined;
  }
}

function Sample({ of, name }: { readonly of: Result; readonly name: string }): JSX.Element {
  const { data } = useQuery(`sample ${of.job} ${of.batch}`, (signal) => firstOf(of, signal)).known.value;
  return (
    <li>
      <div>{data === undefined ? "…" : <Glance of={data} />}</div>
      <a href={href(`/job/${of.job}`, data === undefined ? {} : { task: String(data.task) })}>{name}</a>
      <small>{brief(data?.asked ?? "")}</small>
    </li>
  );
}

/** Some results of the market, which stand still while they are looked at, and the offer to check one. */
export function Samples({ market }: { readonly market: Market }): JSX.Element {
  const results = useRecomputable(market.results);
  const newest = samplesOf(results?.showable ?? [], SHOWN);
  const samples = useMemo(() => newest, [newest.length]);
  return (
    <>
      {results?.showable.length === 0 ? <p class="note">{checkWords.nothingToShow}</p> : null}
      <ul>
        {samples.map((one) => (
          <Sample key={one.id} of={one} name={market.names.get(one.job) || t.unnamed} />
        ))}
      </ul>
      <CheckAny results={results?.all ?? []} />
    </>
  );
}

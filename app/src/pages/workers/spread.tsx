import type { Worker } from "@conun/sdk/history";
import type { CSSProperties, JSX } from "preact";
import { href } from "../../browser/place.ts";
import { percent, shortHex, toNumber, wholeNumber } from "../../core/format.ts";
import { markOf } from "../../core/mark.ts";
import { type Slice, spreadOf, startsOf } from "../../core/spread.ts";
import { halfOf, ordered } from "../../core/workers.ts";
import { nameOf } from "../../data/network.ts";
import { Mark } from "../../parts/account.tsx";
import { Section } from "../../parts/page.tsx";
import { language } from "../../text/language.ts";
import { workersWords as t } from "../../text/workers.ts";

const WHOLES = ["deposit", "accepted", "earned"] as const;
/** Slices this wide have room for a line between them, for their owner's picture, for words. */
const WIDE = 0.01;
const ROOMY = 0.05;
const WORDY = 0.3;

const hue = ({ id }: Slice): CSSProperties => (id === undefined ? {} : { "--hue": String(markOf(id).hue) });

/** One whole in its parts. */
function Bar({ slices, whole }: { readonly slices: readonly Slice[]; readonly whole: number }): JSX.Element {
  return (
    <div class="whole">
      {slices.map((slice) => {
        const { id, count, shares } = slice;
        const share = shares[whole] ?? 0;
        if (share === 0) return null;
        const who = id === undefined ? t.others(wholeNumber(count, language.value)) : (nameOf(id) ?? shortHex(id));
        const title = t.share(who, percent(share, language.value, 1));
        const style = { ...hue(slice), flexGrow: share };
        if (id === undefined)
          return (
            <span key="others" class="others" style={style} title={title}>
              {share >= WORDY ? who : null}
            </span>
          );
        return (
          <a
            key={id}
            class={share >= WIDE ? "wide" : ""}
            href={href(`/account/${id}`)}
            tabIndex={-1}
            style={style}
            title={title}
          >
            {share >= ROOMY ? <Mark address={id} /> : null}
          </a>
        );
      })}
    </div>
  );
}

/** Leads from each part of one whole to the same owner's part of the next. */
function Ribbons({ slices, from }: { readonly slices: readonly Slice[]; readonly from: number }): JSX.Element {
  const [above, below] = [startsOf(slices, from), startsOf(slices, from + 1)];
  return (
    <svg viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true">
      {slices.map((slice, at) => {
        const [left = 0, right = 0] = [above[at], below[at]];
        const [upper, lower] = [left + (slice.shares[from] ?? 0), right + (slice.shares[from + 1] ?? 0)];
        const path = `M${left} 0H${upper}C${upper} .5 ${lower} .5 ${lower} 1H${right}C${right} .5 ${left} .5 ${left} 0z`;
        return <path key={slice.id ?? ""} class={slice.id === undefined ? "others" : ""} style={hue(slice)} d={path} />;
      })}
    </svg>
  );
}

/** Deposits, results and earnings, each as a whole in its parts, and the parts of the same owner joined. */
export function Spread({ workers }: { readonly workers: readonly Worker[] }): JSX.Element {
  const slices = spreadOf(
    ordered(workers, "earned").map(({ id, deposit, accepted, earned }) => ({
      id,
      amounts: [toNumber(deposit), accepted, toNumber(earned)],
    })),
  );
  const few = halfOf(workers.map(({ earned }) => earned));
  const number = (n: number): string => wholeNumber(n, language.value);
  return (
    <Section title={t.spread} note={few === 0 ? t.notYet : t.half(number(few), number(workers.length))}>
      <div class="spread" aria-hidden="true">
        {WHOLES.map((name, whole) => (
          <>
            <span key={name}>{t[name]}</span>
            <Bar slices={slices} whole={whole} />
            {whole === WHOLES.length - 1 ? null : <Ribbons slices={slices} from={whole} />}
          </>
        ))}
      </div>
    </Section>
  );
}

import type { Earned } from "@conun/sdk/internal";
import type { JSX } from "preact";
import { shortCon, toNumber, wholeNumber } from "../../core/format.ts";
import type { Periods } from "../../core/periods.ts";
import { accountWords as t } from "../../text/account.ts";
import { language } from "../../text/language.ts";

const FORMATS: Readonly<Record<Periods["unit"], Intl.DateTimeFormatOptions>> = {
  minutes: { hour: "numeric", minute: "2-digit" },
  hour: { hour: "numeric", minute: "2-digit" },
  day: { month: "short", day: "numeric" },
  month: { year: "numeric", month: "short" },
};

/** What came in, period by period, and below it how many results were proved wrong. */
export function EarningsPicture({ earnings }: { readonly earnings: Periods & Earned }): JSX.Element {
  const { unit, starts, earned, refuted } = earnings;
  const most = Math.max(...earned.map((wei) => toNumber(wei)));
  const highest = earned.findIndex((wei) => toNumber(wei) === most);
  const name = new Intl.DateTimeFormat(language.value, FORMATS[unit]);
  const periods = starts.map((start, at) => {
    const [wei = 0n, wrong = 0] = [earned[at], refuted[at]];
    const wrongs = wrong === 0 ? "" : `, ${t.wrongThen(wholeNumber(wrong, language.value))}`;
    const text = `${name.format(start * 1000)}: ${shortCon(wei, language.value)} CON${wrongs}`;
    return { start, wei, wrong, text, share: most === 0 ? 0 : toNumber(wei) / most };
  });
  const told = periods.filter(({ wei, wrong }) => wei > 0n || wrong > 0).map(({ text }) => text);
  return (
    <figure class="earnings">
      <figcaption>
        {t.per}, {t[unit]}
      </figcaption>
      <div class="periods" role="img" aria-label={`${t.per}. ${told.join("; ")}`}>
        {periods.map(({ start, wei, wrong, text, share }, at) => (
          <div key={start} title={text}>
            <span class="tall" style={{ "--share": String(share) }}>
              {at === highest && most > 0 ? <b>{shortCon(wei, language.value)}</b> : null}
            </span>
            <span class="wrongs">{wrong === 0 ? null : `✕${wholeNumber(wrong, language.value)}`}</span>
          </div>
        ))}
      </div>
      <p class="ends" aria-hidden="true">
        <span>{name.format((starts[0] ?? 0) * 1000)}</span>
        {refuted.some((count) => count > 0) ? <span class="key">✕ {t.marks}</span> : null}
        <span>{t.now}</span>
      </p>
    </figure>
  );
}

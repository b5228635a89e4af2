import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { go, href, place } from "../../browser/place.ts";
import { aboutOf } from "../../core/events/filter.ts";
import { activityWords as t } from "../../text/activity.ts";

/** Changes what the page's address asks for, and keeps the rest of it. */
const ask = (changes: Readonly<Record<string, string>>): void =>
  go("/activity", { ...Object.fromEntries(place.value.query), ...changes }, true);

/** By whom, by which job and by which days events are looked for. */
export function Filter(): JSX.Element {
  const { query } = place.value;
  const about = query.get("about") ?? "";
  const typed = useSignal(about);
  // A link elsewhere on the page may have asked for something else.
  useEffect(() => {
    typed.value = about;
  }, [about]);
  const isWrong = typed.value.trim() !== "" && aboutOf(typed.value) === undefined;
  const isSet = ["about", "from", "until", "kind"].some((name) => query.has(name));
  return (
    <search class="seek">
      <div class="about">
        <label>
          <span>{t.about}</span>
          <input
            type="text"
            value={typed.value}
            placeholder={t.aboutHint}
            spellcheck={false}
            autocomplete="off"
            aria-invalid={isWrong}
            aria-describedby={isWrong ? "about-wrong" : undefined}
            onInput={({ currentTarget: { value } }) => {
              typed.value = value;
              if (value.trim() === "" || aboutOf(value) !== undefined) ask({ about: aboutOf(value) ?? "" });
            }}
          />
        </label>
        {isWrong ? (
          <p id="about-wrong" class="wrong" role="alert">
            {t.aboutWrong}
          </p>
        ) : null}
      </div>
      {(["from", "until"] as const).map((name) => (
        <label key={name}>
          <span>{t[name]}</span>
          <input
            type="date"
            value={query.get(name) ?? ""}
            onChange={({ currentTarget: { value } }) => ask({ [name]: value })}
          />
        </label>
      ))}
      {isSet ? <a href={href("/activity")}>{t.clear}</a> : null}
    </search>
  );
}

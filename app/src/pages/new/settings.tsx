import type { Estimate } from "@conun/sdk";
import type { JSX } from "preact";
import { shortCon } from "../../core/format.ts";
import { SETTINGS, type Setting } from "../../core/new-draft.ts";
import { language } from "../../text/language.ts";
import { newWords as t } from "../../text/new.ts";
import type { Desk } from "./desk.ts";

const MIB_PAGES = 16;

/** What the SDK chooses where a field is empty. */
function chosen(setting: Exclude<Setting, "resolver">, { spec, measured, confidence }: Estimate): string {
  switch (setting) {
    case "budget":
      return shortCon(spec.budget, language.value);
    case "replicas":
      return String(spec.replicas);
    case "batch-size":
      return String(spec.batchSize);
    case "steps":
      return String(spec.limits.steps);
    case "memory":
      return String(Number(spec.limits.pages) / MIB_PAGES);
    case "window":
      return String(spec.challengeWindow);
    case "seconds":
      return measured === undefined ? "" : "300";
    case "match-timeout":
      return "86400";
    case "confidence":
      return String(confidence ?? "");
    case "seed":
      return String(measured?.seed ?? "");
  }
}

/** What `conun job map` can be told as well, by the same names. */
export function SettingsPart({ desk }: { readonly desk: Desk }): JSX.Element | null {
  const { draft } = desk;
  const settings = draft.value?.settings;
  if (settings === undefined) return null;
  const { estimate, problem } = desk.trial.value;
  const set = (setting: Setting, value: string): void => desk.change({ settings: { ...settings, [setting]: value } });
  const hasProject = draft.value?.project !== undefined;
  const resolver = hasProject ? "proofs" : settings.resolver;
  const wrong = problem?.problem === "setting" ? problem.setting : undefined;
  return (
    <details class="new-more" open={wrong !== undefined}>
      <summary>{t.more}</summary>
      <p class="note">{t.moreNote}</p>
      <div class="new-settings">
        <label>
          {t.name}
          <input
            maxLength={200}
            value={draft.value?.title ?? ""}
            onInput={({ currentTarget }) => desk.change({ title: currentTarget.value })}
          />
          <code>--name</code>
        </label>
        {SETTINGS.map((setting) => (
          <label key={setting} for={`new-${setting}`}>
            {t[setting]}
            {setting === "resolver" ? (
              <select
                id={`new-${setting}`}
                value={resolver ?? ""}
                disabled={hasProject}
                onChange={({ currentTarget }) => set(setting, currentTarget.value)}
              >
                <option value="">{t.automatic}</option>
                <option value="proofs">{t.byProofs}</option>
                <option value="votes">{t.byVotes}</option>
              </select>
            ) : (
              <input
                id={`new-${setting}`}
                inputMode="decimal"
                aria-invalid={wrong === setting}
                value={settings[setting] ?? ""}
                placeholder={estimate === undefined || settings[setting] ? "" : chosen(setting, estimate)}
                onInput={({ currentTarget }) => set(setting, currentTarget.value)}
              />
            )}
            <code>--{setting}</code>
          </label>
        ))}
      </div>
      {resolver === "votes" ? <p class="note">{t.agreeNote}</p> : null}
    </details>
  );
}

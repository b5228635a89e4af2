import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import {
  LEAST_MEMORY_MIB,
  parseSetting,
  SETTING_KEYS,
  type SettingKey,
  type SettingsForm,
  type TypedSettings,
} from "../../../../worker-node/src/page/settings-form.ts";
import { Section } from "../../parts/page.tsx";
import { settingsWords as t } from "../../text/machine-settings.ts";
import { Field } from "../../wallet/field.tsx";
import { Ask, Choice } from "./controls.tsx";

function expected(key: SettingKey, { processors, memoryMiB }: SettingsForm): string {
  if (key === "run.mode") return t.wrongMode;
  if (key === "run.hours") return t.wrongHours;
  if (key === "run.idle_minutes") return t.wrongMinutes;
  return key === "work.cores" ? t.wrongNumber(1, processors) : t.wrongNumber(LEAST_MEMORY_MIB, memoryMiB);
}

/**
 * The schedule and the limits. Only edited fields are sent, and the others follow the file, so that a tab that was left
 * open undoes nothing.
 */
export function Settings({ of: form }: { readonly of: SettingsForm }): JSX.Element {
  const edits = useSignal<TypedSettings>({});
  const isSaved = useSignal(false);
  const shown = { ...form.values, ...edits.value };
  const changed = SETTING_KEYS.filter((key) => shown[key] !== form.values[key]);
  const changes = Object.fromEntries(changed.map((key) => [key, shown[key]]));
  const edit = (key: SettingKey, typed: string): void => {
    edits.value = { ...edits.value, [key]: typed };
    isSaved.value = false;
  };
  const saved = (): void => {
    edits.value = {};
    isSaved.value = true;
  };
  const wrong = (key: SettingKey): string | undefined => {
    const variable = form.variables[key];
    if (variable !== undefined) return changed.includes(key) ? t.overridden(variable) : undefined;
    return parseSetting(key, shown[key] ?? "", form) === undefined ? expected(key, form) : undefined;
  };
  const modes = [
    ["auto", t.auto, t.autoMeans],
    ["always", t.always, t.alwaysMeans],
    ["never", t.never, t.neverMeans],
  ] as const;
  const mode = {
    get value(): string {
      return shown["run.mode"] ?? "";
    },
    set value(chosen: string) {
      edit("run.mode", chosen);
    },
  };
  return (
    <Section title={t.title}>
      <div class="setup">
        <Ask
          label={t.save}
          request={{ act: "settings", changes }}
          isReady={changed.length > 0 && !changed.some(wrong)}
          busy={t.saving}
          done={saved}
        >
          <Choice<string> title={t.mode} of={modes} into={mode} />
          {wrong("run.mode") === undefined ? null : (
            <p class="wrong" role="alert">
              {wrong("run.mode")}
            </p>
          )}
          {SETTING_KEYS.map((key) =>
            key === "run.mode" || shown[key] === undefined ? null : (
              <Field
                key={key}
                label={t[key]}
                note={t[`${key} note`]}
                wrong={wrong(key)}
                value={shown[key]}
                onInput={(typed) => edit(key, typed)}
              />
            ),
          )}
          <p class="note">{t.restarts}</p>
        </Ask>
        {isSaved.value ? <p role="status">{t.saved}</p> : null}
      </div>
    </Section>
  );
}

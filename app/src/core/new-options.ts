import type { EstimateOptions, Hex } from "@conun/sdk";
import {
  FIELD_NAMES,
  FIELDS,
  type FieldName,
  flagOf,
  type JobRequest,
  parseField,
  refusalOf,
  seedOfKey,
  toOptions,
  type ValueType,
} from "@conun/sdk/internal/request";
import { type Draft, SETTINGS, type Setting } from "./new-draft.ts";

/** Why a setting is refused: the values that it can have, or the SDK's words on a conflict with another one. */
export type SettingCause = Pick<ValueType<unknown>, "kind" | "range"> | { readonly conflict: string };

/** A setting that is nothing that it could be. */
export class SettingWrong extends Error {
  override readonly name = "SettingWrong";
  readonly setting: Setting;
  readonly why: SettingCause;

  constructor(setting: Setting, why: SettingCause) {
    super(setting);
    this.setting = setting;
    this.why = why;
  }
}

/**
 * A draft's settings as the SDK takes them; what was left empty is left to it.
 *
 * @throws SettingWrong
 */
export function optionsOf({ settings, project }: Pick<Draft, "settings" | "project">, key: string): EstimateOptions {
  // The trial runs before an account is chosen, and must have the seed of the job.
  let request: JobRequest = { seed: seedOfKey(undefined, key) };
  for (const setting of SETTINGS) {
    const text = settings[setting]?.trim() ?? "";
    if (text === "") continue;
    const name = FIELD_NAMES.find((one) => flagOf(one) === `--${setting}`) as FieldName;
    request = { ...request, [name]: parseField(name, text) };
    const { kind, range } = FIELDS[name];
    if (request[name] === undefined) throw new SettingWrong(setting, { kind, range });
    const refusal = refusalOf(request, { spell: flagOf });
    if (refusal !== undefined) throw new SettingWrong(setting, { conflict: `${refusal.message} ${refusal.hint}` });
  }
  // Projects pay for nothing but results with proofs.
  return toOptions(project === undefined ? request : { ...request, project: project as Hex, resolver: "proofs" });
}

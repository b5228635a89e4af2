import type { EstimateOptions, Hex } from "@conun/sdk";
import {
  FIELD_NAMES,
  type FieldName,
  flagOf,
  type JobRequest,
  parseField,
  refusalOf,
  seedOfKey,
  toOptions,
} from "@conun/sdk/internal/request";
import { type Draft, SETTINGS, type Setting } from "./new-draft.ts";

/** A setting that is nothing that it could be. */
export class SettingWrong extends Error {
  override readonly name = "SettingWrong";
  readonly setting: Setting;

  constructor(setting: Setting) {
    super(setting);
    this.setting = setting;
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
    if (request[name] === undefined || refusalOf(request, { spell: flagOf }) !== undefined)
      throw new SettingWrong(setting);
  }
  // Projects pay for nothing but results with proofs.
  return toOptions(project === undefined ? request : { ...request, project: project as Hex, resolver: "proofs" });
}

// The schedule and limits that the owner sets on the page. The browser and the server check them with the same code.
import { parseHours, splitHours } from "../idle/hours.ts";

/** The form's fields, named by their keys in the configuration. */
export const SETTING_KEYS = [
  "run.mode",
  "run.hours",
  "run.idle_minutes",
  "work.cores",
  "work.max_memory_mib",
  "containers.memory_mib",
] as const;
export type SettingKey = (typeof SETTING_KEYS)[number];

/** Values as they are typed. */
export type TypedSettings = { readonly [Key in SettingKey]?: string };

export const LEAST_MEMORY_MIB = 16;

export interface SettingsForm {
  /** The present values of the settings that apply to this machine. */
  readonly values: TypedSettings;
  /** Environment variables that override the file. */
  readonly variables: TypedSettings;
  readonly processors: number;
  readonly memoryMiB: number;
}

/** The value to write for what was typed; undefined if it is not valid on this machine. */
export function parseSetting(key: SettingKey, typed: string, { processors, memoryMiB }: SettingsForm): unknown {
  const text = typed.trim();
  const wholeNumber = (least: number, most: number): number | undefined =>
    /^\d+$/.test(text) && Number(text) >= least && Number(text) <= most ? Number(text) : undefined;
  switch (key) {
    case "run.mode":
      return ["auto", "always", "never"].includes(text) ? text : undefined;
    case "run.hours":
      return splitHours(text).every(parseHours) ? splitHours(text) : undefined;
    case "run.idle_minutes":
      return /^\d{1,9}(\.\d+)?$/.test(text) && Number(text) > 0 ? Number(text) : undefined;
    case "work.cores":
      return wholeNumber(1, processors);
    case "work.max_memory_mib":
    case "containers.memory_mib":
      return wholeNumber(LEAST_MEMORY_MIB, memoryMiB);
  }
}

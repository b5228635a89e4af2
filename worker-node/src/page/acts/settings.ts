import { failure } from "@conun/sdk";
import type { CommandContext } from "../../commands/context.ts";
import { changeConfig } from "../../config/edit.ts";
import { loadAgain, readLeniently } from "../../config/load.ts";
import type { Asked } from "../requests.ts";
import { settingsFormOf } from "../settings.ts";
import { parseSetting, SETTING_KEYS } from "../settings-form.ts";
import { restart } from "./run.ts";

/** Writes the settings that the owner has changed, all or none, and restarts a running worker with them. */
export async function saveSettings(context: CommandContext, { changes }: Asked<"settings">): Promise<void> {
  const { loaded } = context;
  const form = settingsFormOf(loaded);
  const settings = SETTING_KEYS.map((key) => {
    const typed = changes[key];
    if (typed === undefined) return [key, undefined];
    const variable = form.variables[key];
    if (variable !== undefined) throw failure("ARGUMENT_INVALID", `The variable ${variable} overrides ${key}.`);
    const value = parseSetting(key, typed, form);
    if (value === undefined) throw failure("ARGUMENT_INVALID", `"${typed}" is not a valid value of ${key} here.`);
    return [key, value];
  });
  await changeConfig(readLeniently(loaded.sources).path, Object.fromEntries(settings));
  await restart({ ...context, loaded: loadAgain(loaded) });
}

import { availableParallelism } from "node:os";
import { variableOf } from "@conun/cli-kit/internal";
import { usableMemory } from "@conun/sdk/internal/node";
import { type LoadedConfig, readLeniently } from "../config/load.ts";
import { valueAt } from "../installation/service/environment.ts";
import { readNote } from "../installation/service/note.ts";
import { ownService } from "../installation/service/own-service.ts";
import { allowsContainers } from "../strategy/container-policy.ts";
import { SETTING_KEYS, type SettingsForm } from "./settings-form.ts";

/**
 * The schedule and limits as the file has them, even if they are mistyped, so that the owner can correct them.
 *
 * @param mode What applies unless the file or a variable names one.
 */
export function settingsFormOf(loaded: LoadedConfig, mode: string = loaded.config.run.mode): SettingsForm {
  const { config, sources } = loaded;
  const inFile = readLeniently(sources).values;
  const service = ownService(loaded);
  const env = { ...(sources.env ?? process.env), ...(service && readNote(service)?.environment) };
  const defaults = { ...config, run: { ...config.run, mode, hours: [] } };
  const keys = SETTING_KEYS.filter((key) => key !== "containers.memory_mib" || allowsContainers(config));
  const settings = keys.map((key) => {
    const path = key.split(".");
    const variable = variableOf(path);
    const value = env[variable] || (valueAt(inFile, path) ?? valueAt(defaults, path));
    return { key, text: [value].flat().join("; "), variable: env[variable] ? variable : undefined };
  });
  return {
    values: Object.fromEntries(settings.map(({ key, text }) => [key, text])),
    variables: Object.fromEntries(settings.map(({ key, variable }) => [key, variable])),
    processors: availableParallelism(),
    memoryMiB: Math.floor(usableMemory() / 2 ** 20),
  };
}

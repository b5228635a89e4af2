import { chmod, mkdir, rm, writeFile } from "node:fs/promises";
import { homedir } from "node:os";
import { dirname } from "node:path";
import { workerError } from "../errors.ts";
import { removeValue, writeValue } from "../windows/registry.ts";
import { ask, launch, typed, type Words } from "./commands.ts";

/** One thing that is done to install, start, stop or remove a service. */
export type Step =
  | { readonly write: string; readonly text: string; readonly mode?: number }
  | { readonly remove: string }
  /** Sets a value in the user's registry on Windows; without a value, deletes it. */
  | { readonly key: string; readonly name: string; readonly value: string | undefined }
  /** Starts a program in the background, as a login does. */
  | { readonly launch: Words }
  | { readonly run: Words /** Its failure says only that there was nothing to do. */; readonly mayFail?: boolean };

/** Does them, one after the other. Throws SERVICE_FAILED with what the system's program said. */
export async function perform(steps: readonly Step[], env?: NodeJS.ProcessEnv): Promise<void> {
  for (const step of steps) {
    if ("write" in step) await write(step.write, step.text, step.mode);
    else if ("remove" in step) await rm(step.remove, { force: true });
    else if ("key" in step) setInRegistry(step.key, step.name, step.value);
    else if ("launch" in step) await launch(step.launch, withoutSettings(process.env), homedir());
    else {
      const { code, out, err } = await ask(step.run, env);
      if (code === 0 || step.mayFail === true) continue;
      const said = `${err.trim() || out.trim()}`;
      throw workerError("SERVICE_FAILED", `\`${typed(step.run)}\` ended with ${code}: ${said}`);
    }
  }
}

function setInRegistry(key: string, name: string, value: string | undefined): void {
  try {
    if (value === undefined) removeValue(key, name);
    else writeValue(key, name, value);
  } catch (cause) {
    throw workerError("SERVICE_UNAVAILABLE", "The list of startup apps cannot be changed.", { cause });
  }
}

/** An environment without the variables that configure this command. */
export const withoutSettings = (env: NodeJS.ProcessEnv): NodeJS.ProcessEnv =>
  Object.fromEntries(Object.entries(env).filter(([name]) => !name.startsWith("CONUN_") && !name.startsWith("XDG_")));

async function write(path: string, text: string, mode = 0o600): Promise<void> {
  await mkdir(dirname(path), { recursive: true });
  await writeFile(path, text, { mode });
  await chmod(path, mode);
}

/** What would be done, for a person. */
export function described(steps: readonly Step[]): string {
  return steps
    .map((step) => {
      if ("write" in step) return `write ${step.write}\n\n${step.text.trimEnd().replace(/^(?=.)/gm, "    ")}\n`;
      if ("key" in step) return `set ${step.name} in HKEY_CURRENT_USER\\${step.key} to ${step.value ?? "nothing"}`;
      return "remove" in step ? `delete ${step.remove}` : `run ${typed("launch" in step ? step.launch : step.run)}`;
    })
    .join("\n");
}

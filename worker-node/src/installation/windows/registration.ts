// The installed program's entries in the Start menu, and under "Installed apps" in Settings.
import { mkdirSync, rmSync } from "node:fs";
import { homedir } from "node:os";
import { dirname, join } from "node:path";
import { CURRENT_VERSION, removeKey, writeValue } from "../../windows/registry.ts";
import { writeShortcut } from "../../windows/shortcut.ts";

const APP_KEY = `${CURRENT_VERSION}\\Uninstall\\CONUN`;

function shortcut(): string {
  const roaming = process.env.APPDATA || join(homedir(), "AppData", "Roaming");
  return join(roaming, "Microsoft", "Windows", "Start Menu", "Programs", "CONUN.lnk");
}

export function register(worker: string): void {
  const values = { DisplayName: "CONUN", InstallLocation: dirname(worker), UninstallString: `"${worker}" uninstall` };
  for (const [name, text] of Object.entries(values)) writeValue(APP_KEY, name, text);
  mkdirSync(dirname(shortcut()), { recursive: true });
  writeShortcut(shortcut(), worker);
}

export function unregister(): void {
  rmSync(shortcut(), { force: true });
  removeKey(APP_KEY);
}

import { homedir } from "node:os";
import { conunPaths } from "@conun/sdk/node";
import { workerError } from "../../errors.ts";
import { launchAgent } from "./launchd.ts";
import { loginItem } from "./login-item.ts";
import type { Service } from "./service.ts";
import { systemUnit, userUnit } from "./systemd.ts";

/** Where notes about a user's service are: the same place whatever configuration a command is called with. */
export function notesFolder(): string {
  return conunPaths({ ...process.env, CONUN_DATA_DIR: undefined }).data;
}

/** The worker's services that this system can have: the user's first. */
export function services(platform: NodeJS.Platform = process.platform): readonly [Service, ...Service[]] {
  const home = process.env.HOME ?? homedir();
  const notes = notesFolder();
  if (platform === "linux") return [userUnit(home, notes), systemUnit()];
  if (platform === "darwin") return [launchAgent(home, notes, process.getuid?.() ?? 0)];
  if (platform === "win32") return [loginItem(notes)];
  throw workerError("SERVICE_UNAVAILABLE", `conun-worker knows no service manager of ${platform}.`);
}

/** The service of the user, or the system's. Throws SERVICE_UNAVAILABLE. */
export function serviceFor({ system = false }: { readonly system?: boolean }): Service {
  const found = services().find(({ ofSystem }) => ofSystem === system);
  if (found !== undefined) return found;
  throw workerError("SERVICE_UNAVAILABLE", "A system-wide service can only be installed on Linux.", {
    hint: "Leave out --system.",
  });
}

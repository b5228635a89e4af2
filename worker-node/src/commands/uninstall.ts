import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { confirm, hasTerminal } from "@conun/cli-kit/internal";
import { defaultPaths } from "../config/paths.ts";
import { workerError } from "../errors.ts";
import { keptAlone } from "../installation/service/alone.ts";
import { configurationOf, stopService } from "../installation/service/control.ts";
import type { Service } from "../installation/service/service.ts";
import { serviceFor } from "../installation/service/services.ts";
import { perform } from "../installation/step.ts";
import { installedFolder } from "../installation/windows/installed-copy.ts";
import { removeCopy } from "../installation/windows/remove-copy.ts";
import { atRisk, leftOpen } from "../services/status/left-open.ts";
import { readStatus } from "../services/status/status-file.ts";
import { isLocked, lockHolder } from "../store/lock.ts";
import type { BareContext } from "./context.ts";

/** Stops the worker, and removes what a service's installation has put on a Windows PC. */
export async function uninstallCommand(context: BareContext): Promise<void> {
  if (process.platform !== "win32") {
    throw workerError("USAGE", "The worker installs a copy of itself only on Windows.", {
      hint: "Run `conun-worker service uninstall`, and remove the program in the way in which you installed it.",
    });
  }
  const service = serviceFor({});
  const { stateDir, keyFile } = placesOf(service);
  await requireConsent(context, stateDir);
  closePage(stateDir);
  for (const kept of [keptAlone(stateDir), service]) if ((await kept.state()).running) await stopService(kept);
  await perform([...service.uninstall(), { remove: service.noteFile }]);
  const isInstalled = existsSync(installedFolder());
  removeCopy();
  const what = isInstalled ? "CONUN is removed." : "The service is removed, and there was no installed copy to remove.";
  const status = readStatus(stateDir);
  const open = status === undefined ? [] : leftOpen(status);
  const keys = dirname(keyFile);
  context.out.result(
    { keys, open },
    [`${what} Your keys stay in ${keys}; they hold your earnings.`, ...open].join("\n"),
  );
}

/** A mistake in the configuration must not prevent the removal. */
function placesOf(service: Service): { readonly stateDir: string; readonly keyFile: string } {
  try {
    return configurationOf(service);
  } catch {
    return { stateDir: defaultPaths().state, keyFile: defaultPaths().key };
  }
}

/** The page runs from the program's file too. It keeps nothing that ending it would lose. */
function closePage(stateDir: string): void {
  const pid = isLocked(stateDir, "page") ? lockHolder(stateDir, "page") : undefined;
  if (pid !== undefined) process.kill(pid);
}

/** A worker that is gone cannot defend its results. */
async function requireConsent({ yes, signal }: BareContext, stateDir: string): Promise<void> {
  const status = readStatus(stateDir);
  if (yes || status === undefined || atRisk(status) === undefined) return;
  const message = "This worker still has results to defend, so removing it now puts stake at risk.";
  if (hasTerminal() && (await confirm(`${message} Remove it anyway?`, false, { signal }))) return;
  throw workerError("USAGE", message, { hint: "Run `conun-worker finish` first, or add --yes." });
}

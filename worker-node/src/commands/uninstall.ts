import { dirname } from "node:path";
import { confirm, hasTerminal } from "@conun/cli-kit";
import { workerError } from "../errors.ts";
import { keptAlone } from "../installation/service/alone.ts";
import { configurationOf, stopService } from "../installation/service/control.ts";
import { serviceFor } from "../installation/service/services.ts";
import { perform } from "../installation/step.ts";
import { removeCopy } from "../installation/windows/remove-copy.ts";
import { atRisk, leftOpen } from "../services/status/left-open.ts";
import { readStatus } from "../services/status/status-file.ts";
import type { CommandContext } from "./context.ts";

/** Stops the worker, and removes what a service's installation has put on a Windows PC. */
export async function uninstallCommand(context: CommandContext): Promise<void> {
  if (process.platform !== "win32") {
    throw workerError("USAGE", "The worker installs a copy of itself only on Windows.", {
      hint: "Run `conun-worker service uninstall`, and remove the program in the way in which you installed it.",
    });
  }
  const service = serviceFor({});
  const { stateDir, keyFile } = configurationOf(service);
  await requireConsent(context, stateDir);
  for (const kept of [keptAlone(stateDir), service]) if ((await kept.state()).running) await stopService(kept);
  await perform([...service.uninstall(), { remove: service.noteFile }]);
  removeCopy();
  const status = readStatus(stateDir);
  const open = status === undefined ? [] : leftOpen(status);
  const keys = dirname(keyFile);
  context.out.result(
    { removed: true, keys, open },
    [`CONUN is removed. Your keys stay in ${keys}; they hold your earnings.`, ...open].join("\n"),
  );
}

/** A worker that is gone cannot defend its results. */
async function requireConsent({ yes, signal }: CommandContext, stateDir: string): Promise<void> {
  const status = readStatus(stateDir);
  if (yes || status === undefined || atRisk(status) === undefined) return;
  const message = "This worker still has results to defend, so removing it now puts stake at risk.";
  if (hasTerminal() && (await confirm(`${message} Remove it anyway?`, false, { signal }))) return;
  throw workerError("USAGE", message, { hint: "Run `conun-worker finish` first, or add --yes." });
}

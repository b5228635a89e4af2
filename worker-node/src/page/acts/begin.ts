import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { filePassword } from "@conun/sdk/node";
import type { CommandContext } from "../../commands/context.ts";
import { requireStaysOn } from "../../commands/home-pc.ts";
import { initialise, modeFor } from "../../commands/initialise.ts";
import { hasOperator, keyMissing } from "../../commands/operator.ts";
import { keepPassword, passwordBeside } from "../../commands/service-password.ts";
import { changeConfig } from "../../config/edit.ts";
import { loadAgain } from "../../config/load.ts";
import { atRisk } from "../../services/status/left-open.ts";
import { readStatus } from "../../services/status/status-file.ts";
import { findNetwork } from "../find-network.ts";
import { noteProgress, readProgress } from "../progress.ts";
import type { Asked } from "../requests.ts";

/** What `init` does. The operator's key gets a password that nobody has to know: it is kept as a service needs it. */
export async function begin(context: CommandContext, { role, network: given }: Asked<"begin">): Promise<void> {
  const status = hasOperator(context.loaded) ? undefined : readStatus(context.loaded.stateDir);
  if (status !== undefined && atRisk(status) !== undefined) throw keyMissing(context.loaded);
  const { network, faucet, app } = await findNetwork(given, context.signal);
  const before = context.loaded.config;
  const loaded = loadAgain(context.loaded, { network });
  await requireStaysOn({ ...context, loaded }, readProgress(loaded.stateDir));
  const file = before.key.password_file ?? passwordBeside(loaded);
  const makesKey = !hasOperator(loaded);
  if (makesKey && !existsSync(file)) await keepPassword(loaded, randomBytes(24).toString("base64url"));
  const settings = {
    "key.password_file": makesKey ? file : undefined,
    "fleet.enabled": role === "cafe" || (before.fleet.enabled ? false : undefined),
  };
  if (loaded.file !== undefined) {
    const changes = network !== before.network && before.run.mode !== "never";
    await changeConfig(loaded.file, { ...settings, network, "run.mode": changes ? modeFor(network) : undefined });
  }
  await initialise({ ...context, loaded }, { password: [filePassword(file)], settings });
  await noteProgress(loaded.stateDir, { beginsAgain: undefined, plan: undefined, isPriced: undefined, faucet, app });
}

import { type SystemdUnit, systemdUnit } from "@conun/worker-node/internal";
import { cliError } from "../../../errors.ts";
import { COMMAND } from "../../../name.ts";
import { unitNameOf } from "./unit.ts";

const HINTS = {
  noSession:
    "Nothing was changed. Log in as this user, not with su or sudo, or first run `sudo loginctl enable-linger USER`.",
  noSystemd: `Nothing was changed. Run \`${COMMAND} network start\` without --service: in a terminal, where Ctrl-C stops it, or from this system's own service manager.`,
};

/** The unit of a network's validator: the system's for root, and otherwise the user's. It need not exist. */
export function validatorUnit(network: string): SystemdUnit {
  if (!/^[\w-]+$/.test(network)) throw cliError("USAGE", `${JSON.stringify(network)} is not the name of a network.`);
  return systemdUnit({ name: unitNameOf(network), ofSystem: process.getuid?.() === 0, hints: HINTS });
}

/** Throws WorkerError `SERVICE_UNAVAILABLE` unless systemd answers this user. */
export const requireServiceManager = (): Promise<void> => validatorUnit("any").check();

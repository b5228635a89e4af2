import { LinuxMachine } from "./linux/machine.ts";
import { MacMachine } from "./macos/machine.ts";
import { type Machine, NOTHING_SEEN } from "./reading.ts";
import { WindowsMachine } from "./windows/machine.ts";

const UNKNOWN: Machine = { read: async () => NOTHING_SEEN, close: () => {} };

/** This machine; of a system that is not known here, nothing can be seen. */
export function thisMachine(): Machine {
  if (process.platform === "linux") return new LinuxMachine();
  if (process.platform === "darwin") return new MacMachine();
  if (process.platform === "win32") return new WindowsMachine();
  return UNKNOWN;
}

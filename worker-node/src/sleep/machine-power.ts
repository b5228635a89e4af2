import { existsSync } from "node:fs";
import { LinuxBlocker } from "./linux/blocker.ts";
import { watchSuspends } from "./linux/suspends.ts";
import { MAC_BLOCKER } from "./macos.ts";
import type { Power } from "./power.ts";
import { WindowsBlocker } from "./windows.ts";

/** systemd's login manager makes this folder. Most containers have none. */
const LOGIND_MARK = "/run/systemd/seats";

export const machinePower = {
  /** What this machine offers. A simulated machine replaces this method. */
  open(): Power {
    if (process.platform === "darwin") return { blocker: MAC_BLOCKER };
    if (process.platform === "win32") return { blocker: new WindowsBlocker() };
    if (process.platform === "linux" && existsSync(LOGIND_MARK)) return { blocker: new LinuxBlocker(), watchSuspends };
    return {};
  },
};

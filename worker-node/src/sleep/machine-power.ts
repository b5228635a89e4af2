import { existsSync } from "node:fs";
import { LinuxBlocker } from "./linux/blocker.ts";
import { watchSuspends } from "./linux/suspends.ts";
import { MAC_BLOCKER } from "./macos.ts";
import type { Power } from "./power.ts";
import { WINDOWS_BLOCKER } from "./windows.ts";

/** A running systemd makes the first folder. The second is the login manager's, but merely installing systemd can make it too. */
const LOGIND_MARKS = ["/run/systemd/system", "/run/systemd/seats"];

export const machinePower = {
  /** What this machine offers. A simulated machine replaces this method. */
  open(): Power {
    if (process.platform === "darwin") return { blocker: MAC_BLOCKER };
    if (process.platform === "win32") return { blocker: WINDOWS_BLOCKER };
    if (process.platform === "linux" && LOGIND_MARKS.every((path) => existsSync(path)))
      return { blocker: new LinuxBlocker(), watchSuspends };
    return {};
  },
};

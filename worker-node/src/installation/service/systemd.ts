import { existsSync } from "node:fs";
import { userInfo } from "node:os";
import { dirname, join } from "node:path";
import type { Words } from "../commands.ts";
import type { Step } from "../step.ts";
import { CALLERS, callerText } from "./caller.ts";
import type { Service } from "./service.ts";
import { SESSION_SCRIPT } from "./session.ts";
import { systemdUnit } from "./systemctl.ts";
import { SYSTEM, unitOf } from "./systemd-unit.ts";

const NAME = "conun-worker";
const HINTS = {
  noSession: "Log in as this user, not with su or sudo. On a server: sudo conun-worker service install --system.",
};
const SESSION = "/usr/local/lib/conun/session";

/** A unit of the user who asks: it runs as that user, who also sees whether somebody is at the desktop. */
export function userUnit(home: string, notes: string): Service {
  const unit = systemdUnit({ name: NAME, ofSystem: false, home, hints: HINTS });
  return {
    ...unit,
    title: `a systemd unit of ${userInfo().username}`,
    noteFile: join(notes, "service.json"),
    install: (definition) => [unit.write(unitOf(definition, false)), ...unit.enable()],
    uninstall: () => unit.remove(),
  };
}

/** A unit of the system, with a user of its own. Only root may do more than look at it. */
export function systemUnit(): Service {
  const unit = systemdUnit({ name: NAME, ofSystem: true, hints: HINTS });
  return {
    ...unit,
    title: "a systemd unit of the system",
    noteFile: join(dirname(SYSTEM.password), "service.json"),
    install: (definition) => [
      ...ownUser(),
      unit.write(unitOf(definition, true)),
      { write: CALLERS.installed, text: callerText(definition.program), mode: 0o755 },
      { write: SESSION, text: SESSION_SCRIPT, mode: 0o755 },
      { run: [SESSION, "add"] },
      ...unit.enable(),
    ],
    uninstall: () => [
      ...unit.remove(),
      // Older versions did not write it.
      { run: [SESSION, "remove"], mayFail: true },
      { remove: SESSION },
      { remove: CALLERS.installed },
    ],
  };
}

/** A user without a login, its folder, and a password for the key that it will have. */
function ownUser(): readonly Step[] {
  const { user, folder, password } = SYSTEM;
  const account: Words = ["useradd", "--system", "--user-group", "--home-dir", folder, "--no-create-home"];
  const key: Words = ["sh", "-c", `umask 077; head -c 24 /dev/urandom | base64 > ${password}`];
  return [
    // It fails where there is one already.
    { run: [...account, "--shell", "/usr/sbin/nologin", user], mayFail: true },
    { run: ["install", "-d", "-m", "0700", "-o", user, "-g", user, folder] },
    { run: ["install", "-d", dirname(password)] },
    ...(existsSync(password) ? [] : [{ run: key }]),
  ];
}

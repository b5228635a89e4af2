// Control of one systemd unit: the worker's, or a validator's.
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { homedir, userInfo } from "node:os";
import { join } from "node:path";
import { workerError } from "../../errors.ts";
import { ask, type Words } from "../commands.ts";
import type { Step } from "../step.ts";
import { lastErrorIn } from "./last-error.ts";
import type { Service } from "./service.ts";

export interface UnitOptions {
  /** Without `.service`. */
  readonly name: string;
  readonly ofSystem: boolean;
  readonly home?: string;
  /** What to do if the user's manager does not answer, and if there is no systemd. */
  readonly hints: { readonly noSession: string; readonly noSystemd?: string };
}

export interface SystemdUnit extends Omit<Service, "title" | "noteFile" | "install" | "uninstall"> {
  readonly name: string;
  /** A property's value, as `systemctl show` prints it. */
  show(property: string): Promise<string>;
  write(text: string): Step;
  /** Loads what was written, and has it start with its manager. */
  enable(): readonly Step[];
  /** Undoes `write` and `enable`. */
  remove(): readonly Step[];
}

export function systemdUnit(options: UnitOptions): SystemdUnit {
  const { name, ofSystem, home = homedir() } = options;
  const unit = `${name}.service`;
  const scope = ofSystem ? [] : ["--user"];
  const systemctl = (...args: string[]): Words => ["systemctl", ...scope, ...args];
  const userFolder = join(process.env.XDG_CONFIG_HOME || join(home, ".config"), "systemd", "user");
  const file = join(ofSystem ? "/etc/systemd/system" : userFolder, unit);
  // After `su` or in a cron job the variable is not set, though the folder exists.
  const env = ofSystem
    ? process.env
    : { ...process.env, XDG_RUNTIME_DIR: process.env.XDG_RUNTIME_DIR || `/run/user/${userInfo().uid}` };
  const show = async (property: string): Promise<string> => {
    const { out } = await ask(systemctl("show", unit, `--property=${property}`, "--value"), env);
    return out.trim();
  };
  return {
    name,
    ofSystem,
    env,
    log: ["journalctl", ...scope, "-u", name, "-f"].join(" "),
    show,
    check: async () => {
      const { code, err } = await ask(systemctl("show-environment"), env);
      if (code !== 0) throw unavailable(options, err.trim());
    },
    current: async () => {
      const path = await show("FragmentPath");
      return path === "" ? undefined : readFile(path, "utf8").catch(() => undefined);
    },
    state: async () => {
      const active = await show("ActiveState");
      return { running: active === "active", detail: `${active || "unknown"} (${await show("UnitFileState")})` };
    },
    lastError: async () => {
      const { out } = await ask(["journalctl", ...scope, "-u", unit, "-n", "20", "-o", "cat", "--no-pager"], env);
      return lastErrorIn(out);
    },
    write: (text) => (ofSystem ? { write: file, text, mode: 0o644 } : { write: file, text }),
    enable: () => [{ run: systemctl("daemon-reload") }, { run: systemctl("enable", unit) }],
    remove: () => [
      { run: systemctl("disable", unit), mayFail: true },
      { remove: file },
      { run: systemctl("daemon-reload") },
    ],
    start: () => [
      // A unit that failed too often is not started before that is forgotten.
      { run: systemctl("reset-failed", unit), mayFail: true },
      { run: systemctl("start", unit) },
    ],
    stop: () => [{ run: systemctl("stop", unit) }],
  };
}

function unavailable({ ofSystem, hints }: UnitOptions, said: string): Error {
  const isBooted = existsSync("/run/systemd/system");
  const message = isBooted ? `systemd does not answer: ${said}` : "systemd does not run here.";
  const hint = isBooted && !ofSystem ? hints.noSession : hints.noSystemd;
  return workerError("SERVICE_UNAVAILABLE", message, hint === undefined ? {} : { hint });
}

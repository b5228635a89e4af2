import type { Bus } from "../../idle/linux/bus.ts";
import { ask } from "../../installation/commands.ts";
import type { SleepTimer } from "../power.ts";
import { LOCK_HOLDER, LOCK_REASONS } from "./logind.ts";

/** The flag that stops the automatic suspend, and leaves the screen saver alone. */
const SUSPEND = 4;
const SCHEMA = "org.gnome.settings-daemon.plugins.power";

/** Stops the sleep timer of this user's GNOME session, if there is one, until the connection is closed. */
export async function inhibitGnome(session: Bus): Promise<void> {
  await session.call({
    ...{ destination: "org.gnome.SessionManager", path: "/org/gnome/SessionManager" },
    ...{ interface: "org.gnome.SessionManager", member: "Inhibit" },
    ...{ signature: "susu", body: [LOCK_HOLDER, 0, LOCK_REASONS.block, SUSPEND] },
  });
}

/** This account's setting. An account without a desktop gets the machine's default. */
export async function gnomeTimers(): Promise<readonly SleepTimer[]> {
  const setting = async (key: string): Promise<string> => (await ask(["gsettings", "get", SCHEMA, key])).out;
  const [action, timeout] = await Promise.all([
    setting("sleep-inactive-ac-type"),
    setting("sleep-inactive-ac-timeout"),
  ]);
  const seconds = Number(timeout);
  return /suspend|hibernate/.test(action) && seconds > 0 ? [{ owner: "GNOME", seconds }] : [];
}

import type { Presence, PresenceSource } from "../reading.ts";
import type { Bus } from "./bus.ts";

const LOGIND = { destination: "org.freedesktop.login1" } as const;
export const MANAGER = {
  ...LOGIND,
  path: "/org/freedesktop/login1",
  interface: "org.freedesktop.login1.Manager",
} as const;
const SESSION = { ...LOGIND, interface: "org.freedesktop.login1.Session" } as const;
const GRAPHICAL = ["x11", "wayland", "mir"];

type Listed = readonly [id: string, uid: number, user: string, seat: string, path: string];
type Session = ReadonlyMap<string, unknown>;

export interface Sessions extends Presence {
  /** How many displays the manager knows of, those at which nobody is logged in too. */
  readonly displays: number;
}

/**
 * Asks systemd's login manager about people at displays, for services that belong to none of them. Desktops tell it when
 * their user has been away for some minutes, and at once when the user is back.
 */
export class LogindSource implements PresenceSource {
  readonly #bus: Bus;

  /** @param bus That of the system. */
  constructor(bus: Bus) {
    this.#bus = bus;
  }

  /** @param but A user whose displays somebody else asks. */
  async read(but?: number): Promise<Sessions | undefined> {
    const listed = await this.#bus.call<readonly Listed[]>({ ...MANAGER, member: "ListSessions" });
    if (listed === undefined) return undefined;
    const others = listed.filter(([, uid]) => uid !== but);
    const sessions = await Promise.all(others.map(([, , , , path]) => this.#bus.properties({ ...SESSION, path })));
    const manager = await this.#bus.properties(MANAGER);
    // A session may end between two questions, but a manager that went meanwhile has told nothing of any.
    if (manager === undefined) return undefined;
    const displays = sessions.filter((one) => one !== undefined).filter(isGraphical);
    const fullScreen = String(manager.get("BlockInhibited") ?? "")
      .split(":")
      .includes("idle");
    const inputIdle = Math.min(Number.POSITIVE_INFINITY, ...displays.map(idleOf));
    return { inputIdle, fullScreen, displays: displays.length };
  }

  close(): void {
    this.#bus.close();
  }
}

/** One that is closing has lost its display: programs of it still run. */
const isGraphical = (session: Session): boolean =>
  GRAPHICAL.includes(String(session.get("Type"))) && session.get("State") !== "closing";

/** Seconds since a person at a display did something; without end for the screen that asks for a password. */
function idleOf(session: Session): number {
  if (session.get("Class") !== "user") return Number.POSITIVE_INFINITY;
  if (session.get("IdleHint") !== true) return 0;
  return Math.max(0, Date.now() / 1000 - Number(session.get("IdleSinceHint")) / 1e6);
}

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Presence, PresenceSource } from "../reading.ts";
import { Bus } from "./bus.ts";
import { LogindSource } from "./logind.ts";
import { MutterSource } from "./mutter.ts";
import { TerminalsSource } from "./terminals.ts";
import { WaylandSource } from "./wayland.ts";
import { X11Source } from "./x11.ts";

type Env = Readonly<Record<string, string | undefined>>;
type Terminals = Pick<TerminalsSource, "read">;

const SYSTEM_BUS = "unix:path=/run/dbus/system_bus_socket";
/** Files that tell that this is a container: it does not see who uses the machine. */
const CONTAINER_MARKS = ["/.dockerenv", "/run/.containerenv"];

/** Everything on Linux that may know whether somebody uses the machine: displays, other people's sessions, terminals. */
export class LinuxPresence implements PresenceSource {
  readonly #displays: readonly PresenceSource[];
  readonly #displayName: string;
  readonly #sessions: LogindSource;
  readonly #terminals: Terminals;
  /** Whether displays that cannot be asked stay out of sight. */
  readonly #isBlind: () => boolean;
  /** Whether the login manager has ever answered: not every machine has one. */
  #hasManager = false;
  #unseen: readonly string[] = [];

  constructor(
    env: Env = process.env,
    isBlind: () => boolean = hidesDisplays,
    terminals: Terminals = new TerminalsSource(),
  ) {
    this.#displays = displaysOf(env);
    this.#displayName = `the display ${env.WAYLAND_DISPLAY || env.DISPLAY}`;
    this.#isBlind = isBlind;
    this.#sessions = new LogindSource(systemBus(env));
    this.#terminals = terminals;
  }

  get unseen(): readonly string[] {
    return this.#unseen;
  }

  async read(): Promise<Presence> {
    const [display, terminals] = await Promise.all([firstOf(this.#displays), this.#terminals.read()]);
    const sessions = await this.#sessions.read(display && process.getuid?.());
    const isLost = this.#displays.length > 0 && display === undefined;
    this.#hasManager ||= sessions !== undefined;
    const lacksManager = this.#hasManager && sessions === undefined;
    this.#unseen = [...(isLost ? [this.#displayName] : []), ...(lacksManager ? ["the login manager"] : [])];
    // After a log-out the display is another one, or has another key. A manager that knows of any speaks for it.
    const isUnknown = isLost ? !sessions?.displays : !display && !sessions && this.#isBlind();
    if (isUnknown) return { inputIdle: undefined, fullScreen: undefined };
    const answers = [display, sessions, terminals].filter((answer) => answer !== undefined);
    const inputIdle = Math.min(...answers.map((answer) => answer.inputIdle ?? 0));
    return { inputIdle, fullScreen: sessions?.fullScreen || (display ?? terminals).fullScreen };
  }

  close(): void {
    for (const source of [...this.#displays, this.#sessions]) source.close();
  }
}

export const systemBus = (env: Env): Bus => new Bus(env.DBUS_SYSTEM_BUS_ADDRESS ?? SYSTEM_BUS);

export const sessionBus = (env: Env): Bus =>
  new Bus(env.DBUS_SESSION_BUS_ADDRESS ?? `unix:path=${join(env.XDG_RUNTIME_DIR ?? "/run/user/0", "bus")}`);

/** Whoever can be asked about this user's display, the best first; nobody if there is none. */
function displaysOf(env: Env): readonly PresenceSource[] {
  const { WAYLAND_DISPLAY: wayland, DISPLAY: x11, XDG_RUNTIME_DIR: runtime = "/run/user/0" } = env;
  if (wayland) {
    // An X server beside a compositor hears only what is typed into its own windows.
    const session = sessionBus(env);
    return [new WaylandSource(join(wayland.startsWith("/") ? "" : runtime, wayland)), new MutterSource(session)];
  }
  // One that a remote login brought along is not of this machine.
  return x11?.startsWith(":") ? [new X11Source(x11)] : [];
}

async function firstOf(sources: readonly PresenceSource[]): Promise<Presence | undefined> {
  for (const source of sources) {
    const answer = await source.read();
    if (answer !== undefined) return answer;
  }
  return undefined;
}

/** Whether there may be displays that nobody told of: some program listens as one, or this is a container. */
function hidesDisplays(): boolean {
  if (CONTAINER_MARKS.some((file) => existsSync(file))) return true;
  try {
    return /\/(\.X11-unix\/X|wayland-)\d+$/m.test(readFileSync("/proc/net/unix", "utf8"));
  } catch {
    return true;
  }
}

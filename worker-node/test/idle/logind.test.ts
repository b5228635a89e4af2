import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { bundleOf } from "../../../scripts/bundle/bundle.ts";
import { Bus } from "../../src/idle/linux/bus.ts";
import { LogindSource } from "../../src/idle/linux/logind.ts";
import { MutterSource } from "../../src/idle/linux/mutter.ts";
import { LinuxPresence } from "../../src/idle/linux/presence.ts";
import { until } from "../lib/wait.ts";

const dbus = createRequire(import.meta.url)("@homebridge/dbus-native");

interface Session {
  readonly uid: number;
  readonly Type: string;
  readonly Class: string;
  readonly IdleHint: boolean;
  readonly IdleSinceHint: number;
}

/** Answers on a bus as the login manager and GNOME do. */
function stand(address: string, sessions: readonly Session[], inhibited: string): { readonly close: () => void } {
  const bus = dbus.createClient({ busAddress: address });
  bus.connection.on("error", () => {});
  const login = "org.freedesktop.login1";
  const path = (i: number) => `/org/freedesktop/login1/session/_${i}`;
  const offer = (at: string, name: string, methods: object, signatures: object, properties: object = {}) =>
    bus.exportInterface(methods, at, { name, methods: signatures, signals: {}, properties });
  const manager = {
    ListSessions: () => sessions.map(({ uid }, i) => [String(i), uid, "somebody", "seat0", path(i)]),
    BlockInhibited: inhibited,
  };
  const lists = { ListSessions: ["", "a(susso)"] };
  offer("/org/freedesktop/login1", `${login}.Manager`, manager, lists, { BlockInhibited: "s" });
  for (const [i, session] of sessions.entries()) {
    const types = { Type: "s", Class: "s", IdleHint: "b", IdleSinceHint: "t" };
    offer(path(i), `${login}.Session`, session, {}, types);
  }
  const monitor = "org.gnome.Mutter.IdleMonitor";
  offer("/org/gnome/Mutter/IdleMonitor/Core", monitor, { GetIdletime: () => 7500 }, { GetIdletime: ["", "t"] });
  const inhibits = { IsInhibited: (flags: number) => (flags & 8) !== 0 };
  offer("/org/gnome/SessionManager", "org.gnome.SessionManager", inhibits, { IsInhibited: ["u", "b"] });
  for (const name of [login, "org.gnome.Mutter.IdleMonitor", "org.gnome.SessionManager"]) {
    bus.requestName(name, 0, () => {});
  }
  return { close: () => bus.connection.end() };
}

describe("idle: people at displays of which the login manager knows", function () {
  this.timeout(60_000);
  const AGO = 1000;
  const idle = {
    ...{ uid: 1000, Type: "wayland", Class: "user", IdleHint: true },
    // The file is read long before its tests run.
    get IdleSinceHint() {
      return (Date.now() - AGO * 1000) * 1000;
    },
  };
  let daemon: ReturnType<typeof spawn>;
  let folder: string;
  let address: string;

  async function startBus(): Promise<void> {
    daemon = spawn("dbus-daemon", ["--session", "--nofork", "--print-address", `--address=${address}`], {
      stdio: ["ignore", "pipe", "ignore"],
    });
    await once(daemon.stdout as NonNullable<typeof daemon.stdout>, "data");
  }

  before(async function () {
    if (spawnSync("which", ["dbus-daemon"]).status !== 0) this.skip();
    folder = mkdtempSync(join(tmpdir(), "conun-bus-"));
    address = `unix:path=${join(folder, "bus")}`;
    await startBus();
  });
  after(() => {
    daemon?.kill();
    if (folder !== undefined) rmSync(folder, { recursive: true, force: true });
  });

  async function read(sessions: readonly Session[], inhibited = "", but?: number, bus = new Bus(address)) {
    const service = stand(address, sessions, inhibited);
    const source = new LogindSource(bus);
    try {
      let answer = await source.read(but);
      while (answer === undefined) answer = await source.read(but);
      return answer;
    } finally {
      source.close();
      service.close();
    }
  }

  it("whoever is active at one counts; terminals, the greeter, and whom somebody else asks do not", async () => {
    expect((await read([idle])).inputIdle).to.be.closeTo(AGO, 5);
    expect((await read([idle, { ...idle, IdleHint: false }])).inputIdle).to.equal(0);
    const others = [
      { ...idle, Type: "tty", IdleHint: false },
      { ...idle, Class: "greeter", IdleHint: false },
    ];
    expect((await read([idle, ...others])).inputIdle).to.be.closeTo(AGO, 5);
    expect((await read([{ ...idle, IdleHint: false }], "", 1000)).inputIdle).to.equal(Number.POSITIVE_INFINITY);
  });

  it("reads their 64-bit times also in a bundle, as the released worker does", async () => {
    const { file } = await bundleOf("worker-node/src/idle/linux/bus.ts", join(folder, "bus.cjs"));
    const bundled = createRequire(import.meta.url)(file);
    expect((await read([idle], "", undefined, new bundled.Bus(address))).inputIdle).to.be.closeTo(AGO, AGO / 2);
  });

  it("a program that keeps the screen awake fills it", async () => {
    expect((await read([idle], "handle-lid-switch:idle")).fullScreen).to.equal(true);
    expect((await read([idle], "shutdown:sleep")).fullScreen).to.equal(false);
  });

  it("speaks for a display that is gone, as far as it knows of any, and again when the bus has started anew", async () => {
    const buses = { DBUS_SYSTEM_BUS_ADDRESS: address, DBUS_SESSION_BUS_ADDRESS: `unix:path=${join(folder, "none")}` };
    const presence = new LinuxPresence({ ...buses, WAYLAND_DISPLAY: "wayland-0", XDG_RUNTIME_DIR: folder });
    const own = { ...idle, uid: process.getuid?.() ?? 0, IdleHint: false };
    const readWith = async (...sessions: readonly Session[]) => {
      const service = stand(address, sessions, "");
      const answer = await until("the manager is seen", async () => {
        const one = await presence.read();
        return presence.unseen.length === 1 ? one : undefined;
      });
      expect(presence.unseen).to.deep.equal(["the display wayland-0"]);
      service.close();
      await until("it is missed", async () => (await presence.read()) && presence.unseen[1]);
      return answer.inputIdle;
    };
    try {
      const service = stand(address, [own], "");
      await until("somebody is seen", async () => (await presence.read()).inputIdle === 0 || undefined);
      daemon.kill();
      await once(daemon, "exit");
      service.close();
      expect((await presence.read()).inputIdle).to.equal(undefined);
      expect(presence.unseen).to.deep.equal(["the display wayland-0", "the login manager"]);
      await startBus();
      expect(await readWith({ ...own, Class: "greeter" })).to.be.greaterThan(0);
      expect(await readWith({ ...own, Type: "tty" })).to.equal(undefined);
    } finally {
      presence.close();
    }
  });

  it("GNOME tells of its own session", async () => {
    const service = stand(address, [], "");
    const source = new MutterSource(new Bus(address));
    try {
      let answer = await source.read();
      while (answer === undefined) answer = await source.read();
      expect(answer).to.deep.equal({ inputIdle: 7.5, fullScreen: true });
    } finally {
      source.close();
      service.close();
    }
  });
});

import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Readable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { expect } from "chai";
import { pino } from "pino";
import { parseConfig } from "../../src/config/load.ts";
import { RunGate } from "../../src/idle/gate.ts";
import { cpuTimes } from "../../src/idle/linux/cpu-times.ts";
import { LinuxMachine } from "../../src/idle/linux/machine.ts";
import { LinuxPresence } from "../../src/idle/linux/presence.ts";
import { onBattery, temperature } from "../../src/idle/linux/sensors.ts";
import { WaylandSource } from "../../src/idle/linux/wayland.ts";
import { messageOf } from "../../src/idle/linux/wayland-wire.ts";
import { LoadMeter } from "../../src/idle/load-meter.ts";
import { displayIsKeptAwake, hidIdleSeconds, parseCpuTimes, usesBattery } from "../../src/idle/macos/said.ts";
import { rulesOf } from "../../src/idle/rules.ts";
import { secondsBetween } from "../../src/idle/windows/input.ts";
import { usesBattery as windowsUsesBattery } from "../../src/windows/power.ts";
import { readersIn } from "../../src/windows/readers.ts";
import { until } from "../lib/wait.ts";

function has(...programs: readonly string[]): boolean {
  try {
    execFileSync("which", programs, { stdio: "ignore" });
    return true;
  } catch {
    return false;
  }
}

/** Starts an X server; it chooses its own number unless one is given. */
async function startDisplay(
  ...display: readonly string[]
): Promise<{ readonly server: ChildProcess; readonly display: string }> {
  const server = spawn(
    "Xvfb",
    [...display, "-noreset", "-displayfd", "3", "-screen", "0", "640x480x24", "-nolisten", "tcp"],
    {
      stdio: ["ignore", "ignore", "ignore", "pipe"],
    },
  );
  const [number] = await (server.stdio[3] as Readable).toArray({ signal: AbortSignal.timeout(20_000) }).catch(() => []);
  return { server, display: `:${String(number).trim()}` };
}

/** Opens a window and says of it what window managers say of one that fills the screen. Returns what ends it. */
async function fillScreen(display: string): Promise<() => void> {
  const x11 = createRequire(import.meta.url)("x11");
  const { client, screen } = await promisify(x11.createClient)({ display });
  const { root } = screen[0];
  client.atoms = {};
  client.on("error", () => {});
  const atom = (name: string): Promise<number> => promisify(client.InternAtom).call(client, false, name);
  const set = async (window: number, property: string, type: string, value: number): Promise<void> => {
    const data = Buffer.alloc(4);
    data.writeUInt32LE(value);
    client.ChangeProperty(0, window, await atom(property), await atom(type), 32, data);
  };
  const window = client.AllocID();
  client.CreateWindow(window, root, 0, 0, 640, 480, 0, 0, 0, 0, {});
  await set(window, "_NET_WM_STATE", "ATOM", await atom("_NET_WM_STATE_FULLSCREEN"));
  await set(root, "_NET_ACTIVE_WINDOW", "WINDOW", window);
  await atom("_NET_WM_STATE"); // The server has done all that came before.
  return () => client.terminate();
}

describe("idle: sources", function () {
  this.timeout(60_000);

  it("an X server tells of a key that was pressed, and of a window that fills the screen", async function () {
    if (!has("Xvfb", "xdotool")) this.skip();
    const { server, display } = await startDisplay();
    const env = { ...process.env, DISPLAY: display };
    const presence = new LinuxPresence({ DISPLAY: display, DBUS_SYSTEM_BUS_ADDRESS: "unix:path=/nowhere" });
    try {
      execFileSync("xdotool", ["key", "a"], { env });
      await sleep(1200);
      const quiet = await presence.read();
      expect(quiet.inputIdle).to.be.greaterThan(1);
      expect(quiet.fullScreen).to.equal(false);
      const closeWindow = await fillScreen(display);
      expect((await presence.read()).fullScreen).to.equal(true);
      closeWindow();
      execFileSync("xdotool", ["key", "a"], { env });
      expect((await presence.read()).inputIdle).to.be.lessThan(1);
      server.kill();
      await new Promise((resolve) => server.once("exit", resolve));
      expect(await presence.read()).to.deep.equal({ inputIdle: undefined, fullScreen: undefined });
    } finally {
      presence.close();
      server.kill();
    }
  });

  it("an X server that starts anew is seen again, and the log says so", async function () {
    if (!has("Xvfb")) this.skip();
    // Above the numbers that servers choose, so that none takes it in between.
    const display = `:${1000 + (process.pid % 5000)}`;
    let { server } = await startDisplay(display);
    const said: string[] = [];
    const run = {
      mode: "auto" as const,
      idle_minutes: 0.001,
      on_battery: true,
      max_other_load: 1,
      max_temperature: 120,
    };
    const stateDir = mkdtempSync(join(tmpdir(), "conun-display-"));
    const presence = new LinuxPresence({ DISPLAY: display, DBUS_SYSTEM_BUS_ADDRESS: "unix:path=/nowhere" });
    const gate = new RunGate({
      ...{ rules: rulesOf(parseConfig({ run }).run), stateDir, onChange: () => {} },
      log: pino({}, { write: (line) => void said.push(JSON.parse(line).msg) }),
      runner: { pids: [], pause: () => {}, resume: () => {} },
      machine: () => new LinuxMachine(presence),
    });
    const holds = (reason?: string) => until(`${reason}`, () => gate.hold?.reason === reason || undefined, 25);
    try {
      await gate.start();
      await holds();
      server.kill();
      await Promise.all([once(server, "exit"), holds("unknown")]);
      ({ server } = await startDisplay(display));
      await holds();
      const told = said.filter((line) => line.includes("detect the display")).slice(-2);
      expect(told).to.deep.equal([`cannot detect the display ${display}`, `can detect the display ${display} again`]);
      await fillScreen(display);
      await holds("full-screen");
    } finally {
      gate.stop();
      server.kill();
      rmSync(stateDir, { recursive: true, force: true });
    }
  });

  it("a compositor that never answers is given up, and the next one at its place is asked", async () => {
    const folder = mkdtempSync(join(tmpdir(), "conun-wayland-"));
    const path = join(folder, "wayland-0");
    const sockets: Socket[] = [];
    const compositor = createServer((socket) => {
      if (sockets.push(socket.resume().on("error", () => {})) === 1) return;
      const offers = ["wl_seat", "ext_idle_notifier_v1"].map((name, i) => messageOf(2, 0, i + 1, name, 1));
      socket.write(Buffer.concat([...offers, messageOf(3, 0, 0), ...(sockets.length > 2 ? [messageOf(6, 0)] : [])]));
    }).listen(path);
    const source = new WaylandSource(path);
    try {
      await once(compositor, "listening");
      expect(await source.read()).to.equal(undefined);
      await until("it answers", () => source.read());
      sockets.at(-1)?.destroy();
      await until("its seat is idle", async () => (await source.read())?.inputIdle || undefined);
    } finally {
      source.close();
      compositor.close();
      rmSync(folder, { recursive: true, force: true });
    }
  });

  it("a display that takes a question and never answers counts as somebody", async function () {
    if (process.platform !== "linux") this.skip();
    const number = 900 + (process.pid % 90);
    mkdirSync("/tmp/.X11-unix", { recursive: true });
    const ended: Promise<unknown>[] = [];
    const mute = createServer((socket) => ended.push(once(socket.resume(), "close"))).listen(
      `/tmp/.X11-unix/X${number}`,
    );
    const presence = new LinuxPresence({ DISPLAY: `:${number}`, DBUS_SYSTEM_BUS_ADDRESS: "unix:path=/nowhere" });
    try {
      await once(mute, "listening");
      expect(await presence.read()).to.deep.equal({ inputIdle: undefined, fullScreen: undefined });
      expect(ended).to.have.length.above(0);
      await Promise.all(ended); // it leaves no connection behind
    } finally {
      presence.close();
      mute.close();
    }
  });

  it("without a display, one that hides counts as somebody; otherwise terminals tell", async () => {
    const env = { DBUS_SYSTEM_BUS_ADDRESS: "unix:path=/nowhere" };
    const hidden = new LinuxPresence(env, () => true);
    const bare = new LinuxPresence(env, () => false);
    expect((await hidden.read()).inputIdle).to.equal(undefined);
    expect((await bare.read()).inputIdle).to.be.greaterThan(0);
  });

  it("the load of others is what is busy less what this worker's processes take", async function () {
    if (process.platform !== "linux") this.skip();
    const spin = () => spawn(process.execPath, ["-e", "for (;;) {}"], { stdio: "ignore" });
    const [own, other] = [spin(), spin()];
    try {
      await sleep(300);
      const [mine, all] = [new LoadMeter(cpuTimes), new LoadMeter(cpuTimes)];
      const pids = [own.pid, other.pid] as [number, number];
      const [without, withBoth] = await Promise.all([all.read([]), mine.read(pids)]);
      expect(without).to.be.greaterThan(0);
      expect(withBoth).to.be.lessThan(without);
    } finally {
      own.kill("SIGKILL");
      other.kill("SIGKILL");
    }
  });

  it("batteries and sensors as Linux shows them", async () => {
    const root = mkdtempSync(join(tmpdir(), "conun-sys-"));
    const device = (folder: string, name: string, files: Readonly<Record<string, string>>) => {
      mkdirSync(join(root, folder, name), { recursive: true });
      for (const [file, text] of Object.entries(files)) writeFileSync(join(root, folder, name, file), `${text}\n`);
    };
    const power = () => onBattery(join(root, "power"));
    try {
      expect(await power()).to.equal(undefined);
      device("power", "hidpp_battery_0", { type: "Battery", scope: "Device", status: "Discharging" });
      expect(await power()).to.equal(false);
      device("power", "BAT0", { type: "Battery", status: "Discharging" });
      expect(await power()).to.equal(true);
      device("power", "AC", { type: "Mains", online: "1" });
      expect(await power()).to.equal(false);

      const heat = () => temperature(join(root, "zones"), join(root, "monitors"));
      expect(await heat()).to.equal(undefined);
      device("zones", "thermal_zone0", { type: "iwlwifi_1", temp: "99000" });
      expect(await heat()).to.equal(undefined);
      device("zones", "thermal_zone1", { type: "x86_pkg_temp", temp: "61000" });
      device("monitors", "hwmon2", { name: "k10temp", temp1_input: "72500", temp1_crit: "105000" });
      expect(await heat()).to.equal(72.5);
    } finally {
      rmSync(root, { recursive: true, force: true });
    }
  });

  it("what macOS prints", () => {
    expect(hidIdleSeconds('    | "HIDIdleTime" = 183204166500\n')).to.be.closeTo(183.2, 0.1);
    expect(hidIdleSeconds("")).to.equal(undefined);
    expect(usesBattery("Now drawing from 'AC Power'\n -InternalBattery-0 80%; charging")).to.equal(false);
    expect(usesBattery("Now drawing from 'Battery Power'\n")).to.equal(true);
    expect(displayIsKeptAwake("   PreventUserIdleDisplaySleep    1\n")).to.equal(true);
    expect(displayIsKeptAwake("   PreventUserIdleDisplaySleep    0\n")).to.equal(false);
    const times = parseCpuTimes("  412   0:01.50\n 9001 1-02:00:00.00\n");
    expect([...times]).to.deep.equal([
      [412, 1500],
      [9001, 93_600_000],
    ]);
  });

  it("Windows' tick count, also when it wraps or the input is the later one", () => {
    expect(secondsBetween(16_000, 200_000)).to.equal(184);
    expect(secondsBetween(2 ** 32 - 1000, 2000)).to.equal(3);
    expect(secondsBetween(1000, 2 ** 31 + 1000)).to.equal(2 ** 31 / 1000);
    expect(secondsBetween(5016, 5000)).to.equal(0);
  });

  it("Windows' access control lists", () => {
    const sid = (authority, ...parts) =>
      Buffer.concat([
        Uint8Array.of(1, parts.length, 0, 0, 0, 0, 0, authority),
        new Uint8Array(Uint32Array.from(parts).buffer),
      ]);
    const entry = (who, mask, { type = 0, flags = 0 } = {}) =>
      Buffer.concat([Uint8Array.of(type, flags, 8 + who.length, 0), new Uint8Array(Uint32Array.of(mask).buffer), who]);
    const readers = (...entries) => {
      const head = Buffer.alloc(28);
      head.writeUInt32LE(20, 16);
      head.writeUInt16LE(entries.length, 24);
      return readersIn(Buffer.concat([head, ...entries]), "S-1-5-21-4000000000-1001");
    };
    const [FULL, READ, users] = [0x1f01ff, 0x1200a9, sid(5, 32, 545)];
    const profile = [sid(5, 18), sid(5, 32, 544), sid(5, 21, 4_000_000_000, 1001)].map((who) => entry(who, FULL));
    expect(readers(...profile)).to.deep.equal([]);
    expect(readers(...profile, entry(users, READ), entry(sid(5, 21, 4_000_000_000, 1002), 0x40000))).to.deep.equal([
      "Users",
      "S-1-5-21-4000000000-1002",
    ]);
    expect(
      readers(entry(users, READ, { flags: 8 }), entry(users, READ, { type: 1 }), entry(users, 0x80)),
    ).to.deep.equal([]);
    expect(readersIn(Buffer.alloc(20), ""), "a disk without lists").to.deep.equal(["Everyone"]);
  });

  it("no source of the worker needs PowerShell", () => {
    const files = globSync(join(import.meta.dirname, "../../src/**/*.ts"));
    expect(files.length).to.be.above(100);
    expect(files.filter((file) => /powershell|pwsh/i.test(readFileSync(file, "utf8")))).to.deep.equal([]);
  });

  it("Windows' power status", () => {
    const statuses = [
      [0, 1],
      [1, 8],
      [255, 128],
      [255, 255],
    ];
    expect(statuses.map((one) => windowsUsesBattery(Uint8Array.from(one)))).to.eql([true, false, false, undefined]);
  });
});

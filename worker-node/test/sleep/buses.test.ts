import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect } from "chai";
import { until } from "../../../test/lib/until.ts";
import { Bus } from "../../src/idle/linux/bus.ts";
import { inhibitGnome } from "../../src/sleep/linux/gnome.ts";

const dbus = createRequire(import.meta.url)("@homebridge/dbus-native");

const NAME = "org.gnome.SessionManager";
const PATH = "/org/gnome/SessionManager";

describe("sleep: messages on a bus", () => {
  let folder: string;
  let daemon: ReturnType<typeof spawn>;
  let service: ReturnType<typeof dbus.createClient>;
  let bus: Bus;

  before(async function () {
    if (spawnSync("which", ["dbus-daemon"]).status !== 0) this.skip();
    folder = mkdtempSync(join(tmpdir(), "conun-bus-"));
    const address = `unix:path=${join(folder, "bus")}`;
    daemon = spawn("dbus-daemon", ["--session", "--nofork", "--print-address", `--address=${address}`]);
    await once(daemon.stdout, "data");
    service = dbus.createClient({ busAddress: address });
    service.connection.on("error", () => {});
    await promisify(service.requestName.bind(service))(NAME, 0);
    bus = new Bus(address);
  });
  after(() => {
    bus?.close();
    daemon?.kill();
    if (folder !== undefined) rmSync(folder, { recursive: true, force: true });
  });

  it("ask GNOME to stop its automatic suspend, and not to keep the screen awake", async () => {
    const calls = [];
    const methods = { Inhibit: ["susu", "u"] };
    service.exportInterface({ Inhibit: (...given) => calls.push(given.slice(0, 4)) }, PATH, { name: NAME, methods });
    await inhibitGnome(bus);
    expect(calls).to.deep.equal([["CONUN", 0, "Computing, or defending results", 4]]);
  });

  it("bring each signal once, also on a new connection", async () => {
    const signal = { destination: NAME, path: PATH, interface: NAME, member: "Changed" };
    let heard = 0;
    for (const count of [1, 2]) {
      for (const _ of [1, 2]) await bus.listen(signal, () => heard++);
      service.sendSignal(PATH, NAME, "Changed");
      await until("the signal", () => heard >= count);
      expect(heard).to.equal(count);
      bus.close();
    }
  });
});

import { expect } from "chai";
import { parseConfig } from "../../src/config/load.ts";
import { sleepCheck } from "../../src/doctor/sleep.ts";
import { inhibitWith } from "../../src/sleep/inhibitor.ts";
import { macTimers } from "../../src/sleep/macos.ts";
import { windowsTimers } from "../../src/sleep/windows.ts";
import { CountingBlocker } from "../lib/sleep.ts";

describe("a lock that another program holds", () => {
  it("lasts until it is released", async () => {
    const lock = inhibitWith(["cat"]);
    expect(await lock.granted).to.equal(true);
    expect(await Promise.race([lock.ended, "held"])).to.equal("held");
    lock.release();
    expect(await lock.ended).to.equal("cat has ended");
  });

  it("says why it was refused, also if the program is missing", async () => {
    const locks = [inhibitWith(["sh", "-c", "echo Access denied >&2; exit 1"]), inhibitWith(["/missing/program"])];
    expect(await Promise.all(locks.map(({ granted }) => granted))).to.deep.equal([false, false]);
    expect(await locks[0].ended).to.equal("Access denied");
    expect(await locks[1].ended).to.include("ENOENT");
    for (const lock of locks) lock.release();
  });
});

describe("doctor: the sleep timer", () => {
  const TIMERS = [
    { owner: "logind", seconds: 1800 },
    { owner: "GNOME", seconds: 900 },
  ];

  async function check({ settings = TIMERS, refusal = undefined, run = {} }) {
    const blocker = Object.assign(new CountingBlocker(), { settings, refusal });
    const [result] = await sleepCheck(parseConfig({ run }), { blocker }).run();
    expect(blocker.held).to.equal(0);
    return result;
  }

  it("is the one that runs out first", async () => {
    const { level, detail } = await check({});
    expect(level).to.equal("ok");
    expect(detail).to.match(/^GNOME suspends this machine after 15 min.*keeps it awake/);
    expect((await check({ run: { keep_awake: false } })).detail).to.match(/^GNOME .*run.keep_awake is off$/);
  });

  it("brings a warning only if it is set and the lock is refused", async () => {
    const refused = await check({ refusal: "Access denied" });
    expect(refused).to.include({ level: "warn", todo: "Ask the administrator." });
    expect(refused.detail).to.include("Access denied");
    expect(await check({ refusal: "Access denied", settings: [] })).to.include({ level: "ok" });
  });

  it("is that for mains power on macOS", () => {
    const section = (source, minutes) =>
      `${source} Power:\n Sleep On Power Button 1\n displaysleep         2\n sleep                ${minutes}\n disksleep            10\n`;
    expect(macTimers(section("Battery", 1) + section("AC", 20))).to.deep.equal([{ owner: "macOS", seconds: 1200 }]);
    expect(macTimers(section("AC", 0) + section("Battery", 1))).to.deep.equal([]);
    expect(macTimers("")).to.deep.equal([]);
  });

  it("is that for mains power on Windows, in any language", () => {
    const printed = (mains) =>
      `GUID 별칭: STANDBYIDLE\r\n  가능한 최대 설정: 0xffffffff\r\n  가능한 설정 증가: 0x00000001\r\n` +
      `현재 AC 전원 설정 색인: ${mains}\r\n현재 DC 전원 설정 색인: 0x00000384\r\n`;
    expect(windowsTimers(printed("0x00000708"))).to.deep.equal([{ owner: "Windows", seconds: 1800 }]);
    expect(windowsTimers(printed("0x00000000"))).to.deep.equal([]);
    expect(windowsTimers("")).to.deep.equal([]);
  });
});

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { useFakeClock } from "../../../test/lib/fake-clock.ts";
import { parseConfig } from "../../src/config/load.ts";
import { setAnyway } from "../../src/idle/anyway.ts";
import { RunGate } from "../../src/idle/gate.ts";
import { weekTime } from "../../src/idle/hours.ts";
import { endPause, setPause } from "../../src/idle/pause.ts";
import type { Reading } from "../../src/idle/reading.ts";
import { rulesOf } from "../../src/idle/rules.ts";
import { createLog } from "../../src/log.ts";

const CALM: Reading = { inputIdle: 600, fullScreen: false, onBattery: false, otherLoad: 0, temperature: undefined };

describe("idle: gate", () => {
  const clock = useFakeClock();
  let stateDir: string;
  let reading: Reading;
  let events: string[];
  let gate: RunGate;
  const open = async (run: object) => {
    events = [];
    gate = new RunGate({
      ...{ rules: rulesOf(parseConfig({ run }).run), stateDir, log: createLog("silent") },
      runner: { pids: [], pause: () => void events.push("pause"), resume: () => void events.push("resume") },
      onChange: () => void events.push(gate.hold?.reason ?? "open"),
      machine: () => ({ read: async () => reading, close: () => void events.push("closed") }),
    });
    await gate.start();
  };
  const holds = async (reason: string | undefined) => {
    for (let ms = 0; ms < 5000 && gate.hold?.reason !== reason; ms += 100) await clock.advance(100);
    expect(gate.hold?.reason).to.equal(reason);
  };

  beforeEach(() => {
    reading = CALM;
    stateDir = mkdtempSync(join(tmpdir(), "conun-gate-"));
  });
  afterEach(() => {
    gate.stop();
    rmSync(stateDir, { recursive: true, force: true });
  });

  it("closes when somebody comes back, opens when nobody is there, and counts the time between", async () => {
    await open({ mode: "auto" });
    expect(gate.hold).to.equal(undefined);
    reading = { ...CALM, inputIdle: 0 };
    await holds("in-use");
    const before = gate.workingMs();
    reading = { ...CALM, onBattery: true };
    await holds("battery");
    expect(gate.workingMs()).to.be.closeTo(before, 5);
    expect(gate.standsMs).to.be.greaterThan(500);
    reading = CALM;
    await holds(undefined);
    expect(events).to.deep.equal(["pause", "in-use", "pause", "battery", "resume", "open"]);
    expect([...gate.heldMs.keys()]).to.deep.equal(["in-use", "battery"]);
  });

  it("a machine that was busy has to be calm for a while", async () => {
    reading = { ...CALM, otherLoad: 0.9 };
    await open({ mode: "auto" });
    reading = CALM;
    await clock.advance(1500);
    expect(gate.hold?.reason).to.equal("other-load");
  });

  for (const mode of ["auto", "always"]) {
    it(`computes outside its hours while its owner overrides them, but not during a pause (${mode})`, async () => {
      const day = weekTime(new Date(Date.now() + 3 * 86_400_000)).slice(0, 3);
      reading = { ...CALM, inputIdle: 0 };
      await open({ mode, hours: [`${day} 01:00-02:00`] });
      await holds("hours");
      await setAnyway(stateDir, Date.now() + 8000);
      await holds(undefined);
      await setPause(stateDir, {});
      await holds("paused");
      endPause(stateDir, Date.now());
      await holds(undefined);
      await clock.advance(8000);
      await holds("hours");
    });
  }

  it("a pause holds in every mode, until it ends or is ended", async () => {
    await open({});
    expect(gate.hold).to.equal(undefined);
    await setPause(stateDir, {});
    await holds("paused");
    expect(endPause(stateDir, Date.now())).to.equal(true);
    await holds(undefined);
    await setPause(stateDir, { until: Date.now() + 2000 });
    await holds("paused");
    await holds(undefined);
    expect(endPause(stateDir, Date.now())).to.equal(false);
  });
});

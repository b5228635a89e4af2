import { expect } from "chai";
import * as fc from "fast-check";
import { parseConfig } from "../../src/config/load.ts";
import { isWithin, nextWithin, parseHours } from "../../src/idle/hours.ts";
import type { Reading } from "../../src/idle/reading.ts";
import { judgeMachine, judgeTimes, rulesOf } from "../../src/idle/rules.ts";

const CALM: Reading = { inputIdle: 600, fullScreen: false, onBattery: false, otherLoad: 0.1, temperature: 60 };
const NOW = Date.parse("2026-12-22T12:00:00");
const rules = (run: object = {}) => rulesOf(parseConfig({ run: { mode: "auto", ...run } }).run);
const reason = (reading: Partial<Reading>, run = {}) => judgeMachine(rules(run), { ...CALM, ...reading }, NOW)?.reason;
/** A time in December 2026, whose first day was a Tuesday. */
const at = (day: number, time: string) => new Date(`2026-12-${String(day).padStart(2, "0")}T${time}:00`);

describe("idle: rules", () => {
  it("names what holds work back, and what cannot be seen counts as somebody who is there", () => {
    expect(reason({})).to.equal(undefined);
    expect(reason({ inputIdle: 10 })).to.equal("in-use");
    expect(reason({ fullScreen: true })).to.equal("full-screen");
    expect(reason({ onBattery: true })).to.equal("battery");
    expect(reason({ otherLoad: 0.3 })).to.equal("other-load");
    expect(reason({ temperature: 95 })).to.equal("hot");
    for (const unseen of ["inputIdle", "fullScreen", "onBattery", "otherLoad"]) {
      expect(reason({ [unseen]: undefined }), unseen).to.equal("unknown");
    }
    expect(reason({ temperature: undefined })).to.equal(undefined);
  });

  it("what the owner allows is not asked for", () => {
    const all = { while_full_screen: true, on_battery: true, max_other_load: 1, max_temperature: 200 };
    const unseen = { fullScreen: undefined, onBattery: undefined, otherLoad: undefined };
    expect(reason({ ...unseen, temperature: 99 }, all)).to.equal(undefined);
    expect(reason({ fullScreen: true, onBattery: true, otherLoad: 1 }, all)).to.equal(undefined);
    expect(reason({ inputIdle: 61 }, { idle_minutes: 1 })).to.equal(undefined);
  });

  it("says until when", () => {
    expect(judgeMachine(rules(), { ...CALM, inputIdle: 30 }, NOW)?.until).to.equal(NOW + 150_000);
    const night = rules({ hours: ["22:00-07:00"] });
    expect(judgeTimes(night, +at(22, "12:00"))).to.deep.include({ reason: "hours", until: +at(22, "22:00") });
    expect(judgeTimes(night, +at(23, "06:59"))).to.equal(undefined);
    expect(judgeTimes(rules({ mode: "never" }), NOW)?.reason).to.equal("never");
  });
});

describe("idle: hours", () => {
  const within = (hours: string, time: Date) => isWithin([parseHours(hours) ?? expect.fail(hours)], time);

  it("days, nights that begin on a day, and whole days", () => {
    expect(within("mon-fri 18:00-08:00", at(4, "19:00"))).to.equal(true); // Friday
    expect(within("mon-fri 18:00-08:00", at(5, "07:59"))).to.equal(true); // the night goes on
    expect(within("mon-fri 18:00-08:00", at(5, "19:00"))).to.equal(false);
    expect(within("sat,sun 00:00-24:00", at(6, "23:59"))).to.equal(true);
    expect(within("fri-mon 10:00-11:00", at(7, "10:30"))).to.equal(true);
    expect(within("fri-mon 10:00-11:00", at(8, "10:30"))).to.equal(false);
  });

  it("refuses what is none, with an example, and reads variables", () => {
    for (const wrong of [
      "",
      "22-7",
      "25:00-07:00",
      "10:61-11:00",
      "10:00-10:00",
      "day 10:00-11:00",
      "mon--tue 1:00-2:00",
    ]) {
      expect(() => rules({ hours: [wrong] }), wrong).to.throw("22:00-07:00");
    }
    expect(rules({ hours: "mon,tue 10:00-12:00, sat 9:00-10:00" }).hours).to.have.length(2);
  });

  it("the next time lies within, and no minute before it does", async () => {
    const clock = fc.tuple(fc.integer({ min: 0, max: 23 }), fc.integer({ min: 0, max: 59 }));
    const text = ([hour, minute]: readonly [number, number]) => `${hour}:${String(minute).padStart(2, "0")}`;
    await fc.assert(
      fc.property(
        clock,
        clock,
        fc.constantFrom("mon", "tue-thu", "sat,sun"),
        fc.nat(7 * 1440),
        (from, to, days, minute) => {
          fc.pre(text(from) !== text(to));
          const hours = [parseHours(`${days} ${text(from)}-${text(to)}`) ?? expect.fail()];
          const now = NOW + minute * 60_000;
          const next = nextWithin(hours, now) ?? expect.fail("never");
          expect(isWithin(hours, new Date(next))).to.equal(true);
          for (let time = now + 60_000; time < next; time += 60_000) {
            expect(isWithin(hours, new Date(time))).to.equal(false);
          }
        },
      ),
      { seed: 18, numRuns: 60 },
    );
  });
});

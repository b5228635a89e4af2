import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { useFakeClock } from "../../../test/lib/fake-clock.ts";
import { readSeatNote, SeatNote } from "../../src/fleet/seat-note.ts";
import { readTaskCounts } from "../../src/services/status/task-tally.ts";

describe("what a seat leaves for other commands", () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "conun-seat-note-"));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  it("is there while it runs, and gone when it ends; a second seat changes nothing", () => {
    const note = new SeatNote(folder, "hub.local");
    const second = new SeatNote(folder, "other.local");
    note.tell("It computes.");
    second.tell("It stands still.");
    second.end();
    expect(readSeatNote(folder)).to.deep.equal({ hub: "hub.local", state: "It computes." });
    note.end();
    expect(readSeatNote(folder)).to.equal(undefined);
    expect(existsSync(join(folder, "seat.json"))).to.equal(false);
  });

  describe("over time", () => {
    const clock = useFakeClock();

    it("shows a task that began and ended between two writes, and then that none runs", async () => {
      const note = new SeatNote(folder, "hub.local");
      for (const running of [1, 2, 0]) note.uses({ running, limit: 4 });
      const shown = [];
      for (const _ of [1, 2]) {
        await clock.advance(2_600);
        shown.push(readSeatNote(folder).cores.running);
      }
      note.end();
      expect(shown).to.deep.equal([2, 0]);
    });
  });

  it("counts finished tasks across runs, and begins each day at none", () => {
    const run = () => {
      const note = new SeatNote(folder, "hub.local");
      note.finishedTask();
      note.end();
      return readTaskCounts(folder);
    };
    writeFileSync(join(folder, "tasks.json"), JSON.stringify({ day: "Fri Jan 01 2021", today: 5, total: 7 }));
    expect([readTaskCounts(folder), run(), run()]).to.deep.equal([
      { today: 0, total: 7 },
      { today: 1, total: 8 },
      { today: 2, total: 9 },
    ]);
  });

  it("is left out where nothing can be written", () => {
    const file = join(folder, "file");
    writeFileSync(file, "");
    const note = new SeatNote(file, "hub.local");
    note.tell("It computes.");
    note.end();
    expect(readSeatNote(file)).to.equal(undefined);
  });
});

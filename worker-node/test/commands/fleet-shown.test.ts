import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { fleetCommand } from "../../src/commands/fleet.ts";
import { fleetText } from "../../src/commands/fleet-shown.ts";
import { parseConfig } from "../../src/config/load.ts";
import { SeatBooks, type SeatDay } from "../../src/fleet/books.ts";
import { newFleetKey, writeJoinCode } from "../../src/fleet/join-code.ts";
import { admittedOf, outOf } from "../../src/fleet/out.ts";
import { reportSeats } from "../../src/fleet/report.ts";
import { OWN } from "../../src/fleet/status.ts";
import type { SeatStatus } from "../../src/services/status/extension-status.ts";
import { openDatabase } from "../../src/store/database.ts";
import { statusOf } from "../lib/status.ts";

describe("what fleet says of the machines", () => {
  const day = (seat: string, name: string): SeatDay => ({
    ...{ seat, name, day: "2026-12-22", tasks: 3, seconds: 1, earned: 0n },
  });
  const books = { seats: () => [], days: () => [day("hub", OWN.name), day("1", "pc-1")] } as unknown as SeatBooks;
  const joinCode = writeJoinCode({ host: "192.168.0.10", port: 8557, key: newFleetKey() });
  const shown = { days: 7, joinCode, problem: undefined, isAlone: false };
  const unseen = (seat: string, group: string): SeatStatus => ({
    ...{ seat, name: `pc-${seat}`, group, cores: 1, running: 0, since: Date.now() },
    hold: { reason: "unknown", text: "The worker cannot detect whether somebody uses this machine" },
  });

  it("shows the machines last, where the picture of the code does not push them away", () => {
    const text = fleetText(reportSeats(undefined, books, ""), shown);
    expect(text.indexOf("pc-1")).to.be.greaterThan(text.indexOf(joinCode));
    expect(text.split("\n").slice(-6).join("\n")).to.match(/pc-1 .*this machine .*0 of 2 machines compute/s);
  });

  it("says once for each group how machines compute that do not see whether they are used", () => {
    const own = { ...unseen("hub", ""), ...OWN };
    const fleet = { joinCode, own, seats: [unseen("1", "default"), unseen("2", "default"), unseen("3", "vip")] };
    const text = fleetText(reportSeats(statusOf({ fleet }), undefined, ""), shown);
    const ways = text.split("\n").filter((line) => line.includes('mode = "always"'));
    expect(ways).to.have.length(3);
    expect(ways.join("\n"))
      .to.match(/\[groups\.default\] of the coordinator's fleet\.toml/)
      .and.match(/\[groups\.vip\]/)
      .and.match(/\[run\] of its worker\.toml/);
  });

  it("says since when a seat is gone, and its group; one that is out is named with what to do, and let in again", async () => {
    const stateDir = mkdtempSync(join(tmpdir(), "conun-fleet-"));
    const databaseFile = join(stateDir, "worker.db");
    const database = await openDatabase(databaseFile);
    const seat = {
      ...{ groupName: "vip", seenAt: Date.now() - 3 * 3_600_000, agreed: 0, credit: 0n },
      ...{ isPhone: false, joinedAt: 0, tasks: 0, earned: 0n },
    };
    const real = new SeatBooks(database);
    real.put({ ...seat, seat: "1", name: "pc-1", outAt: undefined, outFor: undefined });
    real.put({ ...seat, seat: "2", name: "pc; rm", seenAt: 0, outAt: 1000, outFor: "task 3" });
    const out = real.seats().flatMap((record) => outOf(record) ?? []);
    database.close();
    const fleet = async (admit?: string) => {
      const said: string[] = [];
      const loaded = { config: parseConfig({}), stateDir, databaseFile, keyFile: join(stateDir, "none") };
      const context = { loaded, out: { result: (_: unknown, text: string) => void said.push(text) } };
      await fleetCommand(context as never, { days: 7, ...(admit && { admit }) });
      return said.join();
    };
    try {
      expect(await fleet())
        .to.match(/pc-1 +vip +not connected since \S+Z \(3 h\)/)
        .and.match(/pc; rm +vip +excluded: computed a wrong result/)
        .and.match(/in task 3.*\n.*fleet --admit 2$/m);
      expect(await fleet("pc-1").catch(({ code }) => code)).to.equal("SEAT_NOT_OUT");
      await fleet("2");
      expect(admittedOf(stateDir, out)).to.deep.equal(out);
    } finally {
      rmSync(stateDir, { recursive: true, force: true });
    }
  });

  it("counts the worker's own machine where it runs without its fleet, and says so", () => {
    const status = statusOf({ cores: { limit: 2, running: 2 } });
    const text = fleetText(reportSeats(status, books, ""), { ...shown, joinCode: undefined, isAlone: true });
    expect(text)
      .to.match(/is running without --fleet.*--fleet ADDRESS/)
      .and.match(/this machine +computing, 2 tasks running/)
      .and.match(/pc-1 +not connected/)
      .and.match(/1 of 2 machines compute/);
    expect(reportSeats(status, undefined, "")).to.deep.equal([]);
  });
});

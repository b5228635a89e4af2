import { expect } from "chai";
import { fleetText } from "../../src/commands/fleet-shown.ts";
import type { SeatBooks, SeatDay } from "../../src/fleet/books.ts";
import { newFleetKey, writeJoinCode } from "../../src/fleet/join-code.ts";
import { reportSeats } from "../../src/fleet/report.ts";
import { OWN, type SeatStatus } from "../../src/fleet/status.ts";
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
    hold: { reason: "unknown", text: "It cannot be seen whether somebody uses this machine" },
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
      .to.match(/\[groups\.default\] of the hub's fleet\.toml/)
      .and.match(/\[groups\.vip\]/)
      .and.match(/\[run\] of its worker\.toml/);
  });

  it("counts the worker's own machine where it runs without its fleet, and says so", () => {
    const status = statusOf({ cores: { limit: 2, running: 2 } });
    const text = fleetText(reportSeats(status, books, ""), { ...shown, joinCode: undefined, isAlone: true });
    expect(text)
      .to.match(/runs without its fleet.*--fleet ADDRESS/)
      .and.match(/this machine +computes, 2 tasks in hand/)
      .and.match(/pc-1 +not connected/)
      .and.match(/1 of 2 machines compute/);
    expect(reportSeats(status, undefined, "")).to.deep.equal([]);
  });
});

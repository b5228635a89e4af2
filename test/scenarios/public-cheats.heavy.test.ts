// A small case of `bench open fleets`: three public coordinators among nodes that play every cheating strategy.
import assert from "node:assert/strict";
import { measureFleets } from "../../bench/open/fleets/scenario.ts";

describe("public fleets among colluding nodes", function () {
  this.timeout(600_000);
  const stop = new AbortController();
  after(() => stop.abort());

  it("deliver right results, pay honest nodes in full, and leave cheats with less", async () => {
    const pcs = { honest: 3, newcomer: 1, identities: 1, defector: 1, challenger: 1, two_fleets: 2 };
    const scenario = { pcs, cores: 4, shortTasks: 160, longTasks: 1 };
    const measured = await measureFleets(scenario, { args: [], signal: stop.signal, log: () => undefined });
    const { roles } = measured;
    const all = JSON.stringify(measured);
    assert.equal(measured.wrongDelivered, 0, all);
    assert.equal(measured.wrongPaid, 0, all);
    assert.equal(roles.honest.forfeited, 0, all);
    assert.ok(roles.newcomer.earnedPerHour > 0, all);
    for (const cheat of [roles.identities, roles.defector, roles.challenger, roles.two_fleets]) {
      assert.ok(cheat.forgeries > 0, all);
      assert.ok(cheat.earnedPerHour < roles.honest.earnedPerHour, all);
    }
    assert.ok(measured.slashed < roles.challenger.forfeited + roles.two_fleets.forfeited, all);
  });
});

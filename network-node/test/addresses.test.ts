import { expect } from "chai";
import { consensusPeers, executionPeers } from "../src/engines/addresses.ts";
import { newKeys } from "../src/folder/keys.ts";
import { seatOf } from "../src/folder/seat.ts";
import { parseSettings } from "../src/folder/settings.ts";

describe("addresses that members have published", () => {
  it("reach the engines only if those can start with them", () => {
    const settings = parseSettings(
      { name: "seoul", country: "KR", host: "node.example.org" },
      (text) => new Error(text),
    );
    const good = seatOf(settings, newKeys());
    const spoilt = (from: RegExp, to: string) => ({
      ...good,
      consensusPeer: good.consensusPeer.replace(from, to),
      executionPeer: good.executionPeer.replace(from, to),
    });
    const seats = [
      spoilt(/\d+$/, "65536"),
      spoilt(/@/, '",x@'),
      spoilt(/.*/, ""),
      spoilt(/\w+@/, `${"1".repeat(128)}@`),
      good,
    ];
    expect([consensusPeers(seats), executionPeers(seats)]).to.deep.equal([[good.consensusPeer], [good.executionPeer]]);
  });
});

import type { MemberStatus } from "@conun/sdk/internal";
import { expect } from "chai";
import { heightOf, type Spot, spotsOf } from "../src/core/members/places.ts";
import { isOutOfReach, stateOf } from "../src/core/members/state.ts";

const LETTERS = [..."ABCDEFGHIJKLMNOPQRSTUVWXYZ"];

describe("the map of members", () => {
  it("has a place for the 249 countries of ISO 3166-1 and for Kosovo, and for nothing else", () => {
    const codes = LETTERS.flatMap((first) => LETTERS.map((second) => first + second));
    const placed = [...codes, ""].filter((code) => spotsOf([code], 300, 16)[0] !== undefined);
    const names = new Intl.DisplayNames("en", { type: "region", fallback: "none" });
    expect(placed).to.have.length(250);
    expect(placed.filter((code) => names.of(code) === undefined)).to.deep.equal([]);
  });

  it("has countries where they are", () => {
    const degrees = spotsOf(["SG", "CL"], 360, 2).map((spot) => {
      const { x, y } = spot as Spot;
      return [Math.round(84 - (144 * y) / heightOf(360)), Math.round(x - 180)];
    });
    expect(degrees[0]).to.deep.equal([1, 104]);
    expect(degrees[1]?.[0]).to.be.within(-45, -25);
    expect(degrees[1]?.[1]).to.be.within(-75, -68);
  });

  it("lets no mark cover another or leave the map, with 32 in one country or in neighbours, on a phone", () => {
    for (const countries of [["KR"], ["NZ"], ["AQ"], ["BE", "NL", "LU", "DE"]]) {
      const all = Array.from({ length: 32 }, (_, index) => countries[index % countries.length] as string);
      const spots = spotsOf(all, 288, 16) as Spot[];
      for (const [index, { x, y }] of spots.entries()) {
        expect(x).to.be.within(8, 280);
        expect(y).to.be.within(8, heightOf(288) - 8);
        for (const other of spots.slice(0, index)) expect(Math.hypot(x - other.x, y - other.y)).to.be.at.least(16);
      }
    }
  });

  it("has no marks before it has a width", () => {
    expect(spotsOf(["KR"], 0, 16)).to.deep.equal([undefined]);
  });
});

describe("how a member is", () => {
  const well: MemberStatus = { isMember: true, block: 9, isCatchingUp: false, peers: 3, alerts: [] };
  const alerted = (...kinds: string[]) => ({ ...well, alerts: kinds.map((kind) => ({ kind, text: "" })) });

  it("is the worst of what it says", () => {
    expect([well, undefined].map(stateOf)).to.deep.equal(["well", "silent"]);
    expect([alerted("disk"), { ...well, isMember: false }].map(stateOf)).to.deep.equal(["alerts", "alerts"]);
    expect([alerted("disk", "behind"), { ...well, isCatchingUp: true }].map(stateOf)).to.deep.equal([
      "behind",
      "behind",
    ]);
  });

  it("cannot be asked from a page with encryption at an address without", () => {
    const urls = ["http://node.example", "http://127.0.0.1.example", "https://node.example", "http://127.0.0.1:8600"];
    expect(urls.filter((url) => isOutOfReach(url, "https://app.example/"))).to.deep.equal(urls.slice(0, 2));
    expect(urls.filter((url) => isOutOfReach(url, "http://app.example/"))).to.deep.equal([]);
  });
});

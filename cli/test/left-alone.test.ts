import type { PlayedGame } from "@conun/sdk";
import { expect } from "chai";
import { leftAlone } from "../src/commands/dispute/challenge.ts";

describe("a challenge that is interrupted", () => {
  it("says until when it can be taken up, and never names a time that is past", () => {
    const game = { id: "0x1", clock: { movedAt: 0, challengerLeft: 60, challengerBond: 1n } } as unknown as PlayedGame;
    expect(leftAlone(game, 59)).to.include("again before 1970-01-01T00:01:00Z");
    expect(leftAlone(game, 60)).to.include("again immediately");
  });
});

import type { Cursor } from "@conun/sdk";
import type { MarketEvent } from "@conun/sdk/internal";
import { expect } from "chai";
import { Bookmark } from "../../src/chain/bookmark.ts";
import { MarketView } from "../../src/chain/market-view.ts";
import { Rounds } from "../../src/services/rounds.ts";
import { account, jobOf, word } from "../lib/samples.ts";

const place = (block: number): Cursor => ({ block, hash: word(block) });

const roundOnMarket = (parts) => Object.assign(new Rounds(parts), { isOnMarket: true }).round();

describe("a round", () => {
  it("ends where a fork comes in between: the place to go on after a restart stays before every open job", async () => {
    const market = new MarketView(account(1));
    const { id: jobId, spec } = jobOf();
    const posted = { name: "JobPosted", jobId, spec, hint: "", log: { blockNumber: 11 } } as unknown as MarketEvent;
    market.apply([posted], 20, place(10));
    const kept: unknown[] = [];
    const bookmark = new Bookmark({
      market,
      notes: { get: () => undefined, set: (_, value) => void kept.push(value) },
    });
    bookmark.reached(place(20));
    const follower = { ready: true };
    const forked = {
      round: async () => {
        follower.ready = false;
        market.clear();
      },
    };
    await roundOnMarket({ follower, services: [forked, bookmark] });
    expect(kept).to.deep.equal([]);
    market.apply([posted], 20, place(10));
    follower.ready = true;
    await roundOnMarket({ follower, services: [bookmark] });
    expect(kept).to.deep.equal([place(10)]);
  });
});

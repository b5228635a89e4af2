import { whyNoGraphNode } from "../node/programs.ts";
import { type Indexed, openIndexed } from "./lib/indexed.ts";
import { BothSources } from "./lib/one-history.ts";

const MARKETS = 12;

describe("History from the chain and from the subgraph", function () {
  this.timeout(900_000);
  const reason = whyNoGraphNode();
  if (reason !== undefined) {
    it.skip(reason);
    return;
  }
  let indexed: Indexed;

  before(async () => {
    indexed = await openIndexed();
  });
  after(() => indexed?.stop());

  it(`is the same on ${MARKETS} random markets`, async () => {
    await (await BothSources.of(indexed)).expectEqualOnRandomMarkets(MARKETS);
  });
});

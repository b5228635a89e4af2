import { artifactOf } from "@conun/contracts/internal/deploy";
import { expect } from "chai";
import { dataLength } from "ethers";

/** EIP-170: what a chain accepts as a contract. */
const LIMIT = 24_576;
/** EIP-3860: what it accepts to make one, with the arguments. */
const INIT_LIMIT = 49_152;
const MOST_ARGUMENTS = 12 * 32;

describe("contract sizes", () => {
  for (const name of [
    "ConunToken",
    "BlockHashSeed",
    "TimedSeed",
    "ConunTimelock",
    "WorkerRegistry",
    "WorkerPools",
    "JobMarket",
    "MarketAnnex",
    "MarketDelivery",
    "MarketEndings",
    "MarketRewards",
    "DisputeGame",
    "MeasuredDisputeGame",
    "DisputeAnnex",
    "Machine",
    "FeeSplitter",
    "RewardDistributor",
    "ResearchFund",
    "Treasury",
    "TokenSale",
    "VestingVault",
    "ConunVotes",
    "SaleVotes",
    "ConunGovernor",
    "Veto",
    "Members",
    "PayLines",
    "PayLists",
  ]) {
    it(`${name} is below ${LIMIT} bytes`, () => {
      expect(dataLength(artifactOf(name).deployedBytecode)).to.be.within(1, LIMIT - 1);
    });
  }

  it("the market and its annex, which bring the code of their parts, can be sent to a chain", () => {
    for (const name of ["JobMarket", "MarketAnnex"]) {
      expect(dataLength(artifactOf(name).bytecode) + MOST_ARGUMENTS, name).to.be.at.most(INIT_LIMIT);
    }
  });

  it("a game, which brings the code of its annex, can be sent to a chain", () => {
    for (const name of ["DisputeGame", "MeasuredDisputeGame"]) {
      expect(dataLength(artifactOf(name).bytecode) + MOST_ARGUMENTS, name).to.be.at.most(INIT_LIMIT);
    }
  });
});

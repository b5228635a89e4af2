import { expect } from "chai";
import { installedPython } from "../lib/python.ts";

describe("the guide to the package for Python", function () {
  this.timeout(600_000);
  const python = installedPython();

  it("runs the manual's examples, a thousand inputs among them, and says the price before", async () => {
    const [seeded, dice, powers, futures, attached] = await python.examples("python run");
    expect(seeded?.stdout).to.equal("[0.7391128006250987, 0.0375840189071488]\n");
    expect(dice?.stdout).to.equal("[35, 34, 31] 35.129\n");
    expect(dice?.stderr).to.match(/cost .*test tokens.*conun: job 0x/s);
    expect(powers?.stdout.trim().split("\n")).to.have.members(["0 1024", "1 81"]);
    expect(futures?.stdout).to.equal("1024\n[1, 2, 6, 24]\ninvalid: x\n");
    expect(attached?.stdout).to.equal("[1024, 81]\n");
  });
});

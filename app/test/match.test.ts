import { expect } from "chai";
import { match } from "../src/core/match.ts";

describe("an address", () => {
  it("gives its page what stands in it, even where that was never an encoded word", () => {
    expect(match("/job/:id", "/job/a%20b")).to.deep.equal({ id: "a b" });
    expect(match("/job/:id", "/job/%")).to.deep.equal({ id: "%" });
    expect(match("/job/:id", "/job/")).to.equal(undefined);
    expect(match("/jobs", "/job")).to.equal(undefined);
  });
});

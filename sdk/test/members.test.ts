import { expect } from "chai";
import { AbiCoder, ZeroHash } from "ethers";
import { membersIn } from "../src/members/contract.ts";
import { findNetwork, memberUrl } from "../src/members/index.ts";
import { developmentAddress } from "../src/node/index.ts";

describe("what members say of themselves", () => {
  it("is an address only where it is plain http or https", () => {
    const fit = ["HTTPS://Node.Example:443/conun/", "http://[::1]:8600"];
    expect(fit.map(memberUrl)).to.deep.equal(["https://node.example/conun", "http://[::1]:8600"]);
    const unfit = [
      "file:///etc",
      "https://a@b.example",
      "https://b.example/#x",
      "https://b.example/$(id)",
      "b.example",
      7,
    ];
    expect(unfit.filter(memberUrl)).to.deep.equal([]);
  });

  it("hides no other member where it is no text", () => {
    const seat = (name: string, url: string) => [
      developmentAddress(0),
      ZeroHash,
      [name, "0xffff", Buffer.from(url), "0x", "0x"],
    ];
    const seats = [seat("0xff1b", "https://a.example"), seat("0x62", "nowhere"), seat("0x63", "https://c.example")];
    const result = AbiCoder.defaultAbiCoder().encode(["(address,bytes32,(bytes,bytes2,bytes,bytes,bytes))[]"], [seats]);
    expect(membersIn(result)?.map(({ name, country }) => name + country)).to.deep.equal(["\ufffd ", "c"]);
    expect(membersIn("0x1234")).to.equal(undefined);
  });

  it("is not asked for at what is no address", async () => {
    const error = await findNetwork("https://key@node.example").catch((error: { code: string }) => error);
    expect(error).to.have.property("code", "ARGUMENT_INVALID");
  });
});

import { expect } from "chai";
import { AbiCoder, ParamType } from "ethers";
import { decode, encode, Misfit, named } from "./chain/codec.ts";

const PARAMETERS = [
  { name: "owner", type: "address" },
  { name: "places", type: "uint32[2]" },
  {
    name: "openings",
    type: "tuple[]",
    components: [
      { name: "batch", type: "uint64" },
      { name: "root", type: "bytes32" },
      { name: "hint", type: "string" },
    ],
  },
  { name: "tapes", type: "bytes[]" },
  { name: "payOut", type: "bool" },
];
const VALUES = {
  owner: `0x${"ab".repeat(20)}`,
  places: [1, 2 ** 32 - 1],
  openings: ["", "ü".repeat(40)].map((hint) => ({ batch: 7n, root: `0x${"01".repeat(32)}`, hint })),
  tapes: ["0x", `0x${"cd".repeat(33)}`],
  payOut: true,
};

describe("the adversary's encoding of calls", () => {
  const values = named(PARAMETERS, VALUES);
  const digits = AbiCoder.defaultAbiCoder()
    .encode(
      PARAMETERS.map((one) => ParamType.from(one)),
      values,
    )
    .slice(2);

  it("is that of ethers", () => {
    expect(encode(PARAMETERS, values)).to.equal(digits);
    expect(decode(PARAMETERS, digits)).to.deep.equal(VALUES);
  });

  it("refuses what a parameter cannot take", () => {
    for (const wrong of [{ owner: "0x01" }, { places: [1, 2 ** 32] }, { openings: [{}] }, { payOut: 1 }]) {
      expect(() => encode(PARAMETERS, named(PARAMETERS, { ...VALUES, ...wrong }))).to.throw(Misfit);
    }
  });
});

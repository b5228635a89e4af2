import { expect } from "chai";
import { parseRange } from "../src/http-routes.ts";

describe("storage: routes", () => {
  it("read ranges as RFC 9110 says", () => {
    const cases: [string | undefined, ReturnType<typeof parseRange>][] = [
      [undefined, undefined],
      ["bytes=0-9", { first: 0, length: 10 }],
      ["bytes=5-", { first: 5, length: 95 }],
      ["bytes=-5", { first: 95, length: 5 }],
      ["bytes=-500", { first: 0, length: 100 }],
      ["bytes=90-200", { first: 90, length: 10 }],
      ["bytes=100-", "unsatisfiable"],
      ["bytes=-0", "unsatisfiable"],
      ["bytes=9-5", undefined],
      ["bytes=0-1,3-4", undefined],
      ["items=0-1", undefined],
    ];
    for (const [header, expected] of cases) expect(parseRange(header, 100), header ?? "none").to.deep.equal(expected);
    expect(parseRange("bytes=0-", 0)).to.equal("unsatisfiable");
  });
});

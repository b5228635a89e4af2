import { expect } from "chai";
import { exactAmount, isAmbiguous, parseAmount } from "../src/core/amounts.ts";
import { shortCon } from "../src/core/format.ts";

const wei = (text: string): bigint => parseAmount(text) ?? 0n;

describe("typed amounts", () => {
  it("are read with a decimal comma where it can be nothing else", () => {
    const typed = ["0,500", "1,5", ",25", "1234,567", "1,2345", "1,234.5", "1,234,567", "1.500"];
    expect(typed.map((text) => parseAmount(text, 4))).to.deep.equal([
      ...[5000n, 15_000n, 2500n, 12_345_670n],
      ...[12_345n, 12_345_000n, 12_345_670_000n, 15_000n],
    ]);
  });

  it("are refused where a comma is ambiguous or misplaced", () => {
    const typed = ["1,500", " 999,000 ", "0,500.5", "0,500,000", "1,5,0", "1.234,5", "1,"];
    expect(typed.filter((text) => parseAmount(text) !== undefined)).to.deep.equal([]);
    expect(typed.filter(isAmbiguous)).to.deep.equal(["1,500", " 999,000 "]);
  });
});

describe("amounts on screen", () => {
  it("are rounded, and never to zero", () => {
    const amounts = ["0", "0.000000000000000001", "0.123456789012345678", "1234.5678", "1234567.891"];
    const rounded = ["0", "< 0.000001", "0.123", "1,234.57", "1.23M"];
    expect(amounts.map((text) => shortCon(wei(text), "en"))).to.deep.equal(rounded);
  });

  it("keep every digit in a confirmation", () => {
    for (const text of ["0", "100", "0.000000000000000001", "1,234.5678", "4,999,999,999.999999999999999999"]) {
      for (const language of ["en", "ko"]) expect(exactAmount(wei(text), 18, language)).to.equal(text);
    }
    expect(exactAmount(1_500_001n, 6, "en")).to.equal("1.500001");
    expect(exactAmount(3_000n, 0, "en")).to.equal("3,000");
  });
});

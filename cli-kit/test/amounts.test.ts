import { con, formatCon } from "@conun/sdk";
import { expect } from "chai";
import { roughAmount, roughCon } from "../src/amounts.ts";
import { noteFirstTopUp } from "../src/coins.ts";
import { conText, toJson } from "../src/output.ts";

describe("amounts on screen", () => {
  it("of CON that is set aside for gas are rounded, and shown once", () => {
    const notes = [];
    const onTopUp = noteFirstTopUp({ note: (text) => notes.push(text) });
    for (const amount of ["0.001234567890123456", "0.001", "0.0009"]) onTopUp({ amount: con(amount) });
    expect(notes).to.have.length(1);
    expect(notes[0]).to.include("About 0.001235 CON are set aside for gas");
  });

  it("have four significant digits, and every digit before the point", () => {
    const amounts = ["0", "5", "0.000561234567", "1.23456", "0.99996", "999.94", "12345.678", "4999999877"];
    expect(amounts.map((amount) => roughAmount(con(amount))).join(" ")).to.equal(
      "0 5 0.0005612 1.235 1 999.9 12346 4999999877",
    );
    expect(roughCon(con("2.5"))).to.equal("2.5 CON");
  });

  it("are never 0 unless they are zero", () => {
    for (const rounding of ["nearest", "up", "down"] as const) {
      expect(roughAmount(1n, rounding)).to.equal("0.000000000000000001");
      expect(roughAmount(-1n, rounding)).to.equal("-0.000000000000000001");
    }
  });

  it("round up what is needed and down what is available, so that both can be copied", () => {
    expect(roughCon(con("1.00001"), "up")).to.equal("1.001 CON");
    expect(roughCon(con("9999.99"), "down")).to.equal("9999 CON");
    expect(roughCon(con("1.5"), "up")).to.equal("1.5 CON");
  });

  it("round a loss like a gain", () => {
    expect(roughCon(-con("1.23456"))).to.equal("-1.235 CON");
  });

  it("stay exact in confirmations, in JSON and in formatCon", () => {
    const wei = con("1.234567890123456789");
    expect(conText(wei)).to.equal("1.234567890123456789 CON");
    expect(toJson({ wei })).to.equal('{"wei":"1234567890123456789"}');
    expect(formatCon(wei)).to.equal("1.234567890123456789");
  });
});

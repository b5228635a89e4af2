import { expect } from "chai";
import * as fc from "fast-check";
import { likelyCauses } from "../src/commands/program/native/causes.ts";
import { compareRuns } from "../src/commands/program/native/compare.ts";

const run = (stdout: string, files: Record<string, string> = {}, exit = 0) => ({
  exit,
  stdout: Buffer.from(stdout),
  files: new Map(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)])),
});
const compare = (conun: string, ...natives: string[]) =>
  compareRuns(
    run(conun),
    natives.map((text) => run(text)),
  );

describe("comparing a run with native runs", () => {
  it("accepts rounding in the last digits, and says so", () => {
    for (const [conun, native] of [
      ["x 1.0", "x 0.9999999999999999"],
      ["-2.2e-16", "0.0"],
      ["3", "3.0000000000001"],
    ])
      expect(compare(conun, native)).to.deep.equal({
        difference: undefined,
        varying: [],
        rounded: ["standard output"],
      });
  });

  it("finds the first line that differs in any other way", () => {
    const pairs = [
      ["0.1", "0.2"],
      ["9007199254740993", "9007199254740992"],
      ["1.5", "-1.5"],
      ["nan", "1.5"],
      ["a b", "a  b"],
      ["1 2", "12"],
    ];
    for (const [conun, native] of pairs)
      expect(compare(`ok\n${conun}\nx`, `ok\n${native}\ny`).difference).to.deep.equal({
        part: "standard output",
        line: 2,
        native,
        conun,
      });
    expect(compare("a", "a\nb").difference).to.include({ line: 2, conun: "(end of text)" });
    expect(compare("a\nb", "a").difference).to.include({ line: 2, native: "(end of text)" });
  });

  it("passes stable text without a remark only if it is identical", async () => {
    const text = fc.string({ unit: fc.constantFrom(..."01.e- \na\0"), maxLength: 4 });
    await fc.assert(
      fc.property(text, text, (conun, native) => {
        const { difference, rounded } = compare(conun, native, native);
        expect(difference === undefined && rounded.length === 0).to.equal(conun === native);
      }),
    );
  });

  it("skips random numbers, but not the stable ones beside them", () => {
    const natives = ["n=50 mean=0.41", "n=50 mean=0.56"];
    expect(compare("n=50 mean=0.47", ...natives)).to.deep.include({
      difference: undefined,
      varying: ["standard output"],
    });
    expect(compare("n=49 mean=0.47", ...natives).difference).to.include({ line: 1 });
  });

  it("skips random values that two native runs share by chance", () => {
    expect(
      compare("die 1\ndie 5\ntails\ntails", "die 2\ndie 3\nheads\nheads", "die 4\ndie 3\ntails\nheads").difference,
    ).to.equal(undefined);
  });

  it("compares only the stable start if the number of lines varies", () => {
    expect(compare("start\nx\ny\nz\nend", "start\nx\nend", "start\nend").difference).to.equal(undefined);
    expect(compare("begin\nend", "start\nx\nend", "start\nend").difference).to.include({ line: 1 });
  });

  it("finds another exit code, and a missing, extra, empty or changed file", () => {
    const differenceOf = (conun, native) => compareRuns(conun, [native, native]).difference;
    expect(differenceOf(run("", {}, 1), run(""))).to.deep.equal({ part: "exit code", native: "0", conun: "1" });
    expect(differenceOf(run(""), run("", { a: "1" }))).to.include({ part: "file a", conun: "(no such file)" });
    expect(differenceOf(run("", { a: "1" }), run(""))).to.include({ part: "file a", native: "(no such file)" });
    expect(differenceOf(run("", { a: "" }), run("", { a: "1" }))).to.include({ part: "file a", line: 1 });
    expect(differenceOf(run("", { a: "\0ab" }), run("", { a: "\0ac" })).conun).to.contain("from byte 2");
  });

  it("skips random file names and random binary files, unless these come back empty", () => {
    const natives = [run("", { x1: "", b: "\0a" }), run("", { x2: "", b: "\0b" })];
    expect(compareRuns(run("", { x3: "", b: "\0c" }), natives)).to.deep.include({
      difference: undefined,
      varying: ["file names", "file b"],
    });
    expect(compareRuns(run("", { x3: "", b: "" }), natives).difference).to.include({ part: "file b" });
  });

  it("names likely causes", () => {
    const cause = (conun: string, native: string, source = "") =>
      likelyCauses(compare(conun, native).difference, source).join();
    expect(cause("704982704", "4999950000")).to.match(/^Integer overflow/);
    expect(cause("0.1234567", "0.1234568")).to.match(/^Floating-point rounding/);
    expect(cause("{'a', 'b'}", "{'b', 'a'}")).to.match(/^The order/);
    expect(cause("2000", "2031", "date.today()")).to.match(/^The sandbox's clock/);
    expect(cause("a", "b")).to.match(/other versions/);
  });
});

import { expect } from "chai";
import * as fc from "fast-check";
import { csvLine, jsonMembers, ResultColumns } from "../src/tables/index.ts";

/** The names, and then all rows. Undefined if the outputs stay whole. */
function tableOf(outputs, options) {
  const columns = new ResultColumns(options);
  for (const output of outputs) columns.see(output);
  if (columns.names.length === 0) return undefined;
  return [columns.names, ...outputs.flatMap((output) => columns.rowsOf(output))].map((cells) => cells.join("|"));
}

describe("tables of results", () => {
  it("have JSON values as the program wrote them", () => {
    const values = ["1.0", "9223372036854775886", "1e-07", "-0.0", "NaN", "-Infinity", '[1.0, {"a": 1e400}]', "true"];
    expect(tableOf(values.map((value) => `{"x": ${value}}\n`))).to.eql(["x", ...values]);
    expect(tableOf(['{\n "b": "\\uD55C, \\"NaN\\"}",\n "2": null,\n "__proto__": 1\n}'])).to.eql([
      "b|2|__proto__",
      '한, "NaN"}||1',
    ]);
    expect(tableOf(['{"a":1,"b":"x"}\n{"b":[2]}\n'])).to.eql(["a|b", "1|x", "|[2]"]);
  });

  it("split any JSON object into its members", async () => {
    await fc.assert(
      fc.property(fc.dictionary(fc.string(), fc.jsonValue()), (object) => {
        const expected = Object.entries(object).map(([name, value]) => [name, JSON.stringify(value)]);
        expect(jsonMembers(JSON.stringify(object))).to.eql(expected);
      }),
    );
  });

  it("have the cells of CSV, TSV and rows with semicolons", () => {
    expect(tableOf(['name,count\r\n"a, ""b""\nc",1.0\r\nd,+2\r\n'])).to.eql(["name|count", 'a, "b"\nc|1.0', "d|+2"]);
    expect(tableOf(["1\t2,5\n3\t\n"])).to.eql(["result 1|result 2", "1|2,5", "3|"]);
    expect(tableOf(["s1;0,25;1,5"])).to.eql(["result 1|result 2|result 3", "s1|0,25|1,5"]);
  });

  it("take a first line for the header only if it cannot be data", () => {
    const namesOf = (...outputs) => tableOf(outputs)[0];
    expect(namesOf("metal,density\niron,7.87", "metal,density\ngold,19.3")).to.equal("metal|density");
    expect(namesOf("metric,value\nloss,0.3", "metric,value\nloss,0.2")).to.equal("metric|value");
    for (const outputs of [
      ["sample,iron\ndensity,7.87", "sample,cork\ndensity,0.24"],
      ["sample,iron\ndensity,7.87"],
      ["optimizer,adam\nloss,0.3", "optimizer,adam\nloss,0.2"],
      ["iron,failed\ncork,2", "gold,failed\nice,1"],
      ["low,NA\n1,2"],
    ]) {
      expect(namesOf(...outputs), outputs[0]).to.equal("result 1|result 2");
    }
  });

  it("leave outputs whole that would lose or split a value", () => {
    for (const outputs of [
      ['{"a": 1, "a": 2}'],
      ["{'a': 1}"],
      ["1,234"],
      ["mean: 1,234.5"],
      ["[1, 2, 3]"],
      ["a,1", "Well, no."],
      ["a,1", "a,1,2"],
      ["a,1", '{"a": 1}'],
      [Array(201).fill(1).join()],
    ]) {
      expect(tableOf(outputs), outputs[0]).to.equal(undefined);
    }
    expect(tableOf(["a,1\nb,2"], { isOneRowEach: true })).to.equal(undefined);
  });

  it("escape all that a spreadsheet could evaluate, and nothing else", () => {
    const kept = ["+", "-", "=", "--", "+/-", "-inf", "+Inf", "-Infinity", "+5.2", "-.5", "-1e-7", "-5%", "a=1", "1-2"];
    for (const text of kept) expect(csvLine([text])).to.equal(text);
    for (const text of ["=1+1", "-1+2", "+A1", "-inf+1", "@SUM(A1)", "-2e", "＝1", "\0=1", "-cmd|' /C calc'!A0"])
      expect(csvLine([text])).to.equal(`'${text}`);
    expect(csvLine(["\t=1", "-0,25", "a;=1"])).to.equal(`"'\t=1","-0,25","a;=1"`);
  });
});

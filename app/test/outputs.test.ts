import { expect } from "chai";
import { contentOf, outputOf } from "../src/core/outputs.ts";
import { shownTable } from "../src/core/shown-table.ts";

const encode = (text: string): Uint8Array => new TextEncoder().encode(text);
const kindOf = (text: string): string => contentOf(encode(text)).kind;
const tableOf = (...texts: string[]) =>
  shownTable(
    texts.map((text) => contentOf(encode(text))),
    "result",
  );

describe("what a task gave, as its page shows it", () => {
  it("tells pictures and texts apart by their bytes", () => {
    expect(contentOf(new Uint8Array([0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a, 1]))).to.include({
      kind: "picture",
      type: "image/png",
    });
    expect(contentOf(encode('<?xml version="1.0"?>\n<!-- a -->\n<svg xmlns="…"></svg>'))).to.include({
      kind: "picture",
      type: "image/svg+xml",
    });
    expect(kindOf("<html><svg></svg></html>")).to.equal("text");
    expect(kindOf("168\n")).to.equal("text");
    expect(tableOf("First this, then that.\nNot here, but there.\n")).to.equal(undefined);
    expect(contentOf(new Uint8Array([1, 2, 3, 0xff])).kind).to.equal("data");
  });

  it("shows a Python function's value or traceback without its wrapping, and leaves other lists alone", () => {
    const printed = (text, code) => outputOf({ kind: "halted", code, output: encode(text) }).printed.text;
    const marked = (answer) => `conun-result ${answer.length} ~3\n${answer}abc[]`;
    expect(printed(marked('[12345678901234567891,null,""]'), 0)).to.equal("12345678901234567891");
    const raised = '[["tuple","builtins","KeyError"],"in fit\\nKeyError: 1",""]';
    for (const output of [raised, marked(raised)]) expect(printed(output, 1)).to.equal("in fit\nKeyError: 1");
    for (const [other, code] of [
      ['[5,null,""]', 0],
      [raised, 0],
      ['["a","b","c"]', 1],
      ["conun-result 9\n[", 1],
    ]) {
      expect(printed(other, code)).to.equal(other);
    }
  });

  it("shows results as one table if all fit its columns, with the program's digits", () => {
    expect(tableOf('{"id": 9223372036854775886}', '{"id": 1.0}')).to.deep.equal({
      names: ["id"],
      rows: [[["9223372036854775886"]], [["1.0"]]],
    });
    expect(tableOf('{"id": 1}', "done")).to.equal(undefined);
    expect(tableOf(`name,count\n${"abcdef,1234\n".repeat(20_000)}`).rows[0].at(-1)).to.deep.equal(["abcdef", "1234"]);
  });

  it("shows the beginning of what is very long, also where a letter is cut in two", () => {
    const content = contentOf(encode(`a${"가".repeat(100_000)}`));
    expect(content).to.include({ kind: "text", isCut: true });
    expect(content.kind === "text" && content.text.endsWith("가")).to.equal(true);
  });

  it("tells how it ended, and whether that is final", () => {
    const result = { index: 7, output: encode("x"), kind: "halted", code: 3, trap: undefined, steps: 5n } as const;
    expect(outputOf({ ...result, final: true })).to.include({ task: 7, ending: "code", isFinal: true });
  });
});

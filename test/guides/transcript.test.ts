import { expect } from "chai";
import { matchOutput, stepsOf, withIds } from "./lib/transcript.ts";

const matches = (shown, printed) => matchOutput(shown.split("\n"), printed.split("\n")) !== undefined;

describe("a transcript in the manual", () => {
  it("has commands, which may continue on the next line, and their output", () => {
    expect(stepsOf("$ a \\\n  b\nout\n\n$ c\n")).to.eql([
      { command: "a \\\n  b", shown: ["out"] },
      { command: "c", shown: [] },
    ]);
    expect(() => stepsOf("out\n$ a\n")).to.throw("begin with a command");
  });

  it("may differ from a run in times, sizes, amounts and ids, but in no result", () => {
    expect(matches("3 tasks in 4 s, 1.5 kB, 0.1 CON by 10:15", "3 tasks in 1 min 2 s, 2 MB, 7 CON by 9:00")).to.equal(
      true,
    );
    expect(matches("3 tasks in 4 s", "2 tasks in 4 s")).to.equal(false);
    expect(matches("168", "169")).to.equal(false);
    expect(matches("1.5", "125")).to.equal(false);
  });

  it("shows all output, except where it marks an omission", () => {
    expect(matches("a\nc", "a\nb\nc")).to.equal(false);
    expect(matches("a", "a\nb")).to.equal(false);
    expect(matches("a\n…\nc", "a\nb\nb\nc")).to.equal(true);
    expect(matches("a\n…\nc", "a\nb")).to.equal(false);
    expect(matches("on … workers", "on 2 workers")).to.equal(true);
  });

  it("gives later commands the real ids, and their prefixes", () => {
    const ids = matchOutput(["job 0xaaaaaaaa11"], ["job 0xbbbbbbbb22"]);
    expect(withIds("logs 0xaaaaaaaa 0xaaaaaaaa11 0xcccccccc", ids)).to.equal("logs 0xbbbbbbbb 0xbbbbbbbb22 0xcccccccc");
  });
});

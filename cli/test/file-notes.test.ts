import { expect } from "chai";
import { fileWarnings, isInWorkingFolder } from "../src/commands/job/placeholders/file-notes.ts";

describe("what a command may wrongly expect of its files", () => {
  const files = import.meta.dirname;
  const shell = (script) => ({ env: "environment.yml", files, command: ["bash", "-c", script] });

  it("is named: their times, and the folder of --files", () => {
    for (const script of ["[ a -nt b ] && redo", "ls -lt | head -1", "cd build; make all", "find . -newer a"]) {
      expect(fileWarnings(shell(script)).join(), script).to.include("dated 2000-01-01");
    }
    expect(fileWarnings(shell("cat ./test/a.bed | wc -l")).join()).to.include("names test/");
    expect(fileWarnings(shell("ls -l latest/a; bedtools makewindows -g /in/test/a"))).to.eql([]);
  });

  it("is in the working folder unless the command names /data", () => {
    const has = (script) => isInWorkingFolder("file-notes.test.ts", shell(script));
    expect(["cat a", "cat /in/data/a", "cat /data/a"].map(has)).to.eql([true, true, false]);
  });
});

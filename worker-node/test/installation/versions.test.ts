import { spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { Versions } from "../../src/installation/update/versions.ts";
import { workersFrom } from "../../src/installation/update/workers.ts";

describe("the versions of a program", () => {
  let folder: string;
  let program: string;
  const inUse = (): string => readFileSync(join(folder, "bin", "conun-worker"), "utf8");
  const stage = (versions: Versions, text: string): void => {
    const file = join(versions.makeRoom(), "conun");
    writeFileSync(file, text);
    versions.complete(file);
  };

  beforeEach(function () {
    if (process.platform === "win32") this.skip();
    folder = mkdtempSync(join(tmpdir(), "conun-versions-"));
    program = join(folder, "bin", "conun");
    mkdirSync(join(folder, "bin"));
    writeFileSync(program, "one");
    symlinkSync("conun", join(folder, "bin", "conun-worker"));
  });
  afterEach(() => folder && rmSync(folder, { recursive: true, force: true }));

  it("change places, and the one before stays for later", () => {
    const versions = new Versions(program);
    stage(versions, "two");
    versions.exchange({ version: "1.0.0", schema: 4 });
    expect(inUse()).to.equal("two");
    versions.undo();
    expect(inUse()).to.equal("one");
    expect(versions.former()).to.equal(undefined);
    stage(versions, "three");
    versions.exchange({ version: "1.0.0", schema: 4 });
    versions.keep();
    versions.tidy();
    expect(versions.former()).to.deep.equal({ version: "1.0.0", schema: 4 });
    expect(readFileSync(versions.recall(), "utf8")).to.equal("one");
  });

  it("are all there after an update that was cut short", () => {
    const cut = new Versions(program);
    stage(cut, "two");
    cut.exchange({ version: "1.0.0", schema: 4 });
    const versions = new Versions(program);
    expect(versions.former()).to.deep.equal({ version: "1.0.0", schema: 4 });
    versions.recall();
    versions.exchange({ version: "2.0.0", schema: 4 });
    expect(inUse()).to.equal("one");
  });

  it("know the workers that run from their file, and nothing else", async function () {
    if (process.platform !== "linux") this.skip();
    const worker = join(folder, "conun-worker");
    copyFileSync("/bin/sh", worker);
    const children = ["start", "status"].map((command) => spawn(worker, ["-c", "echo; read line", command]));
    try {
      // A process that was just spawned may have no command line yet.
      await Promise.all(children.map((child) => once(child.stdout, "data")));
      expect(workersFrom(worker)).to.deep.equal([children[0]?.pid]);
      expect(workersFrom(program)).to.deep.equal([]);
    } finally {
      for (const child of children) child.stdin.end();
      await Promise.all(children.map((child) => once(child, "exit")));
    }
  });
});

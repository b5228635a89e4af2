import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { unzipSync } from "fflate";
import { LAUNCHERS } from "../../app/src/core/earn/launchers.ts";
import { mustRun } from "../lib/run.ts";
import { archive } from "../release/archive.ts";
import { writeLauncher } from "../release/launchers.ts";
import { zipForWindows } from "../release/zip.ts";

const TIME = "1700000000";
const HOME = "내 폴더 (1)";

describe("what a person double-clicks in a release", function () {
  this.timeout(60_000);
  let folder = "";
  const path = (...parts: string[]): string => join(folder, ...parts);
  /** A program that notes how it was called. */
  const program = (place: string, name: string, then = ""): void =>
    writeFileSync(path(place, name), `#!/bin/sh\necho "${name} $*" >> "${path("calls")}"\n${then}\n`, { mode: 0o755 });
  const calls = (): string[] => readFileSync(path("calls"), "utf8").trim().split("\n");
  const open = (system: keyof typeof LAUNCHERS, env = {}) =>
    spawnSync(path(HOME, LAUNCHERS[system]), { cwd: "/", env: { PATH: `${path("bin")}:/usr/bin:/bin`, ...env } })
      .status;

  beforeEach(function () {
    folder = mkdtempSync(join(tmpdir(), "conun-launcher-"));
    if (process.platform !== "linux") this.skip(); // releases are made there
    for (const name of ["made", "bin", HOME]) mkdirSync(path(name));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  it("opens the page on Linux, from wherever its archive was unpacked", async () => {
    program("made", "conun-worker", "exit 3");
    writeLauncher(path("made"), "linux-x64");
    await archive(path("made"), path("conun.tar.gz"), TIME);
    await mustRun("tar", ["-xzf", path("conun.tar.gz"), "-C", path(HOME)]);
    expect([open("linux-x64"), calls()]).to.deep.equal([3, ["conun-worker page --open"]]);
  });

  it("gets itself a window, once, where a file manager gave it none", () => {
    program(HOME, "conun-worker");
    program("bin", "x-terminal-emulator", 'shift; exec "$@"');
    writeLauncher(path(HOME), "linux-x64");
    expect(open("linux-x64", { DISPLAY: ":0" })).to.equal(0);
    expect(calls().map((call) => call.split(" ")[0])).to.deep.equal(["x-terminal-emulator", "conun-worker"]);
  });

  it("signs the program on macOS, the first time", () => {
    program(HOME, "conun-worker");
    program("bin", "xattr", "exit 1");
    program("bin", "codesign", 'if [ "$1" = --verify ]; then [ -e signed ]; else touch signed; fi');
    writeLauncher(path(HOME), "darwin-arm64");
    expect([open("darwin-arm64"), open("darwin-arm64")]).to.deep.equal([0, 0]);
    const page = "conun-worker page --open";
    expect(calls().filter((call) => /--sign|page/.test(call))).to.deep.equal([
      "codesign --force --sign - conun",
      page,
      page,
    ]);
  });

  it("comes for Windows in a ZIP file, with the program once, and is the same in every time zone", () => {
    for (const name of ["conun.exe", "conun-worker.exe"]) writeFileSync(path("made", name), "a program");
    writeLauncher(path("made"), "win-x64");
    zipForWindows(path("made"), path("conun.zip"), TIME);
    const zip = readFileSync(path("conun.zip"));
    const files = unzipSync(zip);
    expect(files).to.have.all.keys("conun-worker.exe", LAUNCHERS["win-x64"]);
    const text = Buffer.from(files[LAUNCHERS["win-x64"]] ?? []).toString();
    expect(text)
      .to.contain("conun-worker.exe page --open\r\n")
      .and.not.to.match(/[^\r]\n/);
    // The first file's time as DOS writes it: 22:13:20, which TIME is in UTC.
    expect(zip.readUInt16LE(10)).to.equal((22 << 11) | (13 << 5) | (20 >> 1));
  });
});

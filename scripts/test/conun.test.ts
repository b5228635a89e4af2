import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { expect } from "chai";
import { isUnchanged } from "../bundle/stamp.ts";
import { mustRun, run } from "../lib/run.ts";
import { at } from "../lib/workspace.ts";

describe("the commands of a checkout", function () {
  this.timeout(120_000); // the first call bundles
  let folder: string;
  /** A user's search path: with a link to each command, and a Node that will not do. */
  const options = () => {
    const PATH = [join(folder, "tools"), process.env.PATH].join(delimiter);
    return {
      cwd: folder,
      env: { PATH, CONUN_CONFIG_DIR: join(folder, "config"), CONUN_DATA_DIR: join(folder, "data") },
    };
  };
  before(function () {
    if (process.platform === "win32") this.skip();
  });
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "conun any folder "));
    mkdirSync(join(folder, "tools"));
    for (const name of ["conun", "conun-worker"]) symlinkSync(at("bin", name), join(folder, "tools", name));
    for (const name of ["node", "npx"]) {
      writeFileSync(join(folder, "tools", name), `#!/bin/sh\necho "${name} was called" >&2\nexit 1\n`, { mode: 0o755 });
    }
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  it("run in any folder, without the machine's Node and without a package manager", async () => {
    const { version } = JSON.parse(readFileSync(at("cli", "package.json"), "utf8")) as { version: string };
    expect(await mustRun("conun", ["--version"], options())).to.equal(`${version}\n`);
    expect(await mustRun("conun-worker", ["--help"], options())).to.include("Usage: conun-worker");
    expect((await run("conun", ["job", "frobnicate"], options())).code).to.equal(2);
  });

  it("take paths from that folder, and find the machine's own files from there", async () => {
    writeFileSync(join(folder, "the limit"), "100");
    const program = at("examples", "primes", "primes.wasm");
    expect(await mustRun("conun", ["validate", program, "--input", "the limit"], options())).to.match(/\b25\b/);
  });

  it("name themselves in their hints as they can be typed there", async () => {
    const hint = async (command: string, more: object) =>
      (await run(command, ["job", "map", "a.wasm"], { ...options(), ...more })).stderr;
    expect(await hint("conun", {})).to.include("For example: conun job map");
    const unlinked = { env: { ...options().env, PATH: "/usr/bin:/bin" }, cwd: at() };
    expect(await hint(at("bin", "conun"), unlinked)).to.include("For example: bin/conun job map");
  });

  it("are bundled again where a source has changed since, or is gone", () => {
    const [stamp, source] = [join(folder, "stamp"), join(folder, "source.ts")];
    writeFileSync(source, "");
    const stamped = (after: number): boolean => {
      writeFileSync(stamp, JSON.stringify({ began: statSync(source).ctimeMs + after, files: ["source.ts"] }));
      return isUnchanged(stamp, folder);
    };
    expect(isUnchanged(stamp, folder)).to.equal(false);
    expect([stamped(-1), stamped(1)]).to.deep.equal([false, true]);
    rmSync(source);
    expect(isUnchanged(stamp, folder)).to.equal(false);
  });
});

import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { expect } from "chai";
import { at } from "../lib/workspace.ts";

const manifest = JSON.parse(readFileSync(at("package.json"), "utf8")) as {
  scripts: Record<string, string>;
  devDependencies: Record<string, string>;
};

/** Runs the guard as another version of Node would. */
function guardUnder(version: string) {
  const pretend = `Object.defineProperty(process, "version", { value: ${JSON.stringify(version)} })`;
  const preload = `data:text/javascript,${encodeURIComponent(pretend)}`;
  return spawnSync(process.execPath, ["--import", preload, at("scripts/guard.mjs")], { encoding: "utf8" });
}

describe("guard", () => {
  it("lets the pinned Node through", () => {
    expect(guardUnder(process.version)).to.include({ status: 0, stdout: "", stderr: "" });
  });

  for (const version of ["v20.20.2", "v26.15.2", "v26.1.1", "v28.0.0"]) {
    it(`stops Node ${version}, names both versions and says what to do`, () => {
      const { status, stdout, stderr } = guardUnder(version);
      expect(status).to.equal(1);
      expect(stdout).to.equal("");
      expect(stderr)
        .to.include(version.slice(1))
        .and.include(String(manifest.devDependencies.node))
        .and.include("pnpm@12 install");
    });
  }

  it("starts every root script", () => {
    const { prepare: _beforeThereIsANode, ...scripts } = manifest.scripts;
    for (const [name, script] of Object.entries(scripts)) {
      expect(script, name).to.match(/^node scripts\/guard\.mjs && node /);
    }
  });
});

describe("an install of the repository itself", () => {
  const prepare = (env: object) =>
    spawnSync(process.execPath, [at("scripts/npm-prepare.mjs")], { encoding: "utf8", env: { ...env } });

  it("by npm in a clone ends with what to do", function () {
    this.timeout(60_000);
    // With one of these npm would fail before it runs any script.
    expect(JSON.stringify(manifest)).to.not.include("workspace:");
    const { status, stderr } = spawnSync("npm run prepare", { cwd: at(), encoding: "utf8", shell: true });
    expect(status).to.equal(1);
    expect(stderr).to.include("npx -y pnpm@12 demo").and.include(`npm install git+file://${at()}`);
  });

  it("by npm from a git address refuses --global, which would leave a broken link", () => {
    const { status, stderr } = prepare({
      npm_execpath: "npm-cli.js",
      _PACOTE_NO_PREPARE_: "x",
      npm_config_global: "true",
    });
    expect(status).to.equal(1);
    expect(stderr).to.include("without --global");
  });

  it("by pnpm builds nothing, also inside the build that npm started", () => {
    expect(prepare({ npm_execpath: "pnpm", _PACOTE_NO_PREPARE_: "x" })).to.include({
      status: 0,
      stdout: "",
      stderr: "",
    });
  });
});

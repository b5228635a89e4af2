import { execFileSync, spawnSync } from "node:child_process";
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { PassThrough } from "node:stream";
import { ENGINES, findEngines, howToGet } from "@conun/network-node/internal";
import { expect } from "chai";
import { zipSync } from "fflate";
import { requireEngines } from "../src/commands/network/engines.ts";
import { conun, temporaryFolder } from "./lib/cli.ts";

const COMETBFT = "github.com/cometbft/cometbft";
/** Prints a version as the real programs do, and builds in a moment. */
const program = (printed: string) =>
  `package main\nimport "syscall"\nvar printed = "${printed}"\nfunc main() { syscall.Write(1, []byte(printed)) }\n`;

describe("geth and CometBFT", function () {
  this.timeout(60_000);
  const home = temporaryFolder();
  let shared: string;
  let go: Record<string, string>;

  const write = (path: string, content: string | Uint8Array) => {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content, { mode: 0o755 });
  };
  /** Adds a module to a Go module proxy that is a folder. */
  const publish = (command: string, version: string, printed: string) => {
    const [module, folder] = command.split("/cmd/");
    const files = {
      "go.mod": `module ${module}\n`,
      [`cmd/${folder}/main.go`]: program(printed),
      // Like geth, it has C code, which Go leaves out without cgo.
      [`cmd/${folder}/fast.go`]: 'package main\nimport "C"\n',
    };
    const entries = Object.entries(files).map(([name, text]) => [`${module}@v${version}/${name}`, Buffer.from(text)]);
    const base = join(shared, "proxy", module, "@v");
    write(join(base, `v${version}.zip`), zipSync(Object.fromEntries(entries)));
    write(join(base, `v${version}.mod`), files["go.mod"]);
    write(join(base, `v${version}.info`), JSON.stringify({ Version: `v${version}` }));
    write(join(base, "list"), `v${version}\n`);
  };
  /** A CometBFT as `go install` builds it: it prints 0.39.0 in any version. */
  const installed = (version: string) => {
    const GOBIN = join(shared, version);
    if (!existsSync(GOBIN)) {
      publish(ENGINES.cometbft.module, version, "0.39.0");
      execFileSync("go", ["install", `${ENGINES.cometbft.module}@v${version}`], {
        env: { ...env(), GOBIN },
        stdio: "pipe",
      });
    }
    return join(GOBIN, "cometbft");
  };
  /** A CometBFT as its makers build it: from a file in a checkout, with the version that it prints set by the linker. */
  const released = (version: string) => {
    write(home.path("source/go.mod"), `module ${COMETBFT}\n`);
    write(home.path("source/main.go"), program("0.39.0"));
    const args = ["build", `-ldflags=-s -w -X main.printed=${version}`, "-o", home.path(version), "main.go"];
    execFileSync("go", args, { cwd: home.path("source"), env: env() });
    return home.path(version);
  };
  const env = (PATH = `${home.path("bin")}:${shared}/tools`) => ({
    ...{ ...go, PATH, HOME: home.path(), XDG_CACHE_HOME: home.path("cache"), GOPATH: home.path("go"), GOBIN: "" },
  });
  const script = (name: string, line: string) => write(home.path("bin", name), `#!/bin/sh\n${line}\n`);
  const problem = () =>
    findEngines(env()).then(
      () => "none",
      (error) => error.message,
    );
  const problemWith = (cometbft: string) => {
    script("geth", "echo Version: 1.17.12-stable");
    copyFileSync(cometbft, home.path("bin/cometbft"));
    return problem();
  };
  const install = (more = {}) => conun(["network", "install-engines", "--output", "json"], { ...env(), ...more });

  let realEnv: NodeJS.ProcessEnv;
  before(function () {
    if (process.platform === "win32" || spawnSync("go", ["version"]).status !== 0) this.skip();
    realEnv = { ...process.env };
    shared = mkdtempSync(join(tmpdir(), "conun-engines-"));
    const [GOROOT, GOCACHE] = execFileSync("go", ["env", "GOROOT", "GOCACHE"], { encoding: "utf8" }).split("\n");
    mkdirSync(join(shared, "tools"));
    symlinkSync(join(GOROOT, "bin/go"), join(shared, "tools/go"));
    const modules = { GOPROXY: `file://${shared}/proxy`, GOSUMDB: "off", GOMODCACHE: join(shared, "modules") };
    go = { ...modules, GOCACHE, GOFLAGS: "-modcacherw", GOENV: "off", GOTOOLCHAIN: "local" };
    publish(ENGINES.geth.module, ENGINES.geth.version, `Version: ${ENGINES.geth.version}-stable`);
    publish(ENGINES.cometbft.module, ENGINES.cometbft.version, "0.39.0");
  });
  afterEach(() => {
    for (const name of Object.keys(process.env)) if (!(name in realEnv)) delete process.env[name];
    Object.assign(process.env, realEnv);
  });
  after(() => shared && rmSync(shared, { recursive: true }));

  it("are missing, with a line for each way to get them", async () => {
    const { code, hint } = await findEngines(env()).catch((error) => error);
    expect(code).to.equal("ENGINE_MISSING");
    expect(hint)
      .to.include("conun network install-engines")
      .and.include(`${howToGet("geth")}\n${howToGet("cometbft")}`);
    expect(howToGet("geth", "darwin")).to.contain("brew install ethereum");
  });

  it("are judged by CometBFT's module version, not by what it prints", async () => {
    expect(await problemWith(installed("0.40.1"))).to.equal("none");
    expect(await problemWith(installed("0.40.0"))).to.match(
      /is CometBFT 0\.40\.0, and validators need 0\.40\.1: .*block times/,
    );
    expect(await problemWith(installed("0.40.1-rc1"))).to.include("is CometBFT 0.40.1-rc1, and validators need 0.40.1");
  });

  it("are judged by the printed version in a release, which has no module version", async () => {
    expect(await problemWith(released("0.40.2"))).to.equal("none");
    expect(await problemWith(released("0.38.21"))).to.include("is CometBFT 0.38.21");
    expect(await problemWith(released("0.41.0"))).to.include("other consensus rules");
    expect(await problemWith(released("0.39.0"))).to.include("cannot be verified to be CometBFT 0.40.1");
  });

  it("are judged by the program that a wrapper script starts", async () => {
    const [old, right] = [installed("0.40.0"), installed("0.40.1")];
    script("geth", "echo Version: 1.17.12-stable");
    script("cometbft", `# before: ${old}\nexec "${right}" "$@"`);
    expect(await problem()).to.equal("none");
    symlinkSync(old, home.path("bin/real one"));
    script("cometbft", `exec "\${0%/*}/real one" "$@"`);
    expect(await problem()).to.include("is CometBFT 0.40.0");
    script("cometbft", `if [ -n "$NEW" ]; then ${right} "$@"; else ${old} "$@"; fi`);
    expect(await problem()).to.include("cannot be verified");
  });

  it("are installed into the cache where missing or unfit, and found there afterwards", async () => {
    script("geth", "echo Version: 1.13.0-stable");
    const { stdout, stderr } = await install();
    expect(stderr).to.include("is geth 1.13.0");
    const { installed: names, engines } = JSON.parse(stdout);
    expect(names).to.deep.equal(["geth", "cometbft"]);
    expect(engines.geth).to.include(home.path());
    expect(readdirSync(dirname(engines.geth))).to.deep.equal(["geth"]);
    expect(await findEngines(env())).to.deep.equal(engines);
    expect(JSON.parse((await install()).stdout).installed).to.deep.equal([]);
  });

  it("are installed by a Go that enables cgo but lacks its C compiler, as conda-forge's does", async () => {
    const { stdout, stderr } = await install({ CGO_ENABLED: "1", CC: "x86_64-conda-linux-gnu-cc" });
    expect(JSON.parse(stdout).installed, stderr).to.deep.equal(["geth", "cometbft"]);
  });

  it("are not installed without Go, with an old Go or without their sources, and the message says why", async () => {
    const said = async (more: object) => {
      const { code, stdout, stderr } = await install(more);
      expect(code).to.equal(2);
      return stdout + stderr;
    };
    expect(await said({ PATH: home.path("bin") }))
      .to.include("`go` is not on the PATH")
      .and.include("geth.ethereum.org/downloads");
    expect(await said({ GOPROXY: "off" }))
      .to.include("geth 1.17.12 could not be installed")
      .and.include("GOPROXY=off");
    script("go", "echo go version go1.19.8 linux/amd64");
    expect(await said({})).to.include("needs Go 1.21 or newer, and this is Go 1.19");
    expect(await problem()).to.equal("geth is not installed. cometbft is not installed.");
  });

  it("are installed at a start only with consent: at a terminal, or by --yes", async () => {
    Object.assign(process.env, env());
    const stdin = Object.getOwnPropertyDescriptor(process, "stdin") as PropertyDescriptor;
    const { write: print, isTTY } = process.stderr;
    const start = async (yes: boolean, answer?: string) => {
      const keys = Object.assign(new PassThrough(), { isTTY: answer !== undefined });
      Object.defineProperty(process, "stdin", { value: keys, configurable: true });
      let isAsked = false;
      const typeAnswer = (text: unknown) => {
        if (!isAsked && /Build .* into/.test(String(text))) isAsked = Boolean(setImmediate(() => keys.write(answer)));
        return true;
      };
      Object.assign(process.stderr, { write: typeAnswer, isTTY: true });
      const context = { yes, out: { note: () => undefined }, signal: new AbortController().signal };
      return requireEngines(context)
        .then(
          () => "found",
          (error) => error.code,
        )
        .finally(() => {
          Object.defineProperty(process, "stdin", stdin);
          Object.assign(process.stderr, { write: print, isTTY });
        });
    };
    expect([await start(false), await start(false, "n\n")]).to.deep.equal(["ENGINE_MISSING", "ENGINE_MISSING"]);
    script("geth", "echo Version: 1.17.12-stable");
    expect(await start(false, "y\n")).to.equal("found");
    rmSync(home.path("bin/geth"));
    expect(await start(true)).to.equal("found");
  });
});

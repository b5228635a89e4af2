import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { stackReserveOf } from "../../vm/src/pool/stack-reserve.ts";
import { NODE_PACKAGES } from "../../worker-node/src/launch/node-packages.ts";
import { mustRun } from "../lib/run.ts";
import { at, PROJECTS } from "../lib/workspace.ts";
import { archive } from "../release/archive.ts";
import { makePackage } from "../release/debian.ts";
import { goLicencesOf, licencesOf } from "../release/licences.ts";
import { PLATFORMS } from "../release/platforms.ts";
import { preparedForWindows } from "../release/windows-program.ts";

const TIME = "1700000000";

describe("release", function () {
  this.timeout(60_000);
  let folder = "";
  const path = (...parts: string[]): string => join(folder, ...parts);

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "conun-release-"));
    mkdirSync(path("linux"));
    writeFileSync(path("linux", "conun"), "a program", { mode: 0o755 });
    writeFileSync(path("linux", "LICENSES-OTHERS"), "licences");
    mkdirSync(path("linux", "conun-engines"));
    writeFileSync(path("linux", "conun-engines", "geth"), "an engine", { mode: 0o755 });
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  it("has one version in all packages, the wheel, the changelog and the installation pages", () => {
    const read = (file) => readFileSync(at(file), "utf8");
    const { version } = JSON.parse(read("package.json"));
    for (const name of PROJECTS) expect(JSON.parse(read(`${name}/package.json`)).version, name).to.equal(version);
    expect(/^version = "(.+)"/m.exec(read("python/pyproject.toml"))[1], "python/pyproject.toml").to.equal(version);
    expect(/^## (\d.+)/m.exec(read("CHANGELOG.md"))[1], "CHANGELOG.md").to.equal(version);
    for (const page of ["docs/start/install.md", "docs/start/lab.md", "docs/start/windows.md"]) {
      for (const [, named] of read(page).matchAll(/conun[-_](\d+\.\d+\.\d+)/g)) expect(named, page).to.equal(version);
    }
  });

  it("takes the chain that is installed here", () => {
    const { devDependencies } = JSON.parse(readFileSync(at("package.json"), "utf8"));
    for (const { name, anvil } of PLATFORMS) {
      expect(anvil.package.split("@").at(-1), name).to.equal(devDependencies["@foundry-rs/anvil"]);
    }
  });

  it("takes the Koffi that the worker's package names", () => {
    const { optionalDependencies } = JSON.parse(readFileSync(at("worker-node", "package.json"), "utf8"));
    const { addon, licence } = PLATFORMS.find(({ name }) => name === "win-x64").koffi;
    const version = optionalDependencies["@koromix/koffi-win32-x64"];
    expect([addon, licence].map((piece) => piece.package.split("@").at(-1))).to.deep.equal([version, version]);
  });

  it("gives Node for Windows a stack of 64 MiB, and takes off its signature", () => {
    // The offsets are those of Microsoft's PE format, for a 64-bit program whose header begins at 120.
    const node = Buffer.alloc(6000, 7);
    node.writeUInt32LE(120, 0x3c);
    node.write("PE\0\0", 120);
    node.writeBigUInt64LE(8n << 20n, 216);
    node.writeUInt32LE(5000, 288);
    const program = preparedForWindows(node);
    writeFileSync(path("node.exe"), node);
    writeFileSync(path("conun.exe"), program);
    expect([stackReserveOf(path("node.exe")), stackReserveOf(path("conun.exe"))]).to.deep.equal([8 << 20, 64 << 20]);
    expect([program.length, program.readBigUInt64LE(288), program[296]]).to.deep.equal([5000, 0n, 7]);
  });

  it("has for each platform a Node of the pinned major version that is not older than the least one", () => {
    const { devDependencies, engines } = JSON.parse(readFileSync(at("package.json"), "utf8"));
    const [pinned, least] = [devDependencies.node, engines.node.replace(">=", "")];
    const number = (version: string): number => version.split(".").reduce((sum, part) => sum * 1000 + Number(part), 0);
    for (const { name, version } of Object.values(NODE_PACKAGES)) {
      expect(version.split(".")[0], name).to.equal(pinned.split(".")[0]);
      expect(number(version), name).to.be.at.least(number(least));
    }
  });

  it("packs the same files into the same bytes", async () => {
    await archive(path("linux"), path("one.tar.gz"), TIME);
    writeFileSync(path("linux", "conun"), "a program");
    await archive(path("linux"), path("two.tar.gz"), TIME);
    expect(readFileSync(path("one.tar.gz")).equals(readFileSync(path("two.tar.gz")))).to.equal(true);
  });

  it("names the licence of each package that is in the script, once", () => {
    const files = ["node_modules/ethers/lib.esm/index.js", "node_modules/ethers/lib.esm/ethers.js", "cli/src/main.ts"];
    const text = licencesOf(files, [at("node_modules", "postject")]);
    expect(text.match(/^ethers \d+\.\d+\.\d+ \(MIT\)$/gm)).to.have.length(1);
    expect(text)
      .to.match(/^postject /m)
      .and.to.contain("Permission is hereby granted");
  });

  it("has every licence file of a Go module once, and refuses a module without one", () => {
    mkdirSync(path("module", "copied"), { recursive: true });
    writeFileSync(path("module", "license.go"), "package code");
    const module = { Path: "example.org/module", Version: "v1.2.3", Dir: path("module") };
    expect(() => goLicencesOf([module])).to.throw("example.org/module@v1.2.3 has no licence file");
    writeFileSync(path("module", "COPYING"), "its own");
    writeFileSync(path("module", "copied", "LICENSE.md"), "another's");
    expect(goLicencesOf([module, module]).split(/-{80}/).slice(1)).to.deep.equal([
      "\n\nexample.org/module@v1.2.3\n\nCOPYING:\n\nits own\n\ncopied/LICENSE.md:\n\nanother's\n",
    ]);
  });

  it("makes a Debian package with both commands and the service", async function () {
    if (!existsSync("/usr/bin/dpkg-deb")) this.skip();
    await makePackage(path("linux"), path("conun.deb"), { version: "1.2.3", author: "Ada and others" }, TIME);
    const fields = await mustRun("dpkg-deb", ["--field", path("conun.deb")]);
    expect(fields)
      .to.match(/^Package: conun\nVersion: 1\.2\.3$/m)
      .and.to.match(/^Maintainer: Ada and others$/m);
    const list = await mustRun("dpkg-deb", ["--contents", path("conun.deb")]);
    for (const line of [
      /^-rwxr-xr-x root\/root .* \.\/usr\/bin\/conun$/m,
      /^-rwxr-xr-x root\/root .* \.\/usr\/lib\/conun\/conun-engines\/geth$/m,
      /^lrwxrwxrwx root\/root .* \.\/usr\/bin\/conun-worker -> conun$/m,
      /^-rwxr-xr-x root\/root .* \.\/usr\/sbin\/conun-worker-service$/m,
      /^-rw-r--r-- root\/root .* \.\/usr\/lib\/systemd\/system\/conun-worker\.service$/m,
      /^-rw-r--r-- root\/root .* \.\/usr\/share\/doc\/conun\/LICENSES-OTHERS\.gz$/m,
      /^-rw-r--r-- root\/root .* \.\/etc\/conun\/worker\.toml$/m,
    ]) {
      expect(list).to.match(line);
    }
  });
});

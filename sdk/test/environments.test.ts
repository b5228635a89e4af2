import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect } from "chai";
import { asOnWindows } from "../../test/lib/file-names.ts";
import { describeCaseLosses } from "../src/node/images/case-losses.ts";
import { contentsOf, needsCompiler } from "../src/node/images/conda-prefix.ts";
import { readEnvironmentFile } from "../src/node/images/environment-file.ts";
import { requireGlibc } from "../src/node/images/explicit-list.ts";
import { byPackage, groupPackages } from "../src/node/images/layer-groups.ts";
import { installsContent } from "../src/node/images/link-scripts.ts";
import { buildContainerProgram } from "../src/node/images/program.ts";
import { needsOf } from "../src/node/images/r-source.ts";
import { referenceOf } from "../src/node/images/reference.ts";
import { Bench } from "./storage/helpers.ts";
import { fixturesOf, refusal } from "./support/images.ts";

const bench = new Bench();
const { folderOf, scriptOf } = fixturesOf(bench);
after(() => bench.clean());
const fileOf = (text, beside = {}) => join(folderOf({ "e.yml": text, ...beside }), "e.yml");
const read = (text, beside) => readEnvironmentFile(fileOf(text, beside), {});

describe("environment.yml", () => {
  it("is read as conda exports it, also through PowerShell", async () => {
    const text = `\uFEFFname: lab
channels:
  - bioconda
  - ./own
dependencies:
  - _openmp_mutex=4.5=2_gnu
  - sysroot_linux-64=2.34=h087de78_3
  - own::tool >=1
  - pip:
      - six==1.16.0
      - -r more.txt
      - -e .
variables:
  LEVEL: 1.10
  PATH: /mine
chanels:
prefix: C:\\envs\\lab`;
    const beside = { "own/noarch/repodata.json": "{}", "more.txt": "idna" };
    const found = await read(Buffer.from(`\uFEFF${text.replaceAll("\n", "\r\n")}`, "utf16le"), beside);
    const own = pathToFileURL(join(found.folder, "own")).href;
    expect(found.conda).to.eql(["_openmp_mutex=4.5=2_gnu", `${own}::tool >=1`]);
    expect(found.listed.map(({ text }) => text)).to.eql(["six==1.16.0", "idna"]);
    expect(found.file).to.deep.include({ channels: ["bioconda", own, "conda-forge"], variables: ["LEVEL=1.10"] });
    expect(found.ignored.join()).to.match(/-e \..*chanels.*PATH/);
    expect((await read("channels: [a, nodefaults]\ndependencies: [b]")).file.channels).to.eql(["a"]);
    expect((await read("channels:\ndependencies:\n- pip:\n")).file.channels).to.eql(["conda-forge"]);
  });

  it("is refused with the reason", async () => {
    for (const [text, words] of [
      ["numpy==2", "a list `dependencies`"],
      ["name: a", "not a list of packages"],
      ["dependencies: [a", "line 1"],
      ["dependencies: [--offline]", "dependencies[0]"],
      ["dependencies:\n- pip: six", "`pip:` with a list"],
      ["channels: [./absent]\ndependencies: [a]", "has no noarch/repodata.json"],
      ["channels: [$CONUN_ABSENT]\ndependencies: [a]", "CONUN_ABSENT, which is not set"],
      ["dependencies: [a]\nvariables: [A=1]", "NAME: value"],
    ]) {
      expect(await refusal(read(text)))
        .to.match(/^IMAGE_BUILD_FAILED/)
        .and.include(words);
    }
    expect(await refusal(readEnvironmentFile("TOKEN=abc", {}))).to.include("TOKEN=... cannot be read");
  });

  it("does not go with options that contradict it", async () => {
    const env = fileOf("dependencies: [a]");
    for (const [place, options, words] of [
      [scriptOf(""), { requirements: env }, "is a conda environment"],
      [undefined, { env }, "either a command or a script"],
      ["a.py", { env, command: ["ls"] }, "either a command or a script"],
      ["a.py", { env, base: "b" }, "cannot be used with `base`"],
      ["a.R", { requirements: env }, "only to Python scripts"],
    ]) {
      expect(await refusal(buildContainerProgram(place, options))).to.include(words);
    }
  });

  it("is refused on Windows, as scripts are, before anything is read or fetched", async () => {
    const builds = [
      ["a.py"],
      ["a.R", { native: true }],
      ["a.py", { base: "a:1" }],
      ["e.yml", { env: true, command: ["ls"] }],
    ];
    for (const [place, options] of builds) {
      const error = await asOnWindows(() => buildContainerProgram(place, options)).catch((thrown) => thrown);
      expect(`${error.code} ${error.hint}`, place).to.match(/^IMAGE_BUILD_FAILED .*WSL.*--image/);
    }
    expect(await refusal(asOnWindows(() => buildContainerProgram("a.oci", { image: true })))).to.include(
      "no such file",
    );
  });

  it("tells a post-link script that downloads from one that talks about it", () => {
    const downloading = ['installBiocDataPackage.sh "go.db-3.18"', 'echo "wait" && curl -L $URL > $TARBALL'];
    const talking = ['echo "a;\npip install b"', "cat << EOF >> m\nwget it\nEOF", "# curl\nfc-cache"];
    expect([...downloading, ...talking].filter(installsContent)).to.eql(downloading);
  });
});

describe("an explicit list of conda", () => {
  const FORGE = "https://conda.anaconda.org/conda-forge";
  const listOf = (platform, ...lines) =>
    [
      "# This file may be used to create an environment using:",
      `# platform: ${platform}`,
      "@EXPLICIT",
      ...lines,
      "",
    ].join("\r\n");

  it("is read with or without hashes, and with conda-lock's wheels", async () => {
    const urls = [
      `${FORGE}/linux-64/r-base-4.5.1-h2_0.conda`,
      `${FORGE}/linux-64/x264-1%21164.3095-h1_2.tar.bz2#${"a".repeat(32)}`,
      `${FORGE}/noarch/six-1.17.0-pyh_1.conda#${"b".repeat(64)}`,
      `${FORGE}/noarch/tzdata-2025b-h_0.conda#sha256:${"c".repeat(64)}`,
    ];
    const wheel = "idna @ https://files.example/idna-3.7-py3-none-any.whl#sha256=00";
    const found = await read(Buffer.from(`\uFEFF${listOf("linux-64", ...urls, `# pip ${wheel}`)}`, "utf16le"));
    expect(found.file.explicit).to.eql(urls);
    expect(found.conda).to.eql(["r-base=4.5.1=h2_0", "x264=1!164.3095=h1_2", "six=1.17.0=pyh_1", "tzdata=2025b=h_0"]);
    expect(found.listed.map(({ text }) => text)).to.eql([wheel]);
  });

  it("is refused for another platform", async () => {
    const listFor = (subdir) => listOf(subdir, `${FORGE}/${subdir}/zlib-1.3-h_0.conda`);
    expect(await refusal(read(listFor("osx-arm64")))).to.include("for osx-arm64, but the job runs on linux-64");
    expect(await refusal(read(listOf("win-64", "./zlib-1.3-h_0.conda")))).to.include("for win-64");
    expect((await read(listFor("linux-aarch64")).catch((error) => error)).hint).to.include("--platform linux/arm64");
    expect(await refusal(readEnvironmentFile(fileOf(listFor("linux-aarch64")), { platform: "linux/arm64" }))).to.equal(
      "accepted",
    );
    expect(await refusal(read(listOf("osx-arm64", `${FORGE}/noarch/six-1.17.0-pyh_1.conda`)))).to.equal("accepted");
  });

  it("is refused if a line is no package, or if it lacks the interpreter or needs a newer glibc", async () => {
    for (const line of ["numpy=2", `${FORGE}/noarch/six-1.17.0-pyh_1.conda#abc`]) {
      expect(await refusal(read(listOf("linux-64", line)))).to.include("line 4 is not the URL");
    }
    const env = fileOf(listOf("linux-64", `${FORGE}/linux-64/zlib-1.3-h_0.conda`));
    expect(await refusal(buildContainerProgram(scriptOf(""), { env, native: true }))).to.include("needs python, which");
    const needing = (name, version) => ({ name, depends: [`__glibc >=${version},<3.0.a0`] });
    const packages = [
      needing("old", "2.17"),
      needing("same", "2.28"),
      needing("new", "2.34"),
      needing("sysroot_linux-64", "2.34"),
    ];
    expect(() => requireGlibc("list.txt", packages)).to.throw("builds of new that need a newer glibc");
  });
});

describe("the layers of packages", () => {
  const packageOf = (name, mib) => ({ name, size: mib * 2 ** 20 });
  const small = Array.from({ length: 100 }, (_, i) => packageOf(`p${i}`, 1 + (i % 3)));
  const packages = [...small, packageOf("numpy", 30), packageOf("torch", 900)];
  const layersOf = (some, max = 40) => groupPackages(some, max).map((group) => group.map(({ name }) => name).join());

  it("begin with the large packages, and only one changes when a package is added", () => {
    const before = layersOf(packages);
    expect(before.slice(0, 2)).to.eql(["torch", "numpy"]);
    expect(layersOf(packages.toReversed())).to.eql(before);
    for (const name of "abcdefgh") {
      const after = layersOf([packageOf(name, 5), ...packages]);
      expect(before.filter((layer) => !after.includes(layer))).to.have.length(1);
    }
  });

  it("keep every package within any limit", () => {
    for (const max of [1, 2, 5]) {
      expect(layersOf(packages, max).length).to.be.within(1, max);
      expect(layersOf(packages, max).join().split(",")).to.have.members(packages.map(({ name }) => name));
    }
  });

  it("have compilers only if something other than R asks for one", () => {
    const r = [
      { name: "r-base", depends: ["gcc_linux-64 >=14"] },
      { name: "gcc_linux-64", depends: ["gcc_impl_linux-64"] },
    ];
    expect(needsCompiler(["r-base", "rust-bio-tools"], r)).to.equal(false);
    expect(needsCompiler(["gxx_linux-64=14"], r)).to.equal(true);
    expect(needsCompiler(["pytensor"], [{ name: "pytensor", depends: ["gxx"] }])).to.equal(true);
  });

  it("get a warning if a disk that ignores case has merged two files", async () => {
    const packages = [{ name: "a", url: "", files: ["bin/R", "bin/r", "man/r.1"] }];
    const warning = async (files) => describeCaseLosses(packages, await contentsOf(folderOf(files), packages, false));
    expect(await warning({ "bin/R": "" })).to.include("lacks /opt/conda/bin/r,");
    expect(await warning({ "bin/R": "", "bin/r": "" })).to.equal(undefined);
  });

  it("have bytecode with its source", () => {
    const entries = new Map(["a/b.py", "a/__pycache__/b.cpython-312.pyc", "c"].map((path) => [path, { size: 1 }]));
    expect(byPackage(entries, new Map([["a/b.py", "a"]])).map(({ name, size }) => name + size)).to.eql(["a2", "1"]);
  });
});

describe("an R script's needs", () => {
  it("are in its code, not in comments or strings", () => {
    const script = `suppressMessages(library(data.table)); require("MASS", quietly = TRUE) # library(no), isn't it
      x <- "# library(no) \\" no::no"; y <- r"(" no::no)"; jsonlite::toJSON(stats::sd(1:2)); my.library(no)
      pacman::p_load(a1, b2); source('R/a.R'); source(file = file.path("R", "b.R"))`;
    expect(needsOf(script)).to.eql({
      packages: ["data.table", "MASS", "a1", "b2", "jsonlite", "pacman"],
      sources: ["R/a.R", "R/b.R"],
      computesPackage: false,
      computesSource: false,
    });
  });

  it("are marked if it computes them", () => {
    for (const script of ["library(p, character.only = TRUE)", "requireNamespace(p)", "lapply(p, library, x)"]) {
      expect(needsOf(script)).to.deep.include({ packages: [], computesPackage: true });
    }
    expect(needsOf('source(file.path(folder, "a.R"))')).to.deep.include({ sources: [], computesSource: true });
  });
});

describe("a registry reference", () => {
  it("is never an existing or a mistyped path", () => {
    const folder = folderOf({ "saved:1": "", "images/a": "" });
    const references = [
      "ubuntu:24.04",
      "a.example:5000/b/c:1.2--h5_0",
      `a@sha256:${"0".repeat(64)}`,
      "docker://images/a",
    ];
    const paths = [
      "tools",
      "imgs/tools",
      "a.oci",
      "a:1.tar",
      "a.oci:1",
      "./a:1",
      "/a:1",
      "c:a",
      "saved:1",
      "images/b:1",
      "-a:1",
    ];
    expect([...references, ...paths].filter((one) => referenceOf(one, (path) => join(folder, path)))).to.eql(
      references,
    );
  });
});

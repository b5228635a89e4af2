// Builds with the real micromamba and uv, and runs the result with Podman. Most wheels are made here.

import { execFileSync } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { taskSeed } from "@conun/vm/internal";
import { expect } from "chai";
import { strToU8, zipSync } from "fflate";
import { unpackTar } from "modern-tar";
import { writeLayout } from "../src/node/containers/layout.ts";
import { blobPath } from "../src/node/images/image.ts";
import { buildContainerProgram } from "../src/node/images/program.ts";
import { buildPythonImage } from "../src/node/images/python.ts";
import { findMicromamba } from "../src/node/packages/micromamba.ts";
import { Bench } from "./storage/helpers.ts";
import { containerBench, readResult, shellTask } from "./support/containers.ts";
import { fixturesOf, header, metadata, refusal, sha256 } from "./support/images.ts";

const bench = new Bench();
const { baseOf, folderOf, scriptOf } = fixturesOf(bench);
after(() => bench.clean());

function wheel(name, files, { tag = "py3-none-any", requires = [], commands = "" } = {}) {
  const info = {
    METADATA: [
      `Metadata-Version: 2.1\nName: ${name}\nVersion: 1.0`,
      ...requires.map((one) => `Requires-Dist: ${one}`),
    ].join("\n"),
    WHEEL: `Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: ${tag}\n`,
    RECORD: "",
    "entry_points.txt": `[console_scripts]\n${commands}`,
  };
  const all = [
    ...Object.entries(files),
    ...Object.entries(info).map(([file, text]) => [`${name}-1.0.dist-info/${file}`, text]),
  ];
  const entries = Object.fromEntries(all.map(([path, text]) => [path, strToU8(text)]));
  return { [`wheels/${name}-1.0-${tag}.whl`]: zipSync(entries, { mtime: "2020-01-01" }) };
}

const GREET = wheel("greet", { "greet.py": "def main(): print('hello')" }, { commands: "greet = greet:main" });
const WHEELS = {
  ...GREET,
  ...wheel("backport", { "zoneinfo.py": "raise ImportError('a wheel hides the standard library')" }),
  ...wheel("fitting", { "fitting.py": "" }, { requires: ["numpy>=2", 'absent; sys_platform != "linux"'] }),
  ...wheel("dated", { "dated.py": "" }, { requires: ["numpy<2"] }),
  ...wheel("speedy", { "x86.py": "" }, { tag: "cp312-cp312-manylinux_2_28_x86_64" }),
  ...wheel("speedy", { "arm.py": "" }, { tag: "cp312-cp312-manylinux_2_28_aarch64" }),
  ...wheel("apple", { "apple.py": "" }, { tag: "cp312-cp312-macosx_11_0_arm64" }),
};
const projectOf = (text, ...lines) =>
  scriptOf(text, { ...WHEELS, "requirements.txt": ["--no-index", "--find-links wheels", ...lines].join("\n") });

describe("Python images: packages", function () {
  this.timeout(600_000);
  const build = async (...lines) => {
    const numpy = metadata("numpy", "2.1", "usr/lib/python3.12/site-packages");
    const base = await baseOf({ "usr/bin/python3.12": "", ...numpy });
    return (await buildPythonImage(projectOf("", ...lines), { base })).layers[1];
  };

  it("are the target's wheels with bytecode, without what the base has, and the same from any folder", async () => {
    const layer = await build("fitting", "speedy", "greet", "numpy==2.1");
    const entries = await unpackTar(gunzipSync(await buffer(layer.open())));
    const names = entries.map(({ header }) => header.name.replace("opt/site/", ""));
    expect(names).to.include.members(["fitting.py", "x86.py", "__pycache__/greet.cpython-312.pyc", "bin/greet"]);
    expect(names.filter((name) => /numpy|arm/.test(name))).to.deep.equal([]);
    expect((await build("fitting", "speedy", "greet", "numpy==2.1")).digest).to.equal(layer.digest);
  });

  it("are installed again after a wheel was overwritten in place", async () => {
    const [base, script] = [await baseOf({ "usr/bin/python3.12": "" }), projectOf("", "greet")];
    await buildPythonImage(script, { base });
    const [[path, bytes]] = Object.entries(wheel("greet", { "greet.py": "print('rebuilt')" }));
    await writeFile(join(dirname(script), path), bytes);
    const { layers } = await buildPythonImage(script, { base });
    expect(gunzipSync(await buffer(layers[1].open())).includes("rebuilt")).to.equal(true);
  });

  it("are refused without a wheel for Linux, in conflict with the base, or with a wrong hash", async () => {
    expect(await refusal(build("apple"))).to.match(/^IMAGE_BUILD_FAILED.*apple/s);
    expect(await refusal(build("dated"))).to.match(/^IMAGE_BUILD_FAILED.*numpy/s);
    expect(await refusal(build(`greet==1.0 --hash=${sha256("other")}`))).to.match(/^IMAGE_BUILD_FAILED.*hash/is);
    expect(await refusal(build(`greet==1.0 --hash=${sha256(Object.values(GREET)[0])}`))).to.equal("accepted");
  });

  it("of conda-forge need no installed micromamba", async () => {
    const environment = { ...process.env };
    const changed = { MAMBA_EXE: join(bench.folder(), "absent"), PATH: "/nowhere", XDG_CACHE_HOME: bench.folder() };
    Object.assign(process.env, changed);
    try {
      expect(execFileSync(await findMicromamba({}), ["--version"], { encoding: "utf8" })).to.equal("2.9.0\n");
    } finally {
      for (const name of Object.keys(changed)) delete process.env[name];
      Object.assign(process.env, environment);
    }
  });

  it("of conda-forge that do not exist are named", async () => {
    const script = scriptOf(header('tool.conun.conda = ["bash 0.0.1"]'));
    expect(await refusal(buildPythonImage(script, {}))).to.match(/^IMAGE_BUILD_FAILED: micromamba.*bash/s);
  });
});

describe("Python images: in a container", function () {
  this.timeout(900_000);
  let containers: Awaited<ReturnType<typeof containerBench>>;
  let runtime: Awaited<ReturnType<typeof containers.open>>;
  before(async () => {
    containers = await containerBench();
    runtime = await containers.open("main");
  });
  after(() => containers.close());

  async function load(script, options) {
    const program = await buildContainerProgram(script, options);
    await program.publish(containers.storage);
    const loaded = await runtime.load(program.bytes, { storage: containers.storage });
    return async (task) => readResult(await loaded.run(shellTask("", { args: [], limits: { pages: 8192 }, ...task })));
  }

  it("a script has its packages, a shell, processes and a seed, and uses bare file names", async () => {
    const script = projectOf(
      `import ctypes, locale, multiprocessing, os, random, sqlite3, ssl, subprocess, sys, zoneinfo, greet
if __name__ == "__main__":
    locale.setlocale(locale.LC_ALL, "")
    zoneinfo.ZoneInfo("Asia/Seoul")
    with multiprocessing.get_context("spawn").Pool(1) as pool:
        print(pool.map(abs, [-1]), sys.argv[1:], input(), open("kept").read(), open("data/deep/b").read(), flush=True)
    subprocess.run("greet && cat deep/b", shell=True, check=True)
    print(open("replaced", "w").write("new"), open("/out/appended", "a").write("+"))
    os.makedirs("deep/more", exist_ok=True)
    open("deep/more/é", "w").write(str(random.random()))`,
      "greet",
      "backport",
    );
    const run = await load(script, { files: folderOf({ kept: "k", replaced: "old", appended: "a", "deep/b": "b" }) });
    const [first, again, other] = [1, 1, 2].map((seed) => ({ args: ["x y"], stdin: "in", seed: taskSeed(seed) }));
    const result = await run(first);
    expect(result).to.include({ ending: 0, log: "", stdout: "[1] ['x y'] in k b\nhello\nb3 1\n" });
    expect(result.files)
      .to.have.keys("replaced", "appended", "deep/more/é")
      .and.include({ replaced: "new", appended: "a+" });
    expect(await run(again)).to.deep.equal(result);
    expect((await run(other)).files).to.not.deep.equal(result.files);
  });

  it("opencv-python gets the system libraries that it links to", async () => {
    const text = `${header('dependencies = ["opencv-python==4.12.0.88"]')}import cv2, numpy
print(cv2.resize(numpy.ones((2, 2)), (4, 3)).shape)`;
    const run = await load(scriptOf(text), {});
    expect(await run()).to.include({ ending: 0, log: "", stdout: "(3, 4)\n" });
  });

  it("a saved image with Python can be the base, and a failure shows the script's own traceback", async () => {
    const { config, layers } = await buildPythonImage(scriptOf(""), {});
    const base = bench.folder();
    await writeLayout(base, "base", config, layers);
    for (const layer of layers) await writeFile(join(base, blobPath(layer.digest)), layer.open());
    const run = await load(projectOf("import greet\ngreet.main()\n1 / 0", "greet"), { base });
    const { ending, stdout, log } = await run();
    expect([ending, stdout]).to.deep.equal([1, "hello\n"]);
    expect(log).to.match(/^Traceback.*\n {2}File "\/app\/main.py", line 3/);
  });
});

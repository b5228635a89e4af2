import { createHash } from "node:crypto";
import { symlinkSync, utimesSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { constants, gunzipSync, zstdCompressSync } from "node:zlib";
import { expect } from "chai";
import { unpackTar } from "modern-tar";
import { inspectBase } from "../src/node/images/base.ts";
import { pythonVersionOf, readEnvironment } from "../src/node/images/environment.ts";
import { buildContainerProgram } from "../src/node/images/program.ts";
import { buildPythonImage } from "../src/node/images/python.ts";
import { configOf, readImage } from "../src/node/images/read.ts";
import { targetOf } from "../src/node/images/target.ts";
import { unzstd } from "../src/node/images/zstd.ts";
import { indexVariables } from "../src/node/requirements/uv.ts";
import { containerTraits, decodeContainerProgram } from "../src/runtimes/container-program.ts";
import { httpStorage } from "../src/storage/http/http-storage.ts";
import { Bench, noise } from "./storage/helpers.ts";
import { fixturesOf, header, metadata, refusal } from "./support/images.ts";

const bench = new Bench();
const environment = { ...process.env };
before(() => {
  Object.assign(process.env, { XDG_CACHE_HOME: bench.folder(), MAMBA_EXE: join(bench.folder(), "micromamba") });
});
after(async () => {
  for (const name of ["XDG_CACHE_HOME", "MAMBA_EXE", "CONDA_CHANNEL_ALIAS"]) delete process.env[name];
  Object.assign(process.env, environment);
  await bench.clean();
});

const { baseOf, folderOf, scriptOf } = fixturesOf(bench);
const python311 = () => baseOf({ "usr/local/bin/python3.11": "", ...metadata("numpy", "2.1") });

describe("Python images: what a script declares", () => {
  const versionFor = async (specifier: string, given?: string) =>
    pythonVersionOf(
      await readEnvironment({ path: "a.py", header: `requires-python = "${specifier}"`, isImplicit: false }),
      given,
    );

  it("selects a Python version that requires-python allows", async () => {
    const chosen = {
      ...{ ">=3.9": "3.12", ">=3.13": "3.13", ">3.12": "3.12", "<3.12": "3.11", "==3.10.*": "3.10", "~=3.10": "3.12" },
      ...{ "~=3.11.4": "3.11", ">=3.10, !=3.12.*, <3.13": "3.11", "==3.14": "3.14", "<=3.9.7": "3.9" },
    };
    for (const [specifier, version] of Object.entries(chosen))
      expect(await versionFor(specifier), specifier).to.equal(version);
    expect(await versionFor(">=3.9", "3.14")).to.equal("3.14");
    expect(await refusal(versionFor(">=3.13", "3.11"))).to.include("requires Python >=3.13");
    expect(await refusal(versionFor(">=4"))).to.include("requires Python >=4");
  });

  it("is refused if it is invalid, or names another channel or an option of micromamba", async () => {
    const cases = [
      ["dependencies = [", "is invalid"],
      ['requires-python = "new"', "not a version specifier"],
      ['dependencies = ["--index-url=x"]', "not a requirement"],
      ['tool.conun.conda = ["bioconda::bwa"]', "not a package of conda-forge"],
      ['tool.conun.conda = ["--file=x"]', "not a package of conda-forge"],
      ['tool.conun.comda = ["ffmpeg"]', "only the keys conda and cuda"],
    ] as const;
    for (const [line, words] of cases) {
      expect(await refusal(buildContainerProgram(scriptOf(header(line)))))
        .to.match(/^IMAGE_BUILD_FAILED/)
        .and.include(words);
    }
  });

  it("fetches micromamba in place of an old one, and refuses another file", async () => {
    writeFileSync(process.env.MAMBA_EXE, "#!/bin/sh\necho 2.8.1", { mode: 0o755 });
    const mirror = createServer((_, response) => response.end("another program"));
    await new Promise((resolve) => mirror.listen(0, "127.0.0.1", resolve));
    process.env.CONDA_CHANNEL_ALIAS = `http://127.0.0.1:${mirror.address().port}`;
    const error = await buildContainerProgram(scriptOf("print(1)")).catch((reason) => reason);
    mirror.close();
    expect(error.message).to.match(/conda-forge.*micromamba-2\.9.* is not the expected file/);
    expect(error.hint).to.match(/^Install micromamba .* --base/);
  });

  it("gets a warning if its header has trailing spaces", async () => {
    const notices = [];
    const script = scriptOf(header('dependencies = ["absent"]').replaceAll("\n", " \n"));
    await buildPythonImage(script, { base: await python311(), onNotice: (text) => notices.push(text) });
    expect(notices.join()).to.match(/^warning: the header of .* is ignored.*trailing spaces/);
  });

  it("passes pip's index to uv, unless uv has its own", () => {
    const pip = { PIP_CONFIG_FILE: "/dev/null", PIP_INDEX_URL: "https://me:a%40b@index.example/simple" };
    expect(indexVariables(pip)).to.deep.equal({ UV_DEFAULT_INDEX: "https://me:a%40b@index.example/simple/" });
    expect(indexVariables({ ...pip, UV_DEFAULT_INDEX: "https://own.example" })).to.deep.equal({});
    expect(indexVariables({ PIP_CONFIG_FILE: "/dev/null" })).to.deep.equal({});
  });
});

describe("Python images: the target", () => {
  it("follows the pool's machines that are large enough", () => {
    const desktop = { platform: "linux/amd64", threads: 8, memory: 16, gpus: [] };
    const spark = {
      platform: "linux/arm64",
      threads: 20,
      memory: 128,
      gpus: [{ memory: 128 }],
      nvidia: { driver: 580 },
    };
    const older = { ...desktop, gpus: [{ memory: 8 }], nvidia: { driver: 550 } };
    const target = (...given) =>
      Object.values(targetOf(...given))
        .join(" ")
        .trim();
    expect(target([spark], {})).to.equal("linux/arm64");
    expect(target([spark, desktop], {})).to.equal("linux/amd64");
    expect(target([spark, desktop], {}, 64)).to.equal("linux/arm64");
    expect(target([spark, older], { gpus: 1 })).to.equal("linux/amd64 12.8");
    expect(target([spark, older], { gpuMemory: 24 })).to.equal("linux/arm64 13.0");
    expect(target([spark, older], { gpus: 1, platform: "linux/arm64" })).to.equal("linux/arm64 13.0");
    expect(target([{ ...desktop, platform: "plan9/mips" }], {})).to.equal("");
  });
});

describe("Python images: compressed data", () => {
  it("reads every frame of zstd, wherever its chunks end", async () => {
    const parts = [Buffer.from("short"), Buffer.alloc(0), Buffer.alloc(400_000), noise(140_000, 1), noise(300, 2)];
    const frames = parts.map((part, at) =>
      zstdCompressSync(part, { params: { [constants.ZSTD_c_checksumFlag]: at % 2 } }),
    );
    const skippable = Buffer.from("502a4d1802000000ffff", "hex");
    const packed = Buffer.concat([...frames.toSpliced(1, 0, skippable), skippable]);
    async function* chunks(bytes, size) {
      for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
    }
    for (const size of [101, 2 ** 20]) {
      expect((await buffer(unzstd(chunks(packed, size)))).equals(Buffer.concat(parts))).to.equal(true);
    }
    expect(await refusal(buffer(unzstd(chunks(packed.subarray(0, -50), 4096))))).to.include("not valid zstd");
  });
});

describe("Python images: on a base image", () => {
  it("needs the CUDA version of its packages, if it has a GPU", async () => {
    const base = await baseOf({ "usr/local/bin/python3.11": "", ...metadata("torch", "2.9.0+cu130") });
    const cudaWith = async (gpus) => {
      const { bytes } = await buildContainerProgram(scriptOf("print(1)"), { base, gpus });
      return containerTraits(decodeContainerProgram(bytes)).cuda;
    };
    expect([await cudaWith(1), await cudaWith(0)]).to.deep.equal(["13.0", undefined]);
  });

  it("finds the first Python on the PATH, and the packages that no upper layer removed", async () => {
    const path = await baseOf(
      { "usr/bin/python3.13": "", ...metadata("other", "1", "usr/lib/python3.13/site-packages") },
      { "usr/local/bin/python3.1": "", "usr/local/bin/python3.11": "", ...metadata("NumPy", "1.0") },
      { "usr/local/lib/python3.11/site-packages/.wh.NumPy-1.0.dist-info": "", ...metadata("NumPy", "2.1") },
    );
    expect(await inspectBase(await readImage(path), {})).to.deep.include({
      ...{ python: "/usr/local/bin/python3.11", version: "3.11", libc: "manylinux_2_28" },
      distributions: [{ name: "numpy", version: "2.1", extras: [] }],
    });
  });

  it("chooses wheels for the image's own glibc", async () => {
    const cases = [
      ["usr/lib/x86_64-linux-gnu/libc.so.6", "GNU C Library (Debian) stable release version 2.36.", "2_36"],
      ["usr/lib64/libc.so.6", "GNU C Library stable release version 2.99.", "2_40"],
      ["lib/x86_64-linux-gnu/libc-2.31.so", "", "2_31"],
      ["lib64/libc-2.27.so", "", "2_17"],
    ];
    for (const [name, content, version] of cases) {
      const image = await readImage(await baseOf({ "usr/bin/python3.12": "", [name]: content }));
      expect((await inspectBase(image, {})).libc).to.equal(`manylinux_${version}`);
    }
  });

  it("reads metadata that follows another file and spans several chunks", async () => {
    const long = Object.entries(metadata("numpy", "2.1")).map(([name, text]) => [name, text.padEnd(2 ** 21)]);
    const path = await baseOf({ "usr/local/bin/python3.11": "program", ...Object.fromEntries(long) });
    expect((await inspectBase(await readImage(path), {})).distributions).to.have.length(1);
  });

  it("adds the files and the script with only the modules that it imports", async () => {
    const text = `${header('dependencies = ["NumPy", "conun"]')}from lab import tools`;
    const script = scriptOf(text, { "lab/tools.py": "", "unrelated.py": "" });
    const files = folderOf({ "deep/run.sh": "#!/bin/sh", empty: "", large: noise(2 ** 21 + 1, 1) });
    symlinkSync("empty", join(files, "linked"));
    const { config, layers } = await buildPythonImage(script, { base: await python311(), files });
    const [, data, app] = await Promise.all(layers.map((layer) => buffer(layer.open())));
    const tars = [data as Buffer, gunzipSync(app as Buffer)];
    const entries = (await Promise.all(tars.map((tar) => unpackTar(tar)))).flat();
    const listed = entries.map(({ header }) => `${header.name} ${header.mode?.toString(8)}`);
    expect(listed.filter((line) => !line.startsWith("opt/conun/conun_launch"))).to.deep.equal([
      ...["data/ 755", "data/deep/ 755", "data/deep/run.sh 755", "data/empty 644", "data/large 644", "data/linked 644"],
      ...["opt/ 755", "opt/conun/ 755", "opt/conun/sent 777"],
      ...["app/ 755", "app/lab/ 755", "app/lab/tools.py 644", "app/main.py 644"],
      ...["opt/ 755", "opt/conun/ 755", "opt/conun/sitecustomize.py 644"],
    ]);
    expect(Buffer.compare(entries[4]?.data as Uint8Array, noise(2 ** 21 + 1, 1))).to.equal(0);
    const parsed = await configOf(config);
    expect(parsed.config?.Cmd).to.deep.equal([
      "/usr/local/bin/python3.11",
      "/opt/conun/conun_launch.py",
      "/app/main.py",
    ]);
    expect(parsed.rootfs.diff_ids.slice(1)).to.deep.equal(
      tars.map((tar) => `sha256:${createHash("sha256").update(tar).digest("hex")}`),
    );
  });

  it("gives the same program for the same content, and notices a file that keeps its size and time", async () => {
    const base = await python311();
    const build = async (files: string) => (await buildContainerProgram(scriptOf("print(1)"), { base, files })).bytes;
    const files = folderOf({ weights: "old" });
    utimesSync(join(files, "weights"), 5, 5);
    const first = await build(files);
    expect(await build(folderOf({ weights: "old" }))).to.deep.equal(first);
    writeFileSync(join(files, "weights"), "new");
    utimesSync(join(files, "weights"), 5, 5);
    expect(await build(files)).to.not.deep.equal(first);
  });

  it("uploads under 100 KB after an edit of the script, and refuses files that changed since the build", async () => {
    const { url } = await bench.service();
    let sent = 0;
    const storage = httpStorage({
      url,
      fetch: (address, init) => {
        sent += (init?.body as Uint8Array | undefined)?.length ?? 0;
        return fetch(address, init);
      },
    });
    const options = { base: await python311(), files: folderOf({ weights: noise(2 ** 21, 2) }) };
    await (await buildContainerProgram(scriptOf("print(1)"), options)).publish(storage);
    expect(sent).to.be.above(2 ** 21);
    sent = 0;
    const edited = await buildContainerProgram(scriptOf("print(2)"), options);
    await edited.publish(storage);
    expect(sent).to.be.within(1, 100_000);
    expect(await refusal(edited.publish(storage, { private: true }))).to.include("must be encrypted");
    expect(await refusal(edited.publish(storage, { private: null }))).to.include("private: use true or false");

    const files = folderOf({ weights: "old" });
    const stale = await buildContainerProgram(scriptOf("print(1)"), { ...options, files });
    for (const content of ["new", "longer"]) {
      writeFileSync(join(files, "weights"), content);
      expect(await refusal(stale.publish(storage))).to.match(/^(IMAGE_INVALID|FILES_UNREADABLE)/);
    }
  });

  it("refuses options that contradict each other or the image", async () => {
    const [base, script] = [await python311(), scriptOf("print(1)")];
    const cases = {
      "no Python 3 on its PATH": [script, { base: await baseOf({ "bin/sh": "" }) }],
      "has Python 3.11": [script, { base, python: "3.12" }],
      "requires Python >=3.12": [scriptOf(header('requires-python = ">=3.12"')), { base }],
      "cannot be added to a base": [scriptOf(header('tool.conun.conda = ["ffmpeg"]')), { base }],
      "not a Python script": ["main.js", { base }],
      "not a script": [script, { image: base }],
      "needs an image": [script, { base, command: ["sh"] }],
      "has no command": [undefined, { image: base }],
      "threads: 0": [script, { base, threads: 0 }],
      "gpuMemory: 5": [script, { base, gpus: 0, gpuMemory: 5 }],
    } as const;
    for (const [words, [place, options]] of Object.entries(cases)) {
      expect(await refusal(buildContainerProgram(place, options))).to.include(words);
    }
  });

  it("runs a saved image with a command, files and resources", async () => {
    const options = { image: true, command: ["cat"], files: folderOf({ a: "a" }), threads: 4, gpuMemory: 2 ** 30 };
    const program = decodeContainerProgram((await buildContainerProgram(await python311(), options)).bytes);
    expect(program).to.deep.include({ command: ["/.conun-init", "cat"], threads: 4, gpus: 1, gpuMemoryBytes: 2 ** 30 });
    expect(program.layers).to.have.length(3);
  });
});

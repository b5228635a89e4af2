// Builds with the real micromamba from a channel in a folder, and fetches with the real crane from a registry on loopback.
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "chai";
import { writeChannel } from "../../test/lib/conda-channel.ts";
import { startRegistry } from "../../test/lib/image-registry.ts";
import { buildContainerProgram, buildForTarget } from "../src/node/images/program.ts";
import { Conun } from "../src/node/index.ts";
import { decodeContainerProgram } from "../src/runtimes/container-program.ts";
import { Bench } from "./storage/helpers.ts";
import { Bench as Network } from "./support/bench.ts";
import { containerBench, MIB, readResult, shellTask } from "./support/containers.ts";
import { Layout, refusal, sha256 } from "./support/images.ts";

const bench = new Bench();
after(() => bench.clean());
const layersOf = ({ bytes }) => decodeContainerProgram(bytes).layers;
const digestsOf = (program) => layersOf(program).map(({ digest }) => digest);

describe("the image of an environment.yml", function () {
  this.timeout(600_000);
  const tool = (version, word = version) => ({
    name: "tool",
    version,
    files: {
      "bin/tool": `#!/usr/bin/env bash\necho ${word} "$ACTIVE" "$DECLARED"`,
      "etc/conda/activate.d/tool.sh": "echo noise; cat; export ACTIVE=$CONDA_PREFIX",
      "etc/conda/env_vars.d/tool.json": '{"DECLARED": "yes"}',
    },
  });
  const OTHERS = [
    tool("2.0"),
    { name: "large", files: { "share/large": Buffer.alloc(17 * MIB) } },
    { name: "chatty", files: { "bin/.chatty-post-link.sh": "echo thanks" } },
    { name: "genome", files: { "bin/.genome-post-link.sh": "installBiocDataPackage.sh genome" } },
  ];
  let folder: string;
  let containers: Awaited<ReturnType<typeof containerBench>>;
  let runtime: Awaited<ReturnType<typeof containers.open>>;
  before(async () => {
    folder = bench.folder();
    await writeChannel(join(folder, "own"), [tool("1.0"), ...OTHERS]);
    containers = await containerBench();
    runtime = await containers.open("main");
  });
  after(() => containers.close());

  async function build(packages, options = {}) {
    const env = join(folder, `${crypto.randomUUID()}.yml`);
    const variables = `variables: { OMP_NUM_THREADS: 7, TEXT: "it's $(text)" }`;
    await writeFile(env, `channels: [./own, nodefaults]\ndependencies: [${packages}]\n${variables}`);
    return buildContainerProgram(undefined, { env, command: ["sh", "-c"], ...options });
  }
  async function run(program, script) {
    await program.publish(containers.storage);
    const loaded = await runtime.load(program.bytes, { storage: containers.storage });
    return readResult(await loaded.run(shellTask(script, { stdin: "in\n" })));
  }

  it("is built once for 50 callers, and runs a command with activation, variables and the usual tools", async () => {
    const notices = [];
    const onNotice = (text) => notices.push(text);
    const programs = await Promise.all(Array.from({ length: 50 }, () => build("large, tool=1, tool", { onNotice })));
    expect(new Set(programs.map(({ bytes }) => sha256(bytes))).size).to.equal(1);
    expect(notices.filter((text) => text.startsWith("installing the packages"))).to.have.length(1);
    const script =
      'tool; echo "$OMP_NUM_THREADS $TEXT"; which tool; gzip | zcat | grep i | sed s/i/o/ | awk 1 > result';
    expect(await run(programs[0], script)).to.deep.include({
      stdout: "1.0 /opt/conda yes\n7 it's $(text)\n/opt/conda/bin/tool\n",
      files: { result: "on\n" },
    });
  });

  it("warns a user of the SDK of a command that the image lacks", async () => {
    await using opened = new AsyncDisposableStack();
    const { anvil, deployment, storage } = opened.adopt(await Network.start(), (one) => one.stop());
    const conun = await Conun.connect({ rpc: anvil.url, deployment, storage: storage.url });
    opened.defer(() => conun.close());
    const env = join(folder, "empty.yml");
    await writeFile(env, "dependencies: []");
    const warnings = [];
    const onWarning = (text) => warnings.push(text);
    await conun.buildContainer(env, { env: true, command: ["sh", "-c", "echo -e a"], onWarning });
    expect(warnings).to.have.length(1);
    expect(warnings[0]).to.match(/^sh is Bash in tasks/);
  });

  it("follows a rebuilt package, and changes only its small layer", async () => {
    const before = digestsOf(await build("large, ./own::tool=1"));
    await writeChannel(join(folder, "own"), [tool("1.0", "new"), ...OTHERS]);
    const after = await build("large, ./own::tool=1");
    expect(digestsOf(after).map((digest) => before.includes(digest))).to.eql([true, true, false, true, true]);
    expect((await run(after, "tool")).stdout).to.equal("new /opt/conda yes\n");
  });

  it("installs an explicit list, and refuses a wrong hash", async () => {
    const env = join(folder, "explicit.txt");
    const buildWith = async (hash) => {
      await writeFile(env, `@EXPLICIT\nown/noarch/tool-2.0-0.tar.bz2${hash}\n`);
      return buildContainerProgram(undefined, { env, command: ["sh", "-c"] });
    };
    expect((await run(await buildWith(""), "tool")).stdout).to.equal("2.0 /opt/conda yes\n");
    expect(await refusal(buildWith(`#${"0".repeat(32)}`))).to.match(/^IMAGE_BUILD_FAILED.*MD5/s);
  });

  it("refuses a package that was rebuilt after its channel was indexed", async () => {
    const index = join(folder, "own", "noarch", "repodata.json");
    await build("tool=2");
    const outdated = await readFile(index);
    await writeChannel(join(folder, "own"), [tool("2.0", "2.1")]);
    await writeFile(index, outdated);
    expect(await refusal(build("tool=2"))).to.include("tool-2.0-0.tar.bz2 has changed");
    await writeChannel(join(folder, "own"), [tool("1.0"), ...OTHERS]);
  });

  it("encrypts what is not from conda-forge", async () => {
    const program = await build("large, ./own::tool=1", { blobKey: (digest) => digest.replace("sha256:", "0x") });
    expect(layersOf(program).map(({ key }) => key !== undefined)).to.eql([false, true, true, true, true]);
  });

  for (const [what, script, code, reason] of [
    [
      "a missing command",
      'echo "reverse: $(rev)"',
      127,
      "a missing command: .*rev: command not found.*Add util-linux to",
    ],
    ["a missing program of its own", "./tool a; echo done", 127, "line 1: ./tool a: command not found.*--files"],
    ["a missing program in a script", "echo './tool; :' >a.sh; bash a.sh", 127, "a.sh: line 1: ./tool: command not"],
    ["a crash under sh -c", `x=$(sh -c 'kill -SEGV $$'); echo done`, 1, "a killed command: .*signal 11"],
    ["a missing command whose error it discards", "absent 2>/dev/null; true", 127, "absent: command not found"],
    ["a killed command", `bash -c 'sh -c "kill -KILL \\$\\$"; true'`, 1, "a killed command"],
    ["a process that is left running", "(sleep 600; echo late) &", 1, "left a process running"],
  ]) {
    it(`fails a script that exits with 0 after ${what}`, async () => {
      const result = await run(await build(""), script);
      expect(result.ending).to.equal(code);
      expect(result.log.trim().split("\n").at(-1)).to.match(new RegExp(reason));
    });
  }

  it("lets a script test for a command, and kill its own process", async () => {
    const script = "command -v rev; sleep 600 & kill $!; sleep 600 & { kill -9 $!; wait $!; } 2>/dev/null; echo done";
    expect(await run(await build(""), script)).to.include({ ending: 0, stdout: "done\n" });
  });

  it("lets a script handle a failure, and keeps its arguments and exit codes", async () => {
    const script = `./tool || echo fallback; bash -c ./tool || echo nested; cat <absent; wait -n
timeout 0.01 sleep 9; echo $?; { timeout -s KILL 0.01 sleep 9; } 2>/dev/null
stop() { kill -9 $1; wait $1; }; sleep 600 & stop $! 2>/dev/null
true | false last; echo $? \${PIPESTATUS[@]}; false last; echo $_ $0 $# $LINENO`;
    const stdout = "fallback\nnested\n124\n1 0 1\nlast sh 0 4\n";
    const result = await run(await build(""), script);
    expect(result, result.log).to.include({ ending: 0, stdout });
  });

  it("activates the environment for each task of a reused container, and still reports a missing command", async () => {
    const program = await build("tool=2");
    await program.publish(containers.storage);
    using loaded = await runtime.load(program.bytes, { storage: containers.storage });
    const task = shellTask("tool; cut -d ' ' -f 22 /proc/1/stat; absent 2>/dev/null; true");
    const first = readResult(await loaded.run(task));
    expect(first.stdout).to.match(/^2.0 \/opt\/conda yes\n\d+\n$/);
    expect(readResult(await loaded.run(task))).to.deep.equal({ ...first, ending: 127 });
  });

  it("can be empty", async () => {
    expect((await run(await build(""), "cat")).stdout).to.equal("in\n");
  });

  it("names missing packages and those with post-link scripts", async () => {
    expect(await refusal(build("tool=3"))).to.match(/^IMAGE_BUILD_FAILED: micromamba.*\.yml.*tool/s);
    expect(await refusal(build("chatty, genome"))).to.include("would lack the content of genome:");
    const notices = [];
    await build("chatty", { onNotice: (text) => notices.push(text) });
    expect(notices.join()).to.include("warning: the post-link scripts of chatty were not run");
  });
});

describe("an image in a registry", function () {
  this.timeout(600_000);
  const { DOCKER_CONFIG } = process.env;
  let registry: Awaited<ReturnType<typeof startRegistry>>;
  after(async () => {
    delete process.env.DOCKER_CONFIG;
    Object.assign(process.env, DOCKER_CONFIG && { DOCKER_CONFIG });
    await registry?.stop();
  });

  it("is fetched with the user's login for the pool's platform, pinned, and cached by digest", async () => {
    const login = bench.folder();
    registry = await startRegistry(login);
    const tag = `${registry.host}/lab/tools:1`;
    const layerOf = (release, architecture) => Buffer.from(`${login} ${release} ${architecture}`);
    const push = (release) => {
      const layout = new Layout(bench);
      const images = ["amd64", "arm64"].map((architecture) => ({
        ...layout.image([layerOf(release, architecture)], architecture),
        platform: { os: "linux", architecture },
      }));
      return registry.crane("push", "--index", layout.index(...images), tag);
    };
    const notices = [];
    const options = { command: ["ls"], target: { platform: "linux/arm64" }, onNotice: (text) => notices.push(text) };
    const build = (image) => buildForTarget(undefined, { ...options, image });
    const pulled = async (image) => digestsOf(await build(image)).slice(0, -1);
    const pinned = await push("old");

    process.env.DOCKER_CONFIG = bench.folder();
    expect(await refusal(build(tag))).to.match(/^IMAGE_INVALID.*UNAUTHORIZED/s);
    process.env.DOCKER_CONFIG = login;
    expect(await refusal(build(`${tag}0`))).to.match(/^IMAGE_INVALID.*MANIFEST_UNKNOWN/s);
    expect(await pulled(tag)).to.eql([sha256(layerOf("old", "arm64"))]);
    expect(notices).to.include(`${tag} is pinned to ${pinned}`);
    await push("new");
    expect(await pulled(tag)).to.eql([sha256(layerOf("new", "arm64"))]);
    await registry.stop();
    expect(await pulled(pinned)).to.eql([sha256(layerOf("old", "arm64"))]);
  });
});

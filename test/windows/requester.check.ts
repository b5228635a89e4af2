// A Windows laptop posts jobs to a Linux lab. Its results are compared with those of a Linux user who has the same files.
// No C is compiled here, because Zig's compiler does not run under Wine.
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { expect } from "chai";
import { at } from "../../scripts/lib/workspace.ts";
import { startRegistry } from "../lib/image-registry.ts";
import { type Computer, type Lab, startLab } from "../lib/lab.ts";
import { testImage } from "../lib/podman.ts";
import { type PackageMirror, startPackageMirror } from "./lib/package-mirror.ts";
import { CONUN, DOWNLOAD, unpackDownload } from "./lib/release.ts";
import { Wine } from "./lib/wine.ts";

const PROFILE = "C:\\users\\홍 길동";
const PROJECT = `${PROFILE}\\내 연구 (2)`;
const CONTAINER = ["--memory", "64", "--yes"];
const utf16 = (text) => Buffer.from(`\uFEFF${text}`, "utf16le");

/** Opens a file as Excel does, so that others can only read it. The further arguments are as in probes.cjs. */
const HOLD_OPEN = `const open = require("Z:/home/tools/koffi.node").load("kernel32.dll")
  .func("intptr_t CreateFileW(str16, uint32, uint32, void *, uint32, uint32, void *, int, int, int, int, int)");
console.log(open(process.argv[1], 0xc0000000, 1, null, 3, 0, null, 0, 0, 0, 0, 0));
setInterval(() => {}, 1000);`;

const FILES = {
  "입력 1/a.txt": "1\r\n2\r\n",
  "입력 1/하위/나 b.txt": "셋\r\n",
  "입력 1/desktop.ini": "",
  "코드/main.py":
    "import random, sys\r\nimport 도구\r\nprint(random.Random(1).random(), 도구.show(sys.stdin), sys.argv)\r\n",
  "코드/도구.py": "def show(file):\r\n    return file.buffer.read()\r\n",
  "코드/Random.py": "raise SystemExit('This is not the standard module.')\r\n",
  "코드/main.mjs": 'import { read } from "./lib/read.mjs";\r\nconsole.log(JSON.stringify([read(), process.argv]));\r\n',
  "코드/lib/read.mjs": 'import fs from "node:fs";\r\nexport const read = () => fs.readFileSync(0, "utf8");\r\n',
  "목록.txt": utf16("가 나\r\nC:\\a\r\n"),
  "범위.csv": "\uFEFFrange\r\n0 100\r\n100 200\r\n",
  "자료/하위/run.sh": "cat; echo $0\n",
  "자료/crlf.sh": "true\r\n",
};

/** The results in a folder by their paths, without its records, which have job ids and prices. */
function resultsIn(folder) {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => relative(folder, join(parentPath, name)))
    .filter((name) => !/^(\.|NOT-FINAL|index\.csv$)/.test(name));
  return Object.fromEntries(files.map((name) => [name, readFileSync(join(folder, name), "utf8")]));
}

describe("a Windows laptop", function () {
  this.timeout(600_000);
  const opened = new AsyncDisposableStack();
  let lab: Lab;
  let wine: Wine;
  let linux: Computer;
  let mirror: PackageMirror;
  const local = (...parts) => join(wine.path(PROJECT), ...parts);
  const options = (more = {}) => ({
    cwd: PROJECT,
    env: {
      ...mirror.env,
      APPDATA: `${PROFILE}\\Roaming`,
      LOCALAPPDATA: `${PROFILE}\\Local`,
      USERPROFILE: PROFILE,
      PATH: DOWNLOAD,
    },
    ...more,
  });
  const conun = (words, more?) => wine.run([CONUN, ...words], options(more));

  function write(name, content) {
    mkdirSync(dirname(local(name)), { recursive: true });
    writeFileSync(local(name), content);
  }

  async function refused(words) {
    const program = wine.start([CONUN, ...words], options());
    expect(await program.ended, program.log).to.not.equal(0);
    return program.log;
  }

  /** Maps on both computers. On Linux, the words have slashes and relative paths. */
  async function mapOnBoth(out, words) {
    const onLinux = words.map((word) => word.replace(`${PROJECT}\\`, "").replaceAll("\\", "/"));
    const [program] = await Promise.all([
      conun(["job", "map", "--out", `${PROJECT}\\${out}`, ...words]),
      linux.run(["conun", "job", "map", "--out", out, ...onLinux]),
    ]);
    const results = resultsIn(local(out));
    expect(results).to.eql(resultsIn(join(linux.folder, out)));
    return { results, log: program.log };
  }

  before(async () => {
    const opening = [startLab(), Wine.start(), startPackageMirror()].map(async (one) => opened.use(await one));
    await Promise.allSettled(opening);
    [lab, wine, mirror] = await Promise.all(opening);
    [linux] = await Promise.all([
      lab.user("bob"),
      lab.desktop("pc", await lab.invite("desktops --worker --machines 1")),
    ]);
    unpackDownload(wine);
    for (const [name, content] of Object.entries(FILES)) write(name, content);
    write("primes.wasm", readFileSync(at("examples/primes/primes.wasm")));
    await testImage(local("이미지 1"));
    cpSync(local(), linux.folder, { recursive: true });
  });
  after(() => opened.disposeAsync());

  it("logs in with an invitation that PowerShell has saved", async () => {
    write("invitation.txt", utf16(`${await lab.invite("ada")}\r\n`));
    const { out } = await wine.run(
      ["C:\\windows\\system32\\cmd.exe", "/c", "conun", "login", "<invitation.txt"],
      options(),
    );
    expect(out).to.include("as ada");
  });

  it("builds no image, and names WSL and --image before any download or payment", async () => {
    write("e.yml", "dependencies: [samtools]\r\n");
    write("p.toml", "budget = 5\r\nfolder = '입력 1'\r\n[[step]]\r\nprogram = '코드\\main.py'\r\nnative = true\r\n");
    for (const words of [
      ["job", "map", "코드\\main.py", "입력 1", "--native", "--yes"],
      ["job", "run", "--env", "e.yml", "--yes", "--", "samtools"],
      ["pipeline", "run", "p.toml", "--yes"],
    ]) {
      expect(await refused(words)).to.match(/IMAGE_BUILD_FAILED.*WSL.*--image/s);
    }
    expect(mirror.requests).to.eql([]);
    expect((await conun(["job", "list"])).out).to.not.include("0x");
  });

  it("maps a Python script over a folder", async () => {
    const { results } = await mapOnBoth("결과 1", [`${PROJECT}\\코드\\main.py`, ".\\입력 1\\", "--yes"]);
    expect(results).to.have.keys("a.txt", "하위/나 b.txt");
    expect(results["a.txt"]).to.include("b'1\\r\\n2\\r\\n'");
  });

  it("maps a JavaScript script with imports over a list, and takes a single input from a pipe", async () => {
    const { results } = await mapOnBoth("결과 2", ["코드\\main.mjs", "--lines", "목록.txt", "--yes"]);
    expect(Object.values(results).map((text) => JSON.parse(text)[0])).to.eql(["가 나", "C:\\a"]);
    const { out } = await conun(["job", "run", "코드\\main.mjs", "--yes"], { input: "하나" });
    expect(JSON.parse(out)[0]).to.equal("하나");
  });

  it("posts a C program with a table, and gets its results later, joined at the root of a drive", async () => {
    const { out } = await conun(["job", "map", "primes.wasm", "범위.csv", "--header-line", "1", "--yes", "--no-wait"]);
    const [id] = /0x\w+/.exec(out);
    await conun(["job", "get", id, "--out", "결과 3", "--join", "C:\\표.csv"]);
    expect(readFileSync(wine.path("C:\\표.csv"), "utf8")).to.match(/0 100,25,ok\n100 200,\d+,ok/);
  });

  it("runs a saved image privately over the files of a table, renames what Windows cannot hold, and shows logs", async () => {
    write("표.csv", `\uFEFFfile\r\n입력 1\\a.txt\r\n${PROJECT}\\입력 1\\하위\\나 b.txt\r\n`);
    const script =
      "cd /out; cat {file} >{file/.}.copy; for name in X x nul.txt c:d; do echo $name >$name; done; echo 로그 >&2";
    const map = [
      "job",
      "map",
      "표.csv",
      "--image",
      `${PROJECT}\\이미지 1`,
      "--private",
      "--placeholders",
      "--out",
      "결과 4",
    ];
    const { log } = await conun([...map, ...CONTAINER, "--", "sh", "-c", script]);
    const others = { X: "X\n", "x~2": "x\n", "%6Eul.txt": "nul.txt\n", "c%3Ad": "c:d\n" };
    expect(resultsIn(local("결과 4", "0.out"))).to.eql({ "a.copy": "1\r\n2\r\n", ...others });
    expect(resultsIn(local("결과 4", "1.out"))).to.eql({ "나 b.copy": "셋\r\n", ...others });
    expect((await conun(["job", "logs", /job (0x\w+)/.exec(log)[1], "1"])).out).to.include("로그");
  });

  it("runs a registry's image with its files, and resumes the folder with a new input", async () => {
    mkdirSync(join(wine.path(PROFILE), ".docker"));
    const login = join(linux.folder, ".docker");
    mkdirSync(login);
    const registry = await startRegistry(login);
    opened.defer(registry.stop);
    cpSync(join(login, "config.json"), join(wine.path(PROFILE), ".docker", "config.json"));
    const channel = `${mirror.env.CONDA_CHANNEL_ALIAS}/conda-forge`;
    writeFileSync(join(wine.path(PROFILE), ".condarc"), `mirrored_channels:\n  conda-forge: [${channel}]\n`);
    const tag = `${registry.host}/lab/tools:1`;
    await registry.crane("push", local("이미지 1"), tag);
    const words = ["입력 1", "--image", tag, "--files", ".\\자료", ...CONTAINER, "--", "sh"];
    const { results } = await mapOnBoth("결과 5", [...words, "/data/하위/run.sh"]);
    expect(results["a.txt"]).to.equal("1\r\n2\r\n/data/하위/run.sh\n");

    write("입력 1/0.txt", "new ");
    const { log } = await conun(["job", "map", "--out", "결과 5\\", ...words, "/data/하위/run.sh"]);
    expect(log).to.include("1/1 results in");
    expect(resultsIn(local("결과 5"))).to.eql({ ...results, "0.txt": "new /data/하위/run.sh\n" });
    const estimate = ["job", "estimate", ...words, "/data/crlf.sh"];
    expect(await refused(estimate)).to.include("CRLF");
  });

  it("names the cause if another program keeps its table open, and writes the table afterwards", async () => {
    const map = [
      "job",
      "map",
      "입력 1",
      "--image",
      "이미지 1",
      "--out",
      "결과 6",
      "--join",
      "열린 표.csv",
      ...CONTAINER,
      "--",
    ];
    await conun([...map, "wc", "-c"]);
    const excel = wine.start(["Z:\\home\\tools\\node.exe", "-e", HOLD_OPEN, "열린 표.csv"], options());
    await excel.line();
    expect(await refused([...map, "cat"]).finally(() => excel.end())).to.include("Excel");
    await conun([...map, "cat"]);
    expect(readFileSync(local("열린 표.csv"), "utf8")).to.include("셋");
  });

  it("refuses inputs whose results it cannot tell apart, and a forbidden name, before payment", async () => {
    for (const name of ["A.txt", "a.txt"]) write(`twins/${name}`, name);
    const map = ["job", "map", "--image", "이미지 1", "--out", "결과 7", ...CONTAINER];
    expect(await refused([...map, "twins", "--", "cat"])).to.include("the same name");
    expect(await refused([...map, "입력 1", "--join", "12:00.csv", "--", "cat"])).to.include("does not allow");
    expect(existsSync(local("결과 7"))).to.equal(false);
  });
});

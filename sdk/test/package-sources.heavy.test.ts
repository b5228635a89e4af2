// The real uv, with a public and a private index on loopback that have different packages under the same names.
import { createHash, randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { createServer } from "node:http";
import { dirname, join } from "node:path";
import { buffer } from "node:stream/consumers";
import { pathToFileURL } from "node:url";
import { gunzipSync } from "node:zlib";
import { expect } from "chai";
import { strToU8, zipSync } from "fflate";
import { readInstalled, torchFlags } from "../src/node/images/installed.ts";
import { buildPythonImage } from "../src/node/images/python.ts";
import { findDeclaration } from "../src/node/requirements/declared.ts";
import { packagesFor } from "../src/node/requirements/packages.ts";
import { findUv } from "../src/node/requirements/uv.ts";
import { Bench } from "./storage/helpers.ts";
import { fixturesOf, header, metadata, refusal } from "./support/images.ts";

const bench = new Bench();
const { baseOf, folderOf, scriptOf } = fixturesOf(bench);

function release(origin, name, version, { requires = "", year = 2020 } = {}) {
  const code = `"<${origin} ${name} ${version}>"`;
  const info = `${name}-${version}.dist-info`;
  const files = {
    [`${name}.py`]: code,
    [`${info}/METADATA`]: `Metadata-Version: 2.1\nName: ${name}\nVersion: ${version}\n${requires && `Requires-Dist: ${requires}\n`}`,
    [`${info}/WHEEL`]: "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
    [`${info}/RECORD`]: `${name}.py,sha256=${createHash("sha256").update(code).digest("base64url")},${code.length}\n`,
  };
  const bytes = zipSync(Object.fromEntries(Object.entries(files).map(([path, text]) => [path, strToU8(text)])));
  return { origin, name, version, year, info, files, bytes, filename: `${name}-${version}-py3-none-any.whl` };
}
const PUBLIC = release("public", "lab", "1.0");
const PRIVATE = release("private", "lab", "1.0");
const USER = release("public", "user", "1.0", { requires: "lab" });
const STRICT = release("public", "strict", "1.0", { requires: "lab>=2" });
const FOR_GPUS = [
  release("public", "learn", "1.0", { requires: "nvidia-cuda-runtime-cu12" }),
  release("public", "learn", "2.0", { requires: "nvidia-cuda-runtime" }),
  release("public", "nvidia_cuda_runtime_cu12", "12.8"),
  release("public", "nvidia_cuda_runtime", "13.2"),
];
const RELEASES = [...FOR_GPUS, STRICT, PUBLIC, PRIVATE, USER, release("public", "lab", "2.0", { year: 2025 })];

describe("the sources of Python packages", function () {
  this.timeout(600_000);
  const environment = { ...process.env };
  // Layers are cached by their indexes' URLs, and a port can come up again.
  const run = randomUUID();
  let requests = 0;
  let notices = [];
  const onNotice = (text) => notices.push(text);
  const server = createServer(({ url, headers }, response) => {
    requests++;
    const [, , origin, name, file] = url.split("/");
    if (origin === "private" && headers.authorization !== `Basic ${btoa("me:hunter2")}`) {
      return response.writeHead(401).end();
    }
    const found = RELEASES.filter((one) => one.origin === origin && one.name === name.replaceAll("-", "_"));
    if (found.length === 0) return response.writeHead(404).end();
    if (file) return response.end(found.find(({ filename }) => filename === file).bytes);
    const files = found.map(({ filename, year }) => ({
      filename,
      url: filename,
      hashes: {},
      "upload-time": `${year}-01-01T00:00:00Z`,
    }));
    response.setHeader("content-type", "application/vnd.pypi.simple.v1+json");
    response.end(JSON.stringify({ meta: { "api-version": "1.1" }, name, files }));
  });
  const urlOf = (origin, login = "") => `http://${login}127.0.0.1:${server.address().port}/${run}/${origin}`;
  const secret = (password = "hunter2") => urlOf("private", `me:${password}@`);

  before(async () => {
    await findUv({});
    await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  });
  after(async () => {
    await new Promise((resolve) => server.close(resolve));
    await bench.clean();
  });
  beforeEach(() => {
    notices = [];
    for (const name of Object.keys(process.env)) if (/^(PIP_|UV_|CONUN_PYPI)/.test(name)) delete process.env[name];
    Object.assign(process.env, { PIP_CONFIG_FILE: "/dev/null", PIP_INDEX_URL: urlOf("public"), no_proxy: "127.0.0.1" });
  });
  afterEach(() => {
    for (const name of Object.keys(process.env)) if (!(name in environment)) delete process.env[name];
    Object.assign(process.env, environment);
  });

  /** The releases in these files, which must not hold the password. */
  function releasesIn(contents) {
    const text = Buffer.concat(contents).toString();
    expect(`${text}${notices}`.includes("hunter2")).to.equal(false);
    return [...new Set(text.match(/(?<=<)(public|private) [\w .]+(?=>)/g))].sort().join(", ");
  }
  async function image(script, options = {}) {
    const { layers } = await buildPythonImage(script, { onNotice, ...options });
    return releasesIn(await Promise.all(layers.slice(1).map(async (layer) => gunzipSync(await buffer(layer.open())))));
  }
  async function sandbox(script, module = "lab") {
    const packages = await packagesFor(await findDeclaration(script), [{ module, names: [], place: "top" }], {
      onNotice,
    });
    return releasesIn([...packages.files.values()]);
  }
  const declaring = (lines, beside = {}) => scriptOf(header('dependencies = ["lab"]', ...lines), beside);
  const explicit = () => [
    `tool.uv.index = [{ name = "ours", url = "${secret()}", explicit = true }]`,
    'tool.uv.sources.lab.index = "ours"',
  ];

  it("image: suit the CUDA version of the header, or else of the pool", async () => {
    const built = (cuda, ...lines) =>
      image(scriptOf(header('dependencies = ["learn"]', ...lines)), { gpus: 1, target: { cuda } });
    expect(await built("12.8")).to.include("learn 1.0");
    expect(await built("12.8", 'tool.conun.cuda = "13.0"')).to.include("learn 2.0");
    expect(await refusal(built("11.8"))).to.include("packages for CUDA 11.8");
  });

  for (const build of [image, sandbox]) {
    it(`${build.name}: follow the header's indexes, sources and settings`, async () => {
      const cases = [
        [explicit(), "private lab 1.0"],
        [["[[tool.uv.index]]", `url = "${secret()}"`], "private lab 1.0"],
        [["[[tool.uv.index]]", `url = "${secret()}"`, "default = true"], "private lab 1.0"],
        [[`tool.uv.sources.lab.path = "our wheels/${PRIVATE.filename}"`], "private lab 1.0"],
        [[`tool.uv.sources.lab.url = "${secret()}/lab/${PRIVATE.filename}"`], "private lab 1.0"],
        [['tool.uv.exclude-newer = "2024-01-01T00:00:00Z"'], "public lab 1.0"],
        [['tool.uv.constraint-dependencies = ["lab<2"]'], "public lab 1.0"],
        [['tool.uv.override-dependencies = ["lab==1.0"]'], "public lab 1.0"],
        [['tool.uv.cache-dir = "cache"'], "public lab 2.0"],
      ];
      for (const [lines, expected] of cases) {
        const script = declaring(lines, { [`our wheels/${PRIVATE.filename}`]: PRIVATE.bytes });
        expect(await build(script), lines.join()).to.equal(expected);
      }
      expect(notices.join()).to.match(/warning: .*ignored: tool\.uv\.cache-dir/);
    });

    it(`${build.name}: follow uv's files and variables, also after a build without them`, async () => {
      expect(await build(declaring([]))).to.equal("public lab 2.0");
      const project = { "uv.toml": `index-url = "${secret()}"` };
      expect(await build(declaring([], project))).to.equal("private lab 1.0");
      expect(await build(declaring(['tool.uv.prerelease = "allow"'], project))).to.equal("private lab 1.0");
      const forPip = { "uv.toml": `pip.index-url = "${secret()}"` };
      expect(await build(declaring(["[tool.uv]"], forPip))).to.equal("private lab 1.0");
      process.env.UV_CONFIG_FILE = join(folderOf(project), "uv.toml");
      expect(await build(declaring(["[tool.uv]"]))).to.equal("private lab 1.0");
      delete process.env.UV_CONFIG_FILE;
      process.env.UV_INDEX = secret();
      expect(await build(declaring([]))).to.equal("private lab 1.0");
    });

    it(`${build.name}: are refused with an invalid setting, a wrong password or source code`, async () => {
      expect(await refusal(build(declaring(['tool.uv.exclude-newer = "once"'])))).to.include("exclude-newer");
      const locked = declaring([`tool.uv.index = [{ name = "locked", url = "${secret("hunter3")}" }]`]);
      expect(await refusal(build(locked)))
        .to.include("401")
        .and.not.include("hunter");
      const script = declaring(['tool.uv.sources.lab = { path = "lab", editable = true }'], {
        "lab/pyproject.toml":
          'project = { name = "lab", version = "1" }\nbuild-system = { requires = [], build-backend = "own", backend-path = ["."] }',
        "lab/own.py": 'open("built", "w")',
      });
      expect(await refusal(build(script))).to.match(/disabled/);
      expect(existsSync(join(dirname(script), "lab/built"))).to.equal(false);
    });
  }

  it("sandbox: apply to a dependency although another package is left out", async () => {
    const script = scriptOf(header('dependencies = ["user", "absent", "lab"]', ...explicit()));
    expect(await sandbox(script, "user")).to.equal("private lab 1.0, public user 1.0");
    expect(notices[0]).to.match(/^warning: absent is left out/);
  });

  it("sandbox: stay those of pip if it has its own, and unused settings are named", async () => {
    const wheels = folderOf({ [PRIVATE.filename]: PRIVATE.bytes });
    Object.assign(process.env, { PIP_FIND_LINKS: wheels, PIP_NO_INDEX: "1", UV_DEFAULT_INDEX: urlOf("public") });
    expect(await sandbox(declaring([]))).to.equal("private lab 1.0");
    expect(notices.splice(0)[0]).to.match(/^warning: uv's indexes are not used/);
    await sandbox(declaring(["[tool.uv]"]));
    expect(notices[0]).to.match(/^warning: .*without pip's setting find-links, no-index$/);
  });

  it("sandbox: another script's header gives only what is imported", async () => {
    const declaration = await findDeclaration(scriptOf(header('dependencies = ["numpy", "lab"]')));
    const { files } = await packagesFor(
      declaration,
      [{ module: "numpy", names: [], place: "top" }],
      { onNotice },
      true,
    );
    expect(files.size).to.equal(0);
    expect(notices.join()).to.match(/^left out .*: lab$/);
  });

  it("image: has no password from the header of a module", async () => {
    expect(await image(scriptOf("import train", { "train.py": header(...explicit()) }))).to.equal("");
  });

  it("image: is found again without a request, also with a new password", async () => {
    process.env.UV_DEFAULT_INDEX = secret();
    await image(declaring([]));
    requests = 0;
    process.env.UV_DEFAULT_INDEX = secret("rotated");
    expect(await image(declaring([]))).to.equal("private lab 1.0");
    expect(requests).to.equal(0);
  });

  describe("that a Python caller has installed", () => {
    function listOf(packages, cuda = null) {
      const listed = packages.map(({ name, version, info, files, url, conda, isRequired = true }) => {
        const site = folderOf({ ...files, [`${info}/INSTALLER`]: "pip\n" });
        return { name, version, url, conda, isRequired, metadata: join(site, info) };
      });
      const file = "conun-installed.json";
      return join(folderOf({ [file]: JSON.stringify({ packages: listed, cuda }) }), file);
    }
    const installed = (packages, options = {}) => image(scriptOf(""), { requirements: listOf(packages), ...options });

    it("keep their versions, and are found again without a request", async () => {
      expect(await installed([PUBLIC, USER])).to.equal("public lab 1.0, public user 1.0");
      requests = 0;
      notices = [];
      await installed([PUBLIC, USER]);
      expect({ requests, notices }).to.deep.equal({ requests: 0, notices: [] });
    });

    it("keep versions that conflict with each other", async () => {
      expect(await installed([PUBLIC, STRICT])).to.equal("public lab 1.0, public strict 1.0");
    });

    it("are never replaced by a public package of the same name", async () => {
      expect(await refusal(installed([PRIVATE, USER]))).to.match(/^REQUIREMENTS_UNMET.*same name: lab/);
      const wheel = join(folderOf({ [PRIVATE.filename]: PRIVATE.bytes }), PRIVATE.filename);
      expect(await installed([{ ...PRIVATE, url: pathToFileURL(wheel) }])).to.equal("private lab 1.0");
      expect(await installed([PRIVATE, USER].map((one) => ({ ...one, isRequired: false })))).to.equal("");
      process.env.UV_INDEX = secret();
      expect(await installed([PRIVATE, USER])).to.equal("private lab 1.0, public user 1.0");
    });

    it("are left out with a warning if no index has them, unless tasks need them", async () => {
      const local = release("private", "user", "1.0+ours");
      for (const _ of ["built", "cached"]) {
        notices = [];
        expect(await installed([PUBLIC, { ...local, isRequired: false }])).to.equal("public lab 1.0");
        expect(notices.at(-1)).to.match(/^warning: .*user is 1.0\+ours here and missing on workers$/);
      }
      expect(await refusal(installed([PUBLIC, local]))).to.match(/^REQUIREMENTS_UNMET.*user==1.0\+ours/s);
    });

    it("are only compared with those of a base image", async () => {
      const base = await baseOf({ "usr/local/bin/python3.11": "", ...metadata("lab", "3.0") });
      expect(await installed([PUBLIC, USER], { base })).to.equal("");
      expect(notices.join()).to.include("lab is 1.0 here and 3.0 on workers, user is 1.0 here and missing");
    });

    it("keep their build of PyTorch, unless it cannot use the job's GPUs", async () => {
      const plan = async (torch, gpus, cuda) => {
        const { listed, conda } = await readInstalled({ path: listOf([torch], cuda) }, { gpus });
        return [...conda, ...listed.map(({ text }) => text), ...torchFlags(listed)].join(" ");
      };
      const wheel = release("public", "torch", "2.9.0+cpu");
      const conda = { ...release("public", "torch", "2.9.0"), conda: "pytorch==2.9.0" };
      expect(await plan(wheel, 0)).to.equal("torch==2.9.0+cpu --torch-backend=cpu");
      expect(await plan(wheel, 1)).to.equal("torch==2.9.0");
      expect(await plan(conda, 0)).to.equal("pytorch==2.9.0");
      expect(await plan(conda, 1)).to.equal("torch==2.9.0");
      expect(await plan(conda, 1, "12.9")).to.equal("pytorch==2.9.0");
    });
  });

  describe("last, because the fetched Python stays in use", () => {
    it("sandbox: need no installed Python", async () => {
      delete process.env.CONUN_PYTHON;
      process.env.PATH = "/nowhere";
      expect(await sandbox(declaring([]))).to.equal("public lab 2.0");
    });
  });
});

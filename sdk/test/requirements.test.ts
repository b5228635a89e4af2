import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { strToU8, zipSync } from "fflate";
import { findDeclaration, withoutHeaderSecrets } from "../src/node/requirements/declared.ts";
import { packagesFor } from "../src/node/requirements/packages.ts";
import { PROVIDED } from "../src/node/requirements/provided.ts";
import { satisfies } from "../src/node/requirements/versions.ts";
import { foreignImports, pythonNeeds } from "../src/scripts/python-needs.ts";

const wheels = new Map();
function publish(name, version, files, requires = [], tag = "py3-none-any") {
  const metadata = [
    `Metadata-Version: 2.1\nName: ${name}\nVersion: ${version}`,
    ...requires.map((one) => `Requires-Dist: ${one}`),
  ];
  const info = { METADATA: `${metadata.join("\n")}\n`, WHEEL: `Wheel-Version: 1.0\nTag: ${tag}\n` };
  const all = [
    ...Object.entries(files),
    ...Object.entries(info).map(([file, text]) => [`${name}-${version}.dist-info/${file}`, text]),
  ];
  wheels.set(
    `${name}-${version}-${tag}.whl`,
    zipSync(Object.fromEntries(all.map(([path, text]) => [path, strToU8(text)]))),
  );
}
publish(
  "greet",
  "1.0",
  {
    "greet/__init__.py": "from . import core",
    "greet/core.py": "import textwrap, words",
    "greet/extra.py": "import pandas",
  },
  ["words>=1", 'speedy; sys_platform != "wasi"', 'modern; python_version >= "3.12"'],
);
for (const version of ["1.0", "2.0"]) publish("words", version, { "words.py": version });
publish("modern", "1.0", { "modern-1.0.data/purelib/modern.py": "", "modern-1.0.data/scripts/run": "" });
publish("fitting", "1.0", { "fitting.py": "" }, ["numpy>=2"]);
publish("slug", "1.0", { "slug.py": "try:\n  import words, regex\nexcept ImportError:\n  pass" });
publish("days", "1.0", { "days.py": "" }, ["python-dateutil>=2.7"]);
publish("dated", "1.0", { "dated.py": "" }, ["numpy<2"]);
publish("speedy", "1.0", { "speedy.so": "" }, [], "cp311-cp311-manylinux2014_x86_64");
publish("disguised", "1.0", { "disguised/fast.so": "" });

describe("the requirements of a Python script", function () {
  this.timeout(60_000);
  let folder: string;
  let asked: string[];
  let notices: string[];
  const environment = { ...process.env };
  const index = createServer((request, response) => {
    const [, kind, name = ""] = (request.url ?? "").split("/");
    asked.push(name);
    if (kind === "files") return void response.end(wheels.get(name));
    const links = [...wheels.keys()].filter((file) => file.startsWith(`${name}-`));
    response
      .setHeader("content-type", "text/html")
      .end(links.map((file) => `<a href="/files/${file}">${file}</a>`).join(""));
  });

  before(() => new Promise((resolve) => index.listen(0, "127.0.0.1", resolve)));
  after(() => new Promise((resolve) => index.close(resolve)));
  beforeEach(async () => {
    [folder, asked, notices] = [await mkdtemp(join(tmpdir(), "conun-requirements-")), [], []];
    for (const name of Object.keys(process.env)) if (/^(PIP_|UV_|CONUN_PYPI)/.test(name)) delete process.env[name];
    const url = `http://127.0.0.1:${(index.address() as AddressInfo).port}/simple`;
    Object.assign(process.env, {
      PIP_CONFIG_FILE: "/dev/null",
      PIP_INDEX_URL: url,
      PIP_NO_CACHE_DIR: "1",
      no_proxy: "127.0.0.1",
    });
  });
  afterEach(async () => {
    for (const name of Object.keys(process.env)) if (!(name in environment)) delete process.env[name];
    Object.assign(process.env, environment);
    await rm(folder, { recursive: true });
  });

  const header = (...lines) =>
    `# /// script\n# dependencies = [\n${lines.map((one) => `#   "${one}",\n`).join("")}# ]\n# ///\n`;
  async function packed(script, requirements?) {
    await writeFile(join(folder, "a.py"), script);
    if (requirements !== undefined) await writeFile(join(folder, "requirements.txt"), requirements);
    const source = strToU8(script);
    const onNotice = (text) => notices.push(text);
    const packages = await packagesFor(
      await findDeclaration(join(folder, "a.py")),
      foreignImports(source, new Map(), []),
      { onNotice },
    );
    const files = [...(packages?.files.keys() ?? [])].filter((path) => !path.includes(".dist-info"));
    return { files, ...pythonNeeds(source, new Map(), [], packages) };
  }
  const refusal = (...given) =>
    packed(...given).then(
      () => "accepted",
      ({ code, message, hint }) => `${code}: ${message} ${hint}`,
    );

  it("come from the header, for the workers' platform, with a warning for what cannot be packed", async () => {
    const { files, science, imports } = await packed(
      `${header("greet", "speedy", "conun")}import greet, json`,
      "dated",
    );
    expect(files).to.have.members(["greet/__init__.py", "greet/core.py", "greet/extra.py", "words.py", "modern.py"]);
    expect({ science, imports }).to.deep.equal({ science: [], imports: ["json", "textwrap"] });
    expect(notices).to.have.length(2);
    expect(notices[0]).to.match(/^warning: speedy is left out/);
    expect(notices[1]).to.match(/a\.py: greet 1\.0, modern 1\.0, words 2\.0$/);
  });

  it("come from requirements.txt, with its includes, pins and hashes", async () => {
    const hash = createHash("sha256").update(wheels.get("words-1.0-py3-none-any.whl")).digest("hex");
    await writeFile(join(folder, "base.txt"), `words==1.0 \\\n  --hash=sha256:${hash}  # via greet\n`);
    await packed("import greet", "-e .\n-r base.txt\nGreet\nspeedy\nnumpy==1.0");
    expect(notices[0]).to.match(/words 1\.0$/);
    expect(await refusal("import words", `words --hash=sha256:${hash}`)).to.match(/words-2\.0.* none of the hashes/);
  });

  it("do not fetch what the engine has, and choose that engine", async () => {
    const { files, science } = await packed(`${header("fitting")}import fitting`);
    expect({ files, science }).to.deep.equal({ files: ["fitting.py"], science: ["numpy"] });
    expect(asked.join()).not.to.contain("numpy");
  });

  it("are refused if they conflict with the engine's versions", async () => {
    const said = await refusal("import dated", "dated");
    expect(said).to.match(/^REQUIREMENTS_UNMET: .*dated 1\.0 depends on numpy<2/s);
    expect(said).to.contain(`Workers have numpy ${PROVIDED.get("numpy")}`);
    const both = `${header("scikit-learn<1", "words")}import sklearn, words`;
    expect(await refusal(both)).to.contain("Workers have scikit-learn");
  });

  it("get a warning instead if the script imports only what the engine has", async () => {
    expect(await packed(`${header("numpy<2")}import numpy`)).to.deep.include({ files: [], science: ["numpy"] });
    expect(notices.join()).to.match(/^warning: .*Workers have numpy/s);
    expect(await refusal("# /// script\n# dependencies = [\n# ///\n")).to.equal("accepted");
  });

  it("are refused with native code, unless the script can do without", async () => {
    expect(await refusal(`${header("speedy")}import speedy`)).to.match(/speedy.*native code/s);
    expect(await refusal("import disguised", "disguised")).to.contain("native code: disguised/fast.so");
    expect((await packed("try:\n  import speedy\nexcept ImportError:\n  pass", "speedy")).files).to.deep.equal([]);
    expect(notices.join()).to.match(/warning: .*left out.*speedy/s);
  });

  it("never run build code", async () => {
    await mkdir(join(folder, "source"));
    await writeFile(join(folder, "source/setup.py"), `open(${JSON.stringify(join(folder, "built"))}, "w")`);
    expect(await refusal("import anything", "./source")).to.contain("would have to be built");
    expect(existsSync(join(folder, "built"))).to.equal(false);
  });

  it("only compare a project's pins if the engine has all that the script imports", async () => {
    expect(await packed("import numpy, os", "numpy==1.0\nspeedy")).to.deep.include({ files: [], science: ["numpy"] });
    expect(asked).to.deep.equal([]);
    expect(notices).to.have.length(1);
    expect(notices[0])
      .to.match(/^warning: /)
      .and.contain(`numpy ${PROVIDED.get("numpy")} instead of numpy==1.0`);
    await packed("import numpy", `numpy==${PROVIDED.get("numpy")}\npandas>=2,<9\npython-dateutil==2.9.0.post0`);
    await packed("import os", "numpy==1.0");
    expect(notices).to.have.length(1);
  });

  it("compare constraints with the engine's versions too", async () => {
    await writeFile(join(folder, "pins.txt"), "pandas==2.3.3");
    await packed("import pandas", "pandas\n-c pins.txt");
    await packed('# /// script\n# tool.uv.override-dependencies = ["pandas==2.3.3"]\n# ///\nimport pandas');
    expect(notices.filter((text) => text.includes("instead of pandas==2.3.3"))).to.have.length(2);
  });

  it("include what a package only tries to import, and all of a header", async () => {
    expect((await packed("import slug", "slug\nwords\nmodern")).files).to.have.members(["slug.py", "words.py"]);
    const { files, science } = await packed(`${header("slug", "modern", "regex")}import slug`);
    expect({ files, science }).to.deep.equal({ files: ["modern.py", "slug.py"], science: ["regex"] });
    await packed(`${header("slug", "numpy")}import os`);
    expect(notices.at(-1)).to.match(/^warning: .*left out: slug$/);
  });

  it("may be an older `pip freeze`, with a warning that names both versions", async () => {
    const { files } = await packed("import days, six", "days==1.0\npython-dateutil==2.8.2\nsix==1.17\ntqdm==4.70");
    expect(files).to.deep.equal(["days.py"]);
    expect(notices[1]).to.match(
      /: python-dateutil \S+ instead of python-dateutil==2.8.2, tqdm \S+ instead of tqdm==4.70\./,
    );
  });

  it("name a path of conda's, a marker that excludes the workers, and an editable project", async () => {
    const line = `words @ file://${folder}/build/work`;
    expect(await refusal("import words", line))
      .to.contain(line)
      .and.contain("pip list");
    await packed("import greet", `greet\n${line}`);
    expect(notices.splice(0)[0])
      .to.match(/^warning: these come from the index/)
      .and.contain(line);
    await packed("import words, modern", 'words==1.0 ; python_version < "3.14"\nmodern\n-e ../lab');
    expect(notices[0]).to.match(/^warning: workers run Python 3\.15.*words==1.0 ; python_version < "3.14"$/);
    expect(notices[2]).to.match(/^warning: .*ignored: -e \.\.\/lab$/);
  });

  it("take a dependency from its listed wheel, not from the index", async () => {
    const file = "words-1.0-py3-none-any.whl";
    await writeFile(join(folder, file), wheels.get(file));
    await packed("import greet", `greet\n./${file}\nunused @ file:///build/work`);
    expect(notices[0]).to.match(/words 1\.0$/);
  });

  it("are resolved in an environment without pip, also by the system's Python", async () => {
    // Debian's Python keeps pip's wheel outside its standard library.
    const base = existsSync("/usr/share/python-wheels") ? "/usr/bin/python3" : "python3";
    execFileSync(base, ["-m", "venv", "--without-pip", join(folder, "venv")]);
    process.env.CONUN_PYTHON = join(folder, "venv", "bin", "python");
    await packed(`${header("words")}import words`);
    expect(asked).to.include("words-2.0-py3-none-any.whl");
  });

  it("say what is wrong with a header, or with this machine", async () => {
    expect(await refusal("# /// script\n# dependencies = [\n# ///\nimport greet")).to.match(
      /header of .*a\.py is invalid/,
    );
    expect(await refusal(`${header("--index-url x")}import greet`)).to.contain("not a list of requirements");
    process.env.CONUN_PYTHON = join(folder, "none");
    await packed(`${header("greet")}import greet`);
    expect(notices.join()).to.match(/ignored: .*none is not Python 3\.11/);
  });
});

describe("an installed version", () => {
  it("meets a specifier as it does for pip", () => {
    expect(satisfies("2.5.2", "==2.5")).to.equal(false);
    expect(satisfies("2.9.0+cu130", "==2.9")).to.equal(true);
    expect(satisfies("3.0.0rc1", ">=2")).to.equal(true);
  });

  it("meets none if PEP 440 does not allow it, as with some of conda's", () => {
    expect(satisfies("9e", ">=1")).to.equal(false);
  });
});

describe("a script in a legacy encoding", () => {
  const script = (index: string) =>
    Buffer.from(`# coding: latin-1\n# /// script\n# index = "${index}"\n# ///\nprint("\xe9")\n`, "latin1");

  it("is sent unchanged, or refused if its header has credentials to remove", () => {
    const plain = script("https://example.org/simple");
    expect(withoutHeaderSecrets(plain, "a.py")).to.equal(plain);
    expect(() => withoutHeaderSecrets(script("https://me:word@example.org/simple"), "a.py")).to.throw(
      "a.py is not text in the encoding UTF-8",
    );
  });
});

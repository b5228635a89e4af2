// The real uv, with wheels in folders and on a loopback server. cli/test/changes.test.ts has the other ways to name a wheel.
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { dirname, join } from "node:path";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { expect } from "chai";
import { buildPythonImage } from "../src/node/images/python.ts";
import { findDeclaration } from "../src/node/requirements/declared.ts";
import { packagesFor } from "../src/node/requirements/packages.ts";
import { Bench } from "./storage/helpers.ts";
import { fixturesOf, header, sha256 } from "./support/images.ts";
import { wheelOf } from "./support/wheel.ts";

const bench = new Bench();
const { baseOf, scriptOf } = fixturesOf(bench);
after(() => bench.clean());

const lab = (word, version) => wheelOf("lab", { "lab.py": `WORD = "<${word}>"` }, version);
const { file } = lab("");

describe("the packages of a script", function () {
  this.timeout(600_000);
  let base: string;
  let notices = [];
  before(async () => {
    base = await baseOf({ "usr/bin/python3.12": "" });
  });

  async function layerOf(script) {
    notices = [];
    const { layers } = await buildPythonImage(script, { base, onNotice: (text) => notices.push(text) });
    return gunzipSync(await buffer(layers[1].open())).toString("latin1");
  }
  const wordOf = async (script) => /WORD = "<(\w+)>"/.exec(await layerOf(script))[1];

  it("are those of its own folder, and are installed once for each", async () => {
    const projectOf = (word) => scriptOf("", { "requirements.txt": `./${file}[plots]`, [file]: lab(word).bytes });
    const [one, two] = [projectOf("one"), projectOf("two")];
    expect([await wordOf(one), await wordOf(two)]).to.eql(["one", "two"]);
    writeFileSync(join(dirname(one), file), lab("one").bytes);
    expect([await wordOf(one), notices]).to.eql(["one", []]);
  });

  it("do not keep the bytecode that a wheel brings", async () => {
    const source = 'WORD = "<new>"';
    // The header of Python 3.12's bytecode: its magic number, flags, and the time and size of the source.
    const stale = Buffer.concat([
      Buffer.from("cb0d0d0a0000000000000000", "hex"),
      Buffer.of(source.length, 0, 0, 0),
      Buffer.from("<old>"),
    ]);
    const { bytes } = wheelOf("lab", { "lab.py": source, "__pycache__/lab.cpython-312.pyc": stale });
    const layer = await layerOf(scriptOf("", { "requirements.txt": `./${file}`, [file]: bytes }));
    expect([layer.includes("lab.cpython-312.pyc"), layer.includes("<old>")]).to.eql([true, false]);
  });

  it("follow a wheel and a list of constraints at URLs, and stay usable without their server", async () => {
    const served = { [file]: lab("old").bytes, "c.txt": "lab==1.0" };
    const server = createServer(({ url }, response) => {
      const body = served[url.split("/").at(-1)];
      if (body === undefined) return response.writeHead(404).end();
      response.writeHead(200, { etag: `"${sha256(body)}"`, "cache-control": "max-age=600" }).end(body);
    });
    await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
    try {
      const url = `http://127.0.0.1:${server.address().port}/${crypto.randomUUID()}`;
      const direct = scriptOf(header(`dependencies = ["lab @ ${url}/${file}"]`));
      const versions = [lab("one", "1.0"), lab("two", "2.0")].map((one) => [`w/${one.file}`, one.bytes]);
      const requirements = `--no-index\n-f w\n-c ${url}/c.txt\nlab`;
      const constrained = scriptOf("", { "requirements.txt": requirements, ...Object.fromEntries(versions) });
      expect([await wordOf(direct), await wordOf(constrained)]).to.eql(["old", "one"]);
      Object.assign(served, { [file]: lab("new").bytes, "c.txt": "lab==2.0" });
      expect([await wordOf(direct), await wordOf(constrained)]).to.eql(["new", "two"]);
      delete served[file];
      expect(await wordOf(direct)).to.equal("new");
      expect(notices.join()).to.match(/^warning: the server of lab cannot be asked for changes[^,]*,[^,]*$/);
    } finally {
      await new Promise((resolve) => server.close(resolve));
    }
  });

  it("follow a rebuilt wheel of a local index in the sandbox too, and leave uv's output file alone", async () => {
    const script = scriptOf(header('dependencies = ["lab"]', 'tool.uv.index = [{ url = "index", default = true }]'), {
      "index/lab/index.html": `<a href="../../${file}">lab</a>`,
    });
    for (const word of ["old", "new"]) {
      writeFileSync(join(dirname(script), file), lab(word).bytes);
      const { files } = await packagesFor(
        await findDeclaration(script),
        [{ module: "lab", names: [], place: "top" }],
        {},
      );
      expect(String(files.get("lab.py"))).to.include(word);
    }
    const beside = { "uv.toml": 'pip.output-file = "requirements.txt"', [file]: lab("any").bytes };
    const other = scriptOf("", { ...beside, "requirements.txt": `./${file}` });
    await wordOf(other);
    expect(readFileSync(join(dirname(other), "requirements.txt"), "utf8")).to.equal(`./${file}`);
  });
});

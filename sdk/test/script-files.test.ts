import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { expect } from "chai";
import { unpackTar } from "modern-tar";
import { scriptFileLayers } from "../src/node/images/script-files.ts";
import { Bench } from "./storage/helpers.ts";
import { fixturesOf } from "./support/images.ts";

describe("where a native script finds its files", () => {
  const bench = new Bench();
  const { folderOf } = fixturesOf(bench);
  after(() => bench.clean());

  /** The script is main.py in a project with these files. `files` is a path in the project. */
  async function build(text, project, files) {
    const folder = folderOf({ "main.py": text, ...project });
    const notices = [];
    const options = { files: files && join(folder, files), onNotice: (notice) => notices.push(notice) };
    const {
      layers: [layer],
    } = await scriptFileLayers(join(folder, "main.py"), new Map([["main.py", Buffer.from(text)]]), options);
    const entries = layer ? await unpackTar(await buffer(layer.open())) : [];
    const links = entries.filter(({ header }) => header.type === "link").map(({ header }) => header.name);
    const isPlain = entries.some(({ header }) => header.name === "opt/conun/sent" && header.linkname === "../../data");
    const places = isPlain ? ["out"] : links.map((name) => name.replace("opt/conun/sent", "out"));
    return { places, notices: notices.join("\n") };
  }

  for (const [text, files, places] of [
    ['open("a.csv")', "data", ["out"]],
    ['print(frame["data"], {"data": 1})', "data", ["out"]],
    ['Path("data") / "a.csv"', "data", ["out/a.csv", "out/data/a.csv"]],
    ['glob("./data/*.csv")', "inputs", ["out/a.csv", "out/data/a.csv"]],
    ['open(f"data/{name}")', "inputs", ["out/a.csv", "out/data/a.csv"]],
    ['os.makedirs("data"); open("data/new.csv", "w")', "inputs", ["out"]],
    ['Path(__file__).parent / "inputs"', "inputs", ["app/inputs/a.csv", "out/a.csv"]],
    ['Path(__file__).parent / "a.csv"', "inputs", ["app/a.csv", "app/inputs/a.csv", "out/a.csv"]],
  ]) {
    it(`${text} with --files ${files}`, async () => {
      expect(await build(text, { [`${files}/a.csv`]: "" }, files)).to.deep.equal({ places, notices: "" });
    });
  }

  it("warns of the files that it reads at home and tasks lack, and not of its earlier results", async () => {
    const project = { "settings.json": "", "tables/a.csv": "", "result.csv": "", "model/b": "" };
    const text = `exists("settings.json"); glob('tables/*.csv')\nkind = "model"  # "model/b"\nframe.to_csv("result.csv")`;
    expect((await build(text, project)).notices).to.include("may need settings.json, tables/, which this machine has");
    expect((await build(text, project, "tables")).notices).to.include("may need settings.json, tables/, which");
    expect((await build(text, project, ".")).notices).to.equal("");
  });

  it("warns of a folder or a pattern that would be empty, and reads any text quickly", async () => {
    const project = { "tables/a.tsv": "", "b.csv": "" };
    const text = `D = "tables"\nPath(D).glob("*")\nglob("*.csv")\nit's ${"\\x".repeat(100_000)}`;
    expect((await build(text, project)).notices).to.include("may need tables, *.csv, which");
    expect((await build(text, project, ".")).notices).to.equal("");
  });

  it("warns of the modules that a computed import would not find", async () => {
    const text = "for name in names: importlib.import_module(name)";
    expect((await build(text, { "ridge.py": "" })).notices).to.include("may need ridge.py, which");
    expect((await build(text, { "ridge.py": "" }, ".")).notices).to.equal("");
  });

  it("warns of the settings that matplotlib would read", async () => {
    const text = "import numpy as np, matplotlib.pyplot as plt";
    expect((await build(text, { matplotlibrc: "" })).notices).to.include("may need matplotlibrc, which");
    expect((await build(text, { matplotlibrc: "" }, ".")).notices).to.equal("");
  });

  it("warns of the settings that have the script's own name", async () => {
    const text = 'Path(__file__).with_suffix(".yaml").exists()';
    expect((await build(text, { "main.yaml": "" })).notices).to.include("may need main.yaml, which");
    expect((await build(text, { "main.yaml": "" }, ".")).notices).to.equal("");
  });

  it("warns of the data files beside a module of a package", async () => {
    const module = 'Path(__file__).with_name("defaults.json")';
    const folder = folderOf({ "main.py": "", "lib/core.py": module, "lib/defaults.json": "" });
    const sources = new Map([["lib/core.py", Buffer.from(module)]]);
    const notices = [];
    for (const files of [undefined, folder]) {
      await scriptFileLayers(join(folder, "main.py"), sources, { files, onNotice: (text) => notices.push(text) });
      expect(notices).to.have.length(1);
    }
    expect(notices[0]).to.include("may need lib/defaults.json, which");
  });

  it("keeps the times of files for whatever compares them", async () => {
    const said = async (text, helper = "") => (await build(text, { "lib/helper.sh": helper }, "lib")).notices;
    for (const text of ["filecmp.cmp(a, b)", "os.stat(a)[8]", "file.info(names)[, 4]", 'os.system("rsync -a a b")']) {
      expect(await said(text), text).to.include("keep their modification times");
    }
    expect(await said("", "cp -pu a b")).to.include("helper.sh seems to read the times");
    expect(await said("max(names, key=os.path.getctime)")).to.match(/warning: .* reads the ctime/);
    expect(await said("print(statistics.mean(a), os.stat(a).st_size)", "cp -r a b; sort -u a")).to.equal("");
  });

  it("warns if a walk would find the files twice", async () => {
    const walk = (call) => build(`open("data/a.csv")\n${call}`, { "data/a.csv": "" }, "data");
    for (const call of ['os.walk(".")', 'Path().rglob("*")', 'glob("**/*.csv")', "list.files(recursive = TRUE)"]) {
      expect((await walk(call)).notices, call).to.include("twice");
    }
    expect((await walk('os.walk("data"); Path("data").rglob("*")')).notices).to.equal("");
  });

  it("has empty folders, and dates that a ZIP archive can hold", async () => {
    const files = folderOf({ a: "" });
    mkdirSync(join(files, "plots"));
    const {
      layers: [layer],
    } = await scriptFileLayers("main.py", new Map(), { files });
    const headers = (await unpackTar(await buffer(layer.open()))).map(({ header }) => header);
    expect(headers.map(({ name }) => name)).to.include("data/plots/");
    expect(new Set(headers.map(({ mtime }) => mtime.getUTCFullYear()))).to.deep.equal(new Set([2000]));
  });
});

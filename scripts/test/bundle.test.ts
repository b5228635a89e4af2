import { rejects } from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { globSync, mkdtempDisposableSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { runInNewContext } from "node:vm";
import { expect } from "chai";
import { bundleOf } from "../bundle/bundle.ts";
import { bundleWithLoader } from "../bundle/with-loader.ts";

describe("a bundle that uses a module both at its start and on demand", () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "conun-bundle-"));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  /** Bundles and runs a program that reads a constant through index.js, and returns what it read. */
  async function constantThrough(index, onDemand = "./value.js") {
    const files = {
      "package.json": '{ "type": "module", "sideEffects": false }',
      "value.js": "export const VALUE = [1, 2].join();",
      "inner.js": 'export * from "./value.js";',
      "index.js": index,
      "main.js": `import { VALUE } from "./index.js"; found.value = VALUE; found.later = () => import("${onDemand}");`,
    };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    const { file } = await bundleOf(join(folder, "main.js"), join(folder, "bundle.cjs"));
    const found = {};
    runInNewContext(readFileSync(file, "utf8"), { found });
    return found.value;
  }

  it("is refused if esbuild drops the `export *` that initialises the module", async () => {
    await rejects(constantThrough('export * from "./value.js";'), /index\.js: export \* from "\.\/value\.js"/);
    await rejects(constantThrough('export { VALUE } from "./inner.js";'), /inner\.js: export \*/);
  });

  it("works with named exports, or if the file with `export *` is also loaded on demand", async () => {
    expect(await constantThrough('export { VALUE } from "./value.js";')).to.equal("1,2");
    expect(await constantThrough('export * from "./value.js";', "./index.js")).to.equal("1,2");
  });
});

describe("a bundle's own URL", () => {
  it("is a path on Windows too", async () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), "conun-bundle-"));
    writeFileSync(join(folder.path, "main.mjs"), "found.url = import.meta.url;");
    const { file } = await bundleOf(join(folder.path, "main.mjs"), join(folder.path, "bundle.cjs"));
    const found = {};
    runInNewContext(readFileSync(file, "utf8"), { found });
    for (const windows of [true, false]) expect(fileURLToPath(found.url, { windows })).to.match(/conun\.js$/);
  });
});

describe("a bundle with a code cache", () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "conun-bundle-"));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  async function build(expression) {
    writeFileSync(join(folder, "main.mjs"), `import("node:fs").then((fs) => fs.writeSync(1, ${expression}));`);
    await bundleWithLoader(join(folder, "main.mjs"), join(folder, "program.cjs"));
  }
  const run = (...args) => execFileSync(process.execPath, [join(folder, "program.cjs"), ...args], { encoding: "utf8" });
  const cacheFile = () => globSync(join(folder, "*.code"))[0];

  it("saves once for each command", async () => {
    await build('"first"');
    run("job", "map", "a");
    const { ino } = statSync(cacheFile());
    expect(run("job", "map", "b")).to.equal("first");
    expect(statSync(cacheFile()).ino).to.equal(ino);
    run("job", "list");
    expect(statSync(cacheFile()).ino).not.to.equal(ino);
  });

  it("keeps the code of each group of commands apart", async () => {
    await build('"first"');
    for (const words of [["job", "map"], ["job", "list"], ["status"]]) run(...words);
    expect(globSync(join(folder, "*.code"))).to.have.length(2);
  });

  it("ignores the cache of another source of the same length, and a damaged one", async () => {
    await build('"first"');
    run();
    await build('"other"');
    expect(run()).to.equal("other");
    writeFileSync(cacheFile(), readFileSync(cacheFile(), "latin1").replace("other", "wrong"), "latin1");
    expect(run()).to.equal("other");
    writeFileSync(cacheFile(), "");
    expect(run()).to.equal("other");
  });

  it("keeps the meaning of non-ASCII characters", async () => {
    await build('String.raw`한\\글é😀`.replace(/[가-힣]\\\\글\\é/, "<$&>").replace(/[😀]/u, "($&)")');
    expect(run()).to.equal("<한\\글é>(😀)");
  });
});

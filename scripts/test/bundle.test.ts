import { rejects } from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runInNewContext } from "node:vm";
import { expect } from "chai";
import { bundleOf } from "../bundle/bundle.ts";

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

import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { dropOutdatedEngines } from "../suites/engine-cache.ts";

describe("the tests' cache of engines", () => {
  it("is kept while the VM is unchanged, and only the VM's products are dropped after a change", () => {
    const cache = mkdtempSync(join(tmpdir(), "conun-engine-cache-"));
    const executor = join(cache, "executor.js");
    const folders = ["pinned", "snapshots", "images"];
    const remainingAfter = (source) => {
      for (const name of folders) mkdirSync(join(cache, name), { recursive: true });
      writeFileSync(executor, source);
      dropOutdatedEngines(cache, executor);
      return folders.filter((name) => existsSync(join(cache, name)));
    };
    try {
      expect(["one", "one", "two"].map(remainingAfter)).to.deep.equal([["images"], folders, ["images"]]);
    } finally {
      rmSync(cache, { recursive: true });
    }
  });
});

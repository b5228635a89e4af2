import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { at } from "../lib/workspace.ts";
import { cyclesIn } from "../lint/cycles.ts";
import { upwardImports } from "../lint/layers.ts";
import { importsOf, internalImports, manifestProblems, wrongImport } from "../lint/packages.ts";
import { remembered } from "../lint/remembered.ts";

describe("lint: packages", () => {
  it("finds every form of import", () => {
    const source = [
      'import a from "a";',
      'import type { B } from "b";',
      'export * from "./c.ts";',
      'const d = await import("d");',
      'const e = require("e");',
      'import "f";',
      'new Worker(import.meta.resolve("g"));',
    ];
    expect(importsOf(source.join("\n"))).to.have.members(["a", "b", "./c.ts", "d", "e", "f", "g"]);
  });

  const file = at("sdk", "src", "actions", "post.ts");
  it("lets a package use those before it, itself and others' packages", () => {
    for (const target of [
      "@conun/vm",
      "@conun/contracts/artifacts",
      "@conun/sdk/node",
      "ethers",
      "../errors/x.ts",
      "node:fs",
    ]) {
      expect(wrongImport("sdk", file, target), target).to.equal(undefined);
    }
  });

  it("stops imports back, sideways, and past a package's entry points", () => {
    expect(wrongImport("sdk", file, "@conun/worker-node")).to.include("before it");
    expect(wrongImport("sdk", file, "@conun/storage-node")).to.include("before it");
    expect(wrongImport("vm", at("vm/src/index.ts"), "@conun/contracts")).to.be.a("string");
    expect(wrongImport("sdk", file, "../../../vm/src/hash.ts")).to.include("by name");
    expect(wrongImport("sdk", file, "../../../sdk-extra/x.ts")).to.include("by name");
  });

  it("stops examples that import an internal entry point", () => {
    const problems = (target) => internalImports("README.md", `import { sleep } from "${target}";`);
    expect(problems("@conun/sdk/internal")).to.have.length(1);
    expect(problems("@conun/sdk/internal/node")).to.have.length(1);
    expect(problems("@conun/vm/internal")).to.have.length(1);
    expect(problems("@conun/sdk/node")).to.deep.equal([]);
    expect(problems("other/internal")).to.deep.equal([]);
  });

  it("stops version ranges, names of pnpm commands and a packageManager field", () => {
    const good = { name: "x", dependencies: { a: "1.2.3", b: "workspace:*", c: "npm:a@2.0.0" }, scripts: { demo: "" } };
    expect(manifestProblems("package.json", good)).to.deep.equal([]);
    expect(manifestProblems("package.json", { ...good, dependencies: { a: "^1.2.3" } })).to.have.length(1);
    expect(manifestProblems("package.json", { ...good, dependencies: { c: "npm:a@^2.0.0" } })).to.have.length(1);
    expect(manifestProblems("package.json", { ...good, scripts: { deploy: "" } })).to.have.length(1);
    expect(manifestProblems("package.json", { ...good, packageManager: "pnpm@12.0.0" })).to.have.length(1);
  });
});

describe("lint: the requester's layers", () => {
  it("allows imports downwards, within a layer, and from outside the requester", () => {
    const source = ["../track/progress.ts", "./states.ts", "../../abort.ts"].map((path) => `import "${path}";`);
    expect(upwardImports("loop/loop.ts", source.join("\n"))).to.deep.equal([]);
  });

  it("stops imports upwards, also of types and on demand, and folders without a layer", () => {
    expect(upwardImports("track/a.ts", 'import type { Job } from "../job.ts";')).to.have.length(1);
    expect(upwardImports("children/repost/a.ts", 'await import("../../submit/pay.ts");')).to.have.length(1);
    expect(upwardImports("new/a.ts", "")[0]).to.include("has no layer");
  });
});

describe("lint: import cycles", () => {
  const cycles = (files) => cyclesIn(new Map(Object.entries(files)));

  it("finds one between folders at any depth, although no file is in a cycle", () => {
    const files = { "pages/a/x.ts": 'import type { Y } from "../b/y.ts";', "main.ts": 'import "./pages/a/x.ts";' };
    expect(cycles(files)).to.deep.equal([]);
    expect(cycles({ ...files, "pages/b/z.tsx": 'await import("../a/w.ts");' })).to.deep.equal([
      ["pages/a/x.ts imports pages/b/y.ts", "pages/b/z.tsx imports pages/a/w.ts"],
    ]);
  });

  it("follows every form of Python import", () => {
    const files = { "p/__init__.py": "from .a import A", "p/a.py": "from .b import B", "p/c.py": "" };
    for (const source of [
      "def f():\n    from .a import A",
      "if TYPE_CHECKING:\n    from p.a import A",
      "from . import (\n    c,  # (first)\n    a,\n)",
      "import os, p.a as other",
      "from ..p.a import *",
      "from . import A",
    ]) {
      expect(cycles({ ...files, "p/b.py": source }), source).to.have.length(1);
    }
    expect(cycles({ ...files, "p/b.py": "import a\nfrom . import c as a\n# import p.a" })).to.deep.equal([]);
  });
});

describe("lint: a remembered check", () => {
  it("is skipped only for files that have passed it as they are", async () => {
    using cleanUp = new DisposableStack();
    const folder = cleanUp.adopt(mkdtempSync(join(tmpdir(), "conun-lint-")), (path) =>
      rmSync(path, { recursive: true }),
    );
    const file = join(folder, "source");
    let runs = 0;
    async function check(fix) {
      runs++;
      if (fix) writeFileSync(file, "good");
      return readFileSync(file, "utf8") === "bad" ? "problem" : "";
    }
    const step = remembered({ name: "check", check }, () => [file], folder);
    for (const [text, fix, expected] of [
      ["good", false, { problems: "", runs: 1 }],
      ["good", false, { problems: "", runs: 1 }],
      ["bad", false, { problems: "problem", runs: 2 }],
      ["bad", true, { problems: "", runs: 3 }],
      ["bad", false, { problems: "problem", runs: 4 }],
    ]) {
      writeFileSync(file, text);
      expect({ problems: await step.check(fix), runs }).to.deep.equal(expected);
    }
  });
});

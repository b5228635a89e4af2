import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { at } from "../lib/workspace.ts";
import { coreSources, outwardImports } from "../lint/core.ts";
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

describe("lint: the core", () => {
  const entry = (file) => ({ "conun-source": `./src/${file}` });
  const exports = { ".": entry("index.ts"), "./internal": entry("internal.ts"), "./pay": entry("pay/index.ts") };
  const SDK = {
    "sdk/package.json": JSON.stringify({ exports }),
    "sdk/src/index.ts": 'export * from "./abort.ts";\nexport type * from "./fleets/label.ts";',
    "sdk/src/abort.ts": "export function sleep() {}",
    "sdk/src/fleets/label.ts": "export interface Label {}",
    "sdk/src/pay/index.ts": 'export { sleep } from "../abort.ts";',
    "sdk/src/internal.ts": [
      'import { draw } from "./access/quota.ts";',
      'export { sleep } from "./abort.ts";',
      'export {\n  type Directory,\n  read as readDirectory,\n} from "./access/directory.ts";',
      'export const loadImages = () => import("./node/images/build.ts");',
      "export const drawAll = () => draw(1);",
    ].join("\n"),
  };
  const outward = (file, source) => {
    const files = { ...SDK, [file]: source };
    return outwardImports(Object.keys(files), (path) => files[path])[file] ?? [];
  };
  const WORKER = "worker-node/src/new/file.ts";

  it("takes a new file for core, and sees its imports of values, of types and on demand", () => {
    for (const source of [
      'import { Fleet } from "../fleet/a.ts";',
      'import type { Fleet } from "../fleet/a.ts";',
      'export * from "../fleet/a.ts";',
      'const { Fleet } = await import("../fleet/a.ts");',
      'void import("../fleet/a.ts").then(start);',
      'type Fleet = import("../fleet/a.ts").Fleet;',
    ]) {
      expect(outward(WORKER, source), source).to.deep.equal(["worker-node/src/fleet/a.ts"]);
    }
    expect(outward(WORKER, 'import "../fleet-like/a.ts";\nimport { Wallet } from "ethers";')).to.deep.equal([]);
  });

  it("follows a name through an entry point to its file", () => {
    for (const [source, expected] of [
      ['import { sleep } from "@conun/sdk";', []],
      ['import { sleep as Directory } from "@conun/sdk/internal";', []],
      ['const { sleep } = await import("@conun/sdk/internal");', []],
      ['(await import("@conun/sdk/internal")).sleep();', []],
      ['import { type Label, sleep } from "@conun/sdk";', ["sdk/src/fleets/label.ts"]],
      ['import {\n  readDirectory,\n  sleep,\n} from "@conun/sdk/internal";', ["sdk/src/access/directory.ts"]],
      ['const { readDirectory: read } = await import("@conun/sdk/internal");', ["sdk/src/access/directory.ts"]],
      ['import { loadImages } from "@conun/sdk/internal";', ["sdk/src/node/images/build.ts"]],
      ['import { drawAll } from "@conun/sdk/internal";', ["sdk/src/access/quota.ts"]],
      ['import { sleep } from "@conun/sdk/pay";', ["sdk/src/pay/index.ts"]],
      ['import * as sdk from "@conun/sdk";', ["sdk/src/fleets/label.ts"]],
      ['import { unknown } from "@conun/sdk";', ["sdk/src/fleets/label.ts"]],
    ]) {
      expect(outward(WORKER, source), source).to.deep.equal(expected);
    }
  });

  it("reads Solidity", () => {
    const source = 'import {Veto} from "../governance/Veto.sol";\nimport {Ids} from "../libraries/Ids.sol";';
    expect(outward("contracts/market/New.sol", source)).to.deep.equal(["contracts/governance/Veto.sol"]);
    expect(coreSources()).to.include("contracts/market/JobMarket.sol");
  });

  it("lets roots, front ends and extensions import extensions, and the core import none of them", () => {
    for (const file of ["composition.ts", "commands/start.ts", "phones/crew.ts"]) {
      const path = `worker-node/src/${file}`;
      expect(outward(path, 'import type { Directory } from "@conun/sdk/internal";'), file).to.deep.equal([]);
      expect(outward(WORKER, `import "../${file}";`)).to.deep.equal([path]);
    }
  });

  it("lets only the SDK's core fetch extensions from the SDK's roots", () => {
    expect(outward("sdk/src/new.ts", 'import "./extensions/requester.ts";')).to.deep.equal([]);
    expect(outward("sdk/src/new.ts", 'import "./node/conun.ts";')).to.deep.equal(["sdk/src/node/conun.ts"]);
    expect(outward(WORKER, 'import "../../../sdk/src/extensions/client.ts";')).to.have.length(1);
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

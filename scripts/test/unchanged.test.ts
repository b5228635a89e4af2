import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect } from "chai";
import { mustRun } from "../lib/run.ts";
import { PROJECTS, ROOT } from "../lib/workspace.ts";
import { InputDigests } from "../suites/digest.ts";
import type { Durations } from "../suites/durations.ts";
import { InputGraph } from "../suites/inputs.ts";
import { jobsOf } from "../suites/jobs.ts";
import { withResult } from "../suites/recorder.ts";
import { isSkippable, withoutUnchanged } from "../suites/unchanged.ts";

const TEST = "test/onchain/step.test.ts";
const JOB = { name: TEST, files: [TEST], mode: "mocha", tier: "e2e" };
const PASSED = { passed: 1, skipped: 0, failed: [] };

const LOCKFILE = `
importers:
  .:
    devDependencies:
      chai: { version: 6.0.0 }
      typedoc: { version: 0.28.0 }
  vm:
    devDependencies:
      compiler: { version: assemblyscript@0.27.0(long@5.0.0) }
  app:
    dependencies:
      vite: { version: 7.0.0 }
packages:
  assemblyscript@0.27.0: { resolution: { integrity: sha512-compiler } }
snapshots:
  assemblyscript@0.27.0(long@5.0.0): {}
  chai@6.0.0: { dependencies: { loupe: 3.0.0 } }
  loupe@3.0.0: { optionalDependencies: { pathval: 2.0.0 } }
`;

const manifest = (folder, exports = {}) => JSON.stringify({ name: `@conun/${folder}`, version: "0.1.0", exports });
const FILES = {
  ...Object.fromEntries([".", ...PROJECTS].map((folder) => [`${folder}/package.json`, manifest(folder)])),
  "vm/package.json": manifest("vm", { ".": "./src/index.ts" }),
  "sdk/package.json": manifest("sdk", { ".": "./src/index.ts" }),
  "contracts/package.json": manifest("contracts", { "./abi": "./src/generated/abi.ts" }),
  "pnpm-lock.yaml": LOCKFILE,
  ".mocharc.json": '{ "timeout": 20000 }',
  "hardhat.config.ts": "export default { runs: 200 };",
  [TEST]: `
    import "chai";
    import "@conun/contracts/abi";
    import "@conun/sdk";
    import type { Page } from "../../app/src/page.ts";
    fork(new URL("../lib/child.ts", import.meta.url), [process.env.CONUN_TEST_HARDFORK, process.env.CONUN_SEED]);
    read(\`vm/test/fixtures/\${name}.wasm\`, at("docs", "design", "figures.md"), "one");`,
  "test/onchain/cases/first.json": "[1]",
  "test/lib/child.ts": "exit(0);",
  "vm/src/index.ts": "/** The limit. */\nexport const limit: number = 1;",
  "vm/test/fixtures/sum.wasm": "sum",
  "sdk/src/index.ts": 'export { limit } from "@conun/vm";\nconst help = "docs/guides/jobs.md";',
  "sdk/src/unused.ts": "export const unused = 1;",
  "contracts/market/Market.sol": "contract Market {}",
  "docs/design/figures.md": "42",
  "docs/guides/jobs.md": "Run it.",
  "app/src/page.ts": "export type Page = 1;",
  "worker-node/src/worker.ts": "work(1);",
};

describe("a test of the VM that has passed", () => {
  let root: string;
  let durations: Durations;
  function write(file, text) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), text);
  }
  function edit(file, from, to) {
    const text = readFileSync(join(root, file), "utf8");
    expect(text).to.include(from);
    write(file, text.replace(from, to));
  }
  const record = (digests, outcome = PASSED) =>
    withResult(
      durations,
      { job: JOB, outcome, seconds: 1, cpu: 1 },
      { commit: "now", speed: 1, jobs: [JOB], inputs: digests.digestOf(JOB) },
    );
  const isDue = async (env = {}) =>
    withoutUnchanged([JOB], durations, await InputDigests.open(root, env)).jobs.includes(JOB);

  beforeEach(async () => {
    root = mkdtempSync(join(tmpdir(), "conun-unchanged-"));
    for (const [file, text] of Object.entries(FILES)) write(file, text);
    await mustRun("git", ["init"], { cwd: root });
    durations = {};
    durations = record(await InputDigests.open(root, {}));
  });
  afterEach(() => rmSync(root, { recursive: true }));

  for (const [input, change] of Object.entries({
    "the test file": () => edit(TEST, '"one"', '"two"'),
    "a source that it imports through the SDK": () => edit("vm/src/index.ts", "= 1", "= 2"),
    "a source, so that it does not compile": () => edit("vm/src/index.ts", "= 1", "= ("),
    "a program that it starts": () => edit("test/lib/child.ts", "0", "1"),
    "a fixture with a computed name": () => edit("vm/test/fixtures/sum.wasm", "sum", "product"),
    "its data, by a new file": () => write("test/onchain/cases/second.json", "[2]"),
    "its data, by a deleted file": () => rmSync(join(root, "test/onchain/cases/first.json")),
    "a page that it reads": () => edit("docs/design/figures.md", "42", "43"),
    "a contract": () => edit("contracts/market/Market.sol", "{}", "{ uint fee; }"),
    "the compiler's settings": () => edit("hardhat.config.ts", "200", "1"),
    "Mocha's settings": () => edit(".mocharc.json", "20000", "1"),
    "how a package loads": () => edit("vm/package.json", '"exports"', '"type":"commonjs","exports"'),
    "a package that it imports": () => edit("pnpm-lock.yaml", "version: 6.0.0", "version: 6.0.1"),
    "an indirect dependency": () => edit("pnpm-lock.yaml", "pathval: 2.0.0", "pathval: 2.0.1"),
    "the checksum of a tool of the VM": () => edit("pnpm-lock.yaml", "sha512-compiler", "sha512-other"),
  })) {
    it(`is due after a change of ${input}`, async () => {
      change();
      expect(await isDue()).to.equal(true);
    });
  }

  for (const [other, change] of Object.entries({
    "a page that a message cites": () => edit("docs/guides/jobs.md", "Run", "Start"),
    "the app": () => edit("app/src/page.ts", "type", "const"),
    "the worker": () => edit("worker-node/src/worker.ts", "1", "2"),
    "a source that it does not import": () => edit("sdk/src/unused.ts", "1", "2"),
    "another test": () => write("test/onchain/other.test.ts", "check();"),
    "a comment": () => edit("vm/src/index.ts", "The limit.", "How many."),
    "the version of our packages": () => edit("vm/package.json", "0.1.0", "0.2.0"),
    "a package that it does not use": () => edit("pnpm-lock.yaml", "0.28.0", "0.29.0"),
    "a dependency of the app": () => edit("pnpm-lock.yaml", "7.0.0", "8.0.0"),
  })) {
    it(`stays skipped after a change of ${other}`, async () => {
      change();
      expect(await isDue()).to.equal(false);
    });
  }

  it("is due on another hard fork, but not with another seed", async () => {
    expect(await isDue({ CONUN_TEST_HARDFORK: "osaka" })).to.equal(true);
    expect(await isDue({ CONUN_SEED: "7", EDITOR: "vi" })).to.equal(false);
  });

  it("is due once it has failed", async () => {
    durations = record(await InputDigests.open(root, {}), { ...PASSED, failed: [{ title: "a", message: "no" }] });
    expect(await isDue()).to.equal(true);
  });

  it("is due if an input was edited while it ran", async () => {
    const digests = await InputDigests.open(root, {});
    edit("vm/src/index.ts", "= 1", "= 2");
    durations = record(digests);
    expect(await isDue()).to.equal(true);
  });

  it("is due in a folder that is no Git repository", async () => {
    rmSync(join(root, ".git"), { recursive: true });
    durations = record(await InputDigests.open(root, {}));
    expect(await isDue()).to.equal(true);
  });
});

describe("the inputs of a test in this repository", function () {
  this.timeout(60_000);
  // A test, a file that it depends on, and one that it does not. As text, so that this file does not refer to them.
  const cases = `
    vm/test/kernels.heavy.test.ts               bench/kernels/expected.json      contracts/compiled.json.br
    vm/test/pool/pool.test.ts                   vm/src/pool/executor.ts          worker-node/package.json
    test/onchain/whole-c.heavy.test.ts          contracts/machine/Opcodes.sol    app/index.html
    test/onchain/steps.test.ts                  examples/primes/primes.wasm      docs/contributing/testing.md
    test/contracts/rehearsal.heavy.test.ts      scripts/contracts-handover.ts    cli/src/main.ts
    test/solidity/dapp/Renderer.t.sol           test/vectors/formats.json        sdk/src/index.ts`
    .trim()
    .split("\n")
    .map((line) => line.trim().split(/ +/));
  let graph: InputGraph;
  before(async () => {
    graph = new InputGraph(ROOT, (await mustRun("git", ["ls-files", "-z"])).split("\0"));
  });

  for (const [test, input, other] of cases) {
    it(`${test} depends on ${input}, and not on ${other}`, () => {
      expect(graph.inputsOf(jobsOf([test])[0]))
        .to.include(input)
        .and.not.include(other);
    });
  }
});

describe("a job that can be skipped", () => {
  it("tests the VM, the contracts or the subgraph, and is no job of `pnpm test`", () => {
    const unit = { ...JOB, tier: "unit" };
    const ofSdk = { ...JOB, name: "sdk/test/a.test.ts", files: ["sdk/test/a.test.ts"] };
    const jobs = [JOB, { ...unit, name: `full:${TEST}` }, unit, ofSdk];
    expect(jobs.map(isSkippable)).to.deep.equal([true, true, false, false]);
  });
});

import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { createHardhatRuntimeEnvironment } from "hardhat/hre";
import type { SolidityBuildInfo } from "hardhat/types/solidity";
import config from "../../hardhat.config.ts";
import { cleanBuild } from "../contracts/clean-build.ts";
import { coversInput, readCompilations } from "../contracts/compilation.ts";
import { cleanBuildProblem, pack, readBuild } from "../contracts/compiled.ts";
import type { Compilation } from "../contracts/pack-format.ts";
import { ROOT } from "../lib/workspace.ts";

describe("Hardhat's build", function () {
  this.timeout(120_000);

  it("has one job for the contracts and one unoptimised job for all test sources", async () => {
    const { solidity } = await createHardhatRuntimeEnvironment(config, { coverage: false }, ROOT);
    const jobs = await solidity.getCompilationJobs(await solidity.getRootFilePaths(), { force: true });
    if (!jobs.success) throw new Error(jobs.formattedReason);
    expect(new Set(jobs.compilationJobsPerFile.values()).size).to.equal(2);
    for (const [file, { solcConfig }] of jobs.compilationJobsPerFile) {
      expect(solcConfig.settings.optimizer.enabled, file).to.equal((await solidity.getScope(file)) === "contracts");
    }
  });

  describe("with a pack", () => {
    /** Appended to the packed bytecode, to tell restored code from compiled code. */
    const MARK = "c0ffee";
    let root: string;
    let bytecode: string;
    let compilation: Compilation;
    let buildInfo: SolidityBuildInfo;

    const sourceOf = (name: string): string => join(root, "contracts", "token", `${name}.sol`);
    const write = (name: string, value: number): void =>
      writeFileSync(
        sourceOf(name),
        `// SPDX-License-Identifier: MIT\npragma solidity ^0.8.0;\ncontract ${name} { uint256 public value = ${value}; }`,
      );
    /** Builds the second of the two packed contracts alone, which changes its source id. */
    async function build(force = false): Promise<string | undefined> {
      const hre = await createHardhatRuntimeEnvironment(config, { coverage: false }, root);
      await hre.tasks.getTask("build").run({ files: [sourceOf("Second")], force, quiet: true });
      return readBuild(root)[0]?.bytecode;
    }

    before(async () => {
      root = realpathSync(mkdtempSync(join(tmpdir(), "conun-build-")));
      mkdirSync(join(root, "contracts", "token"), { recursive: true });
      writeFileSync(
        join(root, "package.json"),
        JSON.stringify({ name: "sample", type: "module", devDependencies: {} }),
      );
      write("First", 1);
      write("Second", 2);
      const folder = await cleanBuild(root);
      const path = join(root, folder, "contracts", "token", "Second.sol", "Second.json");
      const artifact = JSON.parse(readFileSync(path, "utf8")) as { bytecode: string; buildInfoId: string };
      bytecode = artifact.bytecode;
      writeFileSync(path, JSON.stringify({ ...artifact, bytecode: bytecode + MARK }));
      await pack(root, folder);
      compilation = readCompilations(join(root, folder))[0] as Compilation;
      buildInfo = JSON.parse(readFileSync(join(root, folder, "build-info", `${artifact.buildInfoId}.json`), "utf8"));
    });
    afterEach(() => write("Second", 2));
    after(() => rmSync(root, { recursive: true }));

    it("restores code and source maps, unless the build is forced", async () => {
      expect(await build()).to.equal(bytecode + MARK);
      const restored = readCompilations(join(root, "artifacts"));
      expect(await build(true)).to.equal(bytecode);
      expect(restored).to.have.length(1);
      expect(restored).to.deep.equal(readCompilations(join(root, "artifacts")));
    });

    it("compiles an edited source", async () => {
      write("Second", 0xabcdef12);
      expect(await build()).to.include("abcdef12");
    });

    it("does not reuse the code of another compiler version or other settings", () => {
      const { solcLongVersion, input } = buildInfo;
      const legacy = { ...input, settings: { ...input.settings, viaIR: false } };
      expect(coversInput(compilation, solcLongVersion, input)).to.equal(true);
      expect(coversInput(compilation, "0.8.1", input)).to.equal(false);
      expect(coversInput(compilation, solcLongVersion, legacy)).to.equal(false);
    });

    it("detects wrong packed code in a clean build", async () => {
      expect(await cleanBuildProblem(root, await cleanBuild(root))).to.include("differs from the build in Second:");
    });
  });
});

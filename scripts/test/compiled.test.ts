import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect } from "chai";
import { PACK_AGAIN, pack, packedProblem, readBuild, readPacked } from "../contracts/compiled.ts";
import { PACKED } from "../contracts/pack-format.ts";

describe("the compiled contracts that come with the repository", () => {
  let root: string;
  const write = (path: string, content: unknown): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), typeof content === "string" ? content : JSON.stringify(content));
  };
  const build = (contractName: string, more: object = {}): void => {
    const sourceName = `contracts/till/${contractName}.sol`;
    const code = { abi: [], bytecode: "0x6001", deployedBytecode: "0x01" };
    const links = { linkReferences: {}, deployedLinkReferences: {}, immutableReferences: {} };
    write(`artifacts/${sourceName}/${contractName}.json`, { contractName, sourceName, ...code, ...links, ...more });
  };
  beforeEach(async () => {
    root = mkdtempSync(join(tmpdir(), "conun-compiled-"));
    write("package.json", { devDependencies: { solc: "0.8.1", mocha: "1.0.0" } });
    write("contracts/till/Till.sol", "contract Till {}");
    build("Till");
    await pack(root);
  });
  afterEach(() => rmSync(root, { recursive: true }));

  it("are those of its sources", async () => {
    expect((await readPacked()) !== undefined, `${PACKED} is out of date: ${PACK_AGAIN}`).to.equal(true);
  });

  it("serve without a build, whatever else has changed in package.json", async () => {
    const built = readBuild(root);
    rmSync(join(root, "artifacts"), { recursive: true });
    write("package.json", { scripts: { more: "true" }, devDependencies: { solc: "0.8.1", mocha: "2.0.0" } });
    expect(built).to.have.length(1);
    expect(await readPacked(root)).to.deep.equal(built);
  });

  for (const [what, path, content] of [
    ["a source has changed", "contracts/till/Till.sol", "contract Till { }"],
    ["a source is new", "contracts/till/Drawer.sol", "contract Drawer {}"],
    ["the compiler is another", "package.json", { devDependencies: { solc: "0.8.2" } }],
    ["the file is damaged", PACKED, "nothing"],
  ] as const) {
    it(`are not used where ${what}`, async () => {
      write(path, content);
      expect(await readPacked(root)).to.equal(undefined);
      expect(await packedProblem(root)).to.include("contracts:pack");
    });
  }

  it("are the same bytes from whichever runs of the compiler", async () => {
    const [early, late] = [[{ start: 4, length: 32 }], [{ start: 90, length: 32 }]];
    build("Till", { buildInfoId: "one", immutableReferences: { 17: early, 950: late } });
    await pack(root);
    const first = readFileSync(join(root, PACKED));
    build("Till", { buildInfoId: "another", immutableReferences: { 3: late, 41: early } });
    build("Gone");
    await pack(root);
    expect(readFileSync(join(root, PACKED))).to.deep.equal(first);
    expect((await readPacked(root))?.[0]?.immutableReferences).to.deep.equal({ 0: early, 1: late });
  });

  it("are compared with the build, code for code", async () => {
    expect(await packedProblem(root)).to.equal(undefined);
    build("Till", { deployedBytecode: "0x02" });
    expect(await packedProblem(root)).to.include("differs from the build in Till:");
  });
});

import { globSync, readFileSync } from "node:fs";
import { expect } from "chai";
import { PAGES } from "../scripts/docs/pages.ts";
import { at, ROOT } from "../scripts/lib/workspace.ts";
import { blocksOf, DOCUMENTS } from "./lib/documents.ts";
import { linkProblems, mentionProblems } from "./lib/links.ts";

const SOURCES = [
  "{bench,cli,cli-kit,examples,network-node,pay-node,scripts,sdk,storage-node,subgraph,vm,worker-node}/**/*.{ts,wat,toml}",
  "test/*/**/*.{ts,sol}",
  "contracts/*/*.sol",
];
const isBuilt = (path: string): boolean => /(^|\/)(node_modules|dist|build|generated|released)$/.test(path);

describe("pages of the documentation", function () {
  this.timeout(300_000);

  for (const { file, make } of PAGES) {
    it(`${file} is up to date: if not, run \`pnpm build:docs\``, async () => {
      expect(readFileSync(at(file), "utf8") === (await make())).to.equal(true);
    });
  }

  it("lead to pages and headings that exist", () => {
    expect(DOCUMENTS.flatMap(linkProblems)).to.deep.equal([]);
  });

  it("are where sources and messages say they are", () => {
    const sources = globSync(SOURCES, { cwd: ROOT, exclude: isBuilt });
    expect(sources.length).to.be.greaterThan(500);
    expect(sources.flatMap(mentionProblems)).to.deep.equal([]);
  });

  it("show the contract that its tests take through a whole job", () => {
    const [shown] = blocksOf("docs/guides/solidity.md").filter(({ info }) => info === "solidity");
    expect(shown?.code).to.equal(readFileSync(at("test/solidity/dapp/Renderer.sol"), "utf8"));
  });
});

import { readFileSync } from "node:fs";
import { ROLES } from "@conun/contracts/internal/deploy";
import { expect } from "chai";
import { parametersFile, readParameters } from "../../scripts/contracts/files.ts";
import { at } from "../../scripts/lib/workspace.ts";

const read = (...path: string[]): string => readFileSync(at(...path), "utf8");

describe("documentation of the contracts", () => {
  it("shows the example that is tested", () => {
    const shown = /```solidity\n([\s\S]*?)```/.exec(read("docs/guides/solidity.md"))?.[1];
    expect(shown).to.equal(read("test", "solidity", "dapp", "Renderer.sol"));
  });

  it("explains every parameter where it is set, and every role", () => {
    const { terms, chainParameters, gameParameters, ...rest } = readParameters(parametersFile(31337));
    const lines = read("ignition", "parameters", "sepolia.json5").split("\n");
    for (const name of Object.keys({ ...terms, ...chainParameters, ...gameParameters, ...rest })) {
      const at = lines.findIndex((line) => line.trim().startsWith(`${name}:`));
      expect(`${lines[at - 1]?.trim().startsWith("//") ? lines[at - 1] : ""}${lines[at]}`, name).to.include("//");
    }
    for (const role of ROLES) expect(read("docs/reference/parameters.md")).to.include(`\`${role}\``);
  });
});

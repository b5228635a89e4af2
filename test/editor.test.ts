import { readFileSync } from "node:fs";
import { expect } from "chai";
import ts from "typescript";
import { at } from "../scripts/lib/workspace.ts";

describe("a file of one's own in the repository's folder, as the README has it", () => {
  it("belongs to the project that an editor opens, where the SDK has its types", () => {
    const config = JSON.parse(readFileSync(at("tsconfig.json"), "utf8")) as { include: string[] };
    expect(config.include).to.include("*.ts");
    const { options } = ts.parseJsonConfigFileContent({ ...config, include: ["*.ts"] }, ts.sys, at());
    for (const [name, file] of [
      ["@conun/sdk", at("sdk", "src", "index.ts")],
      ["@conun/sdk/node", at("sdk", "src", "node", "index.ts")],
    ] as const) {
      const { resolvedModule } = ts.resolveModuleName(name, at("mine.ts"), options, ts.sys);
      expect(resolvedModule?.resolvedFileName).to.equal(file);
    }
  });
});

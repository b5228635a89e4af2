import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { conun, temporaryFolder } from "../../cli/test/lib/cli.ts";
import { unpack } from "./data/archive.ts";
import { fixturesWith } from "./lib/fixtures.ts";

describe("evidence of a wrong result", () => {
  const folder = temporaryFolder();

  for (const { commit, path } of fixturesWith("evidence")) {
    it(`that ${commit} wrote still verifies, and does not when it is changed`, async () => {
      unpack(join(path, "evidence.br"), folder.path());
      const file = folder.path("evidence.json");
      const verify = () => conun(["dispute", "verify-evidence", file], folder.env());
      const right = await verify();
      expect(right.code, right.stderr).to.equal(0);
      const [output, other] = ["169\n", "168\n"].map((text) => Buffer.from(text).toString("base64"));
      writeFileSync(file, readFileSync(file, "utf8").replace(String(output), String(other)));
      expect((await verify()).code).to.equal(6);
    });
  }
});

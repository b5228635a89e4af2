import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { releaseOffer } from "../src/local/release.ts";

describe("conun dev --release", () => {
  it("refuses a folder without a release, and says what one with a release offers", () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), "conun-release-"));
    expect(() => releaseOffer(folder.path)).to.throw(/contains no release/);
    writeFileSync(join(folder.path, "SHA256SUMS"), `${"0".repeat(64)}  conun.zip\n`);
    expect(releaseOffer(folder.path)).to.match(/^"Earn" offers 1 file from .*conun-release-/);
  });
});

import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { executorOfCheckout } from "../../src/pool/entry.ts";

describe("the executor of a checkout", () => {
  it("is the bundle only while no source is newer", () => {
    const folder = mkdtempSync(join(tmpdir(), "conun-entry-"));
    try {
      const [sources, bundle] = [join(folder, "src"), join(folder, "executor.js")];
      const madeIn = (seconds: number) => utimesSync(bundle, new Date(), new Date(Date.now() + seconds * 1000));
      const source = join(sources, "pool", "executor.ts");
      mkdirSync(join(sources, "pool"), { recursive: true });
      writeFileSync(source, "");
      expect(executorOfCheckout(sources, bundle)).to.equal(source);
      writeFileSync(bundle, "");
      madeIn(60);
      expect(executorOfCheckout(sources, bundle)).to.equal(bundle);
      madeIn(-60);
      expect(executorOfCheckout(sources, bundle)).to.equal(source);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});

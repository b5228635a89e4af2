import { expect } from "chai";
import { ownManifest, ownName } from "../../src/history/subgraph/manifest.ts";

describe("what a job says of itself", () => {
  const manifest = { digest: "0xa", name: "Primes" };

  it("is its own manifest's name", () => {
    expect(ownName({ manifestDigest: "0xa", manifest })).to.equal("Primes");
    expect(ownManifest({ manifestDigest: "0xa", manifest })).to.equal(manifest);
  });

  it("is nothing without a name, without a manifest, and where another job's was found", () => {
    expect(ownName({ manifestDigest: "0xa", manifest: { ...manifest, name: "" } })).to.equal(undefined);
    expect(ownName({ manifestDigest: "0xa", manifest: null })).to.equal(undefined);
    expect(ownName({ manifestDigest: "0xb", manifest })).to.equal(undefined);
    expect(ownName(null)).to.equal(undefined);
  });
});

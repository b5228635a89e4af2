import { createRequire } from "node:module";
import { expect } from "chai";
import { N, SigningKey, toBeHex } from "ethers";
import * as fc from "fast-check";
import { useFastCurve } from "../src/fast-curve.ts";

// Another test of this process may have run a command. The CommonJS build of ethers is a copy that no command changes.
const { SigningKey: Unchanged } = createRequire(import.meta.url)("ethers");

const word = fc.oneof(fc.bigInt(0n, 2n ** 256n - 1n), fc.constantFrom(0n, 1n, N / 2n + 1n, N - 1n, N));
const bytes32 = word.map((value) => toBeHex(value, 32));
const RUNS = { numRuns: 60 };

function outcomeOf(work) {
  try {
    return work();
  } catch (error) {
    // The two builds of ethers may report different versions.
    return `error: ${error.message.replace(/version=[\d.]+/, "")}`;
  }
}

describe("the fast curve", () => {
  before(useFastCurve);

  it("replaces the methods of ethers", () => {
    const sourcesOf = (Key) => [Key.computePublicKey, Key.recoverPublicKey, Key.prototype.sign].map(String);
    for (const source of sourcesOf(SigningKey)) expect(source).to.include("attempt(");
    for (const source of sourcesOf(Unchanged)) expect(source).not.to.include("attempt(");
  });

  it("gives the keys, signatures and errors of ethers", async () => {
    const property = fc.property(bytes32, bytes32, fc.boolean(), (secret, digest, isCompressed) => {
      const key = new SigningKey(secret);
      const signed = outcomeOf(() => new Unchanged(secret).sign(digest).serialized);
      expect(outcomeOf(() => key.sign(digest).serialized)).to.equal(signed);
      for (const given of [secret, outcomeOf(() => key.publicKey), secret.slice(0, 40)]) {
        const expected = outcomeOf(() => Unchanged.computePublicKey(given, isCompressed));
        expect(outcomeOf(() => SigningKey.computePublicKey(given, isCompressed))).to.equal(expected);
      }
    });
    await fc.assert(property, RUNS);
  });

  it("recovers what ethers does from any signature", async () => {
    const last = fc.constantFrom("1b", "1c", "00", "01", "1d", "");
    const property = fc.property(bytes32, bytes32, bytes32, last, (digest, r, s, v) => {
      const signature = r + s.slice(2) + v;
      const expected = outcomeOf(() => Unchanged.recoverPublicKey(digest, signature));
      expect(outcomeOf(() => SigningKey.recoverPublicKey(digest, signature))).to.equal(expected);
    });
    await fc.assert(property, { numRuns: 300 });
  });
});

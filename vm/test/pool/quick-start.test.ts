import { expect } from "chai";
import { stackGrows } from "../../src/pool/isolation.ts";
import { startsQuickly, staysQuick } from "../../src/pool/quick-start.ts";
import { MODULE_HEADER } from "../../src/wasm/encode.ts";
import { CODE_SECTION, withCustomSection } from "../../src/wasm/sections.ts";
import { Writer } from "../../src/wasm/writer.ts";

const MIB = 2 ** 20;

function withCode(bytes: number): Uint8Array {
  const out = new Writer();
  out.raw(MODULE_HEADER);
  out.byte(CODE_SECTION);
  out.u32(bytes);
  out.raw(new Uint8Array(bytes));
  return out.bytes();
}

describe("a quick start", () => {
  it("is for much code and short tasks, not for much data", () => {
    const muchData = withCustomSection(withCode(MIB), "data", new Uint8Array(3 * MIB));
    expect(startsQuickly(withCode(3 * MIB), 10n ** 10n)).to.equal(stackGrows());
    expect(startsQuickly(withCode(3 * MIB), 10n ** 11n)).to.equal(false);
    expect(startsQuickly(muchData, 1n)).to.equal(false);
  });

  it("ends once the program has run for long", () => {
    expect([1_000, 60_000].map((ms) => staysQuick(1n, ms))).to.deep.equal([true, false]);
  });
});

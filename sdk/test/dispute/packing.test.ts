import { expect } from "chai";
import * as fc from "fast-check";
import { cheapestForm, pack } from "../../src/dispute/game/packing.ts";
import { compiled } from "../../src/protocol/abi/contracts.ts";
import type { Hex } from "../../src/protocol/primitives.ts";

/** The format of `IDisputeGas.packed`, read as it is described there. */
function unpack(packed: Hex): string {
  const words: string[] = [];
  let at = 18;
  const take = (bytes: number): string => {
    at += 2 * bytes;
    return packed.slice(at - 2 * bytes, at);
  };
  while (at < packed.length) {
    const n = Number.parseInt(take(1), 16);
    if (n <= 32) words.push(take(n).padStart(64, "0"));
    else if (n < 128) words.push(...Array<string>(n - 32).fill(words.at(-1) as string));
    else for (let i = 127; i < n; i++) words.push(take(32));
  }
  return `0x${packed.slice(10, 18)}${words.join("")}`;
}

const word = (value: bigint): string => value.toString(16).padStart(64, "0");

describe("disputes: packed calls", () => {
  it("stand for the call, with runs of any length", async () => {
    const bits = fc.constantFrom(0n, 8n, 160n, 248n, 256n);
    const run = fc.tuple(bits, fc.integer({ min: 1, max: 300 }), fc.boolean());
    await fc.assert(
      fc.property(fc.array(run, { maxLength: 6 }), (runs) => {
        const words = runs.flatMap(([size, length, differ]) =>
          Array.from({ length }, (_, i) => word(BigInt.asUintN(Number(size), differ ? -1n - BigInt(i) : -1n))),
        );
        const call: Hex = `0x12345678${words.join("")}`;
        expect(unpack(pack(call))).to.equal(call);
      }),
    );
  });

  it("are sent only where bytes are dear, and for moves that pay for their bytes", () => {
    const call: Hex = `0x12345678${word(5n).repeat(64)}`;
    const selector = compiled("disputeGame").codec.getFunction("packed")?.selector;
    expect(cheapestForm("divide", call, 64n)).to.equal(`${selector}1234567801055f`);
    expect(cheapestForm("divide", call, 40n)).to.equal(call);
    expect(cheapestForm("challenge", call, 64n)).to.equal(call);
  });
});

import { compileProgram, inputRegion, pin, Runner } from "@conun/vm";
import { createPool } from "@conun/vm/pool";
import { expect } from "chai";
import { decodeLoad, HEADER_BYTES, Kind } from "../../src/pool/frames.ts";
import { stackGrows } from "../../src/pool/isolation.ts";
import { ExecutorProcess } from "../../src/pool/process.ts";
import { quickAttempt, startsQuickly, staysQuick } from "../../src/pool/quick-start.ts";
import { MODULE_HEADER } from "../../src/wasm/encode.ts";
import { CODE_SECTION, withCustomSection } from "../../src/wasm/sections.ts";
import { Writer } from "../../src/wasm/writer.ts";
import { wat } from "../lib/programs.ts";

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

  it("is tried for a task with a high limit, for more steps the more code there is, until the code is optimised", () => {
    const attempt = (bytes, limit, held) => quickAttempt(withCode(bytes), limit, held);
    const high = 10n ** 12n;
    expect(attempt(8 * MIB, high, { quickMs: 0 })).to.equal(2n * 10n ** 10n);
    expect(Number(attempt(3e6, high, { quickMs: 0 }))).to.be.closeTo(9e9, 1e5);
    expect(attempt(8 * MIB, 10n ** 10n + 1n, { quickMs: 0 })).to.equal(10n ** 10n + 1n);
    expect(attempt(8 * MIB, 10n ** 10n, { quickMs: 0 })).to.equal(undefined);
    expect(attempt(8 * MIB, high, { quickMs: 600_000 })).to.equal(undefined);
    expect(attempt(8 * MIB, high, {})).to.equal(undefined);
    expect(attempt(MIB, high, undefined)).to.equal(undefined);
  });

  it("gives the result of a tried task only if it halts", async () => {
    const { id, module } = pin(
      wat(`(module (import "conun" "input_word" (func $in (param i32) (result i64))) (memory 1)
        (func (export "_start") (drop (i32.load (i32.wrap_i64 (call $in (i32.const 8)))))))`),
    );
    const padding = withCustomSection(MODULE_HEADER, "padding", new Uint8Array(3 * MIB));
    const loadsQuickly = [];
    const spawn = (...given) => {
      const process = new ExecutorProcess(...given);
      const ask = process.ask.bind(process);
      process.ask = (frame, most) => {
        const bytes = Buffer.concat([frame].flat());
        if (bytes[HEADER_BYTES - 1] === Kind.load) loadsQuickly.push(decodeLoad(bytes.subarray(HEADER_BYTES)).isQuick);
        return ask(frame, most);
      };
      return process;
    };
    await using pool = createPool({ size: 1, lowPriority: false, spawn });
    pool.add({ id, module: Buffer.concat([padding, module.subarray(MODULE_HEADER.length)]) });
    const limits = { steps: 10n ** 12n, pages: 1, outputBytes: 0 };
    const expectAsUsual = async (address: number) => {
      const region = inputRegion({ stdin: new Uint8Array(Int32Array.of(address).buffer) });
      const { kind, code, steps } = new Runner().run(compileProgram(module), region, limits);
      expect(await pool.run(id, region, limits, { triesQuickly: true })).to.include({ kind, code, steps });
    };
    for (const address of [0, 4]) await expectAsUsual(address);
    expect(loadsQuickly).to.deep.equal([stackGrows()]);
    for (const address of [-4, 0]) await expectAsUsual(address);
    expect(loadsQuickly).to.deep.equal(stackGrows() ? [true, false] : [false]);
  });

  it("ends once the program has run for long", () => {
    expect([1_000, 60_000].map((ms) => staysQuick(1n, ms))).to.deep.equal([true, false]);
  });
});

import { compileProgram, inputRegion, pin, Runner } from "@conun/vm";
import { expect } from "chai";
import { Random } from "../../vm/test/fuzz/random.ts";
import { assemble } from "./text.ts";

const REGION = inputRegion({ stdin: new Uint8Array(0), args: ["program"] });
const LIMITS = { steps: 10n ** 9n, pages: 1024, outputBytes: 2 ** 20 };
const FUNCTIONS = 5;
const PROGRAMS = Number(process.env.EXCEPTION_PROGRAMS ?? 150);

/** A program that throws, catches and branches at random, and prints its way. Odd seeds have a payload of three words. */
function randomProgram(seed: number, isOlder: boolean): string {
  const random = new Random(seed);
  const wide = seed % 2 === 1 ? "i64 i32" : "i32";
  const note = (type = "i32") =>
    type === "i32" ? "call $note" : "call $note i64.const 9 i64.shr_u i32.wrap_i64 call $note";
  /** @param labels From the inside out: "" where a branch needs no value, "catch" where one can throw again. */
  const code = (func: number, labels: readonly string[]): string => {
    const inner = (...more: string[]) => code(func, [...more, ...labels]);
    const label = () => random.below(labels.length);
    const plain = [
      () => `i32.const ${random.below(99)} call $note`,
      () => `call $coin if i32.const ${random.below(99)} throw $a end`,
      () => `call $coin if ${seed % 2 === 1 ? "i64.const -77777777777" : ""} i32.const 5 throw $b end`,
      () => `call $coin br_if ${label()}`,
      () => (func + 1 < FUNCTIONS ? `i32.const 3 call $f${func + 1} i32.add call $note` : ""),
      () => (func + 1 < FUNCTIONS ? `i32.const ${FUNCTIONS - 1} call_indirect (result i32) call $note` : ""),
      () => (isOlder && labels.includes("catch") ? `call $coin if rethrow ${labels.lastIndexOf("catch") + 1} end` : ""),
    ];
    const older = [
      () => `try ${inner("")} catch $a ${note()} ${inner("catch")} catch $b ${note(wide)} ${inner("catch")} end`,
      () => `try ${inner("")} catch_all ${inner("catch")} end`,
      () => `try ${inner("")} delegate ${label()}`,
    ];
    const newer = [
      () => `try_table (catch_all ${label()}) ${inner("")} end`,
      () =>
        `block block (result ${wide}) block try_table (catch $b 1) ${code(func, [""])} end end br 1 end ${note(wide)} ${inner("")} end`,
      () =>
        `block block (result i32 exnref) try_table (catch_ref $a 0) ${code(func, [""])} end br 1 end local.set 0 ${note()} ${inner("")} local.get 0 throw_ref end`,
      () =>
        `block block (result exnref) try_table (catch_all_ref 0) ${code(func, [""])} end br 1 end local.set 0 ${inner("")} local.get 0 throw_ref end`,
    ];
    const kinds = budget-- > 0 ? [...plain, ...(isOlder ? older : newer), ...(isOlder ? older : newer)] : plain;
    return Array.from({ length: 1 + random.below(3) }, () => kinds[random.below(kinds.length)]?.()).join("\n");
  };
  let budget = 0;
  const functions = Array.from({ length: FUNCTIONS }, (_, func) => {
    budget = 8;
    return `(func $f${func} (result i32) ${isOlder ? "" : "(local exnref)"} block ${code(func, [""])} end i32.const ${func})`;
  });
  const guarded = isOlder ? "try call $f0 drop catch_all end" : "block try_table (catch_all 0) call $f0 drop end end";
  return `(module (import "conun" "output_word" (func $out (param i64 i32)))
    (tag $a (param i32)) (tag $b (param ${wide})) (global $state (mut i32) (i32.const ${seed}))
    (table funcref (elem ${functions.map((_, func) => `$f${func}`).join(" ")}))
    (func $note (param i32) (call $out (i64.extend_i32_u (local.get 0)) (i32.const 1)))
    (func $coin (result i32)
      (global.set $state (i32.add (i32.mul (global.get $state) (i32.const 1103515245)) (i32.const 12345)))
      (i32.eqz (i32.shr_u (global.get $state) (i32.const 30))))
    ${functions.join("\n")}
    (func (export "_start") ${Array(8).fill(guarded).join(" ")} call $f0 drop))`;
}

const instantiate = (module: WebAssembly.Module, imports: WebAssembly.Imports) =>
  new WebAssembly.Instance(module, imports).exports as { _start: () => void; memory: WebAssembly.Memory };

/** What the engine makes of it with its own exceptions. */
function native(bytes: Uint8Array) {
  const output: number[] = [];
  const output_word = (word: bigint) => output.push(Number(word & 0xffn));
  const exports = instantiate(new WebAssembly.Module(bytes.slice()), { conun: { output_word } });
  try {
    exports._start();
    return { kind: "halted", output };
  } catch {
    return { kind: "trapped", output };
  }
}

describe("exceptions, lowered and not", function () {
  this.timeout(600_000);

  for (const isOlder of [false, true]) {
    it(`random programs of the ${isOlder ? "older" : "newer"} form go the same way`, async () => {
      const kinds = new Set();
      for (let seed = 1; seed <= PROGRAMS; seed++) {
        const bytes = await assemble(randomProgram(seed, isOlder));
        const { kind, output } = new Runner().run(compileProgram(pin(bytes).module), REGION, LIMITS);
        expect({ kind, output: [...output] }, `seed ${seed}`).to.deep.equal(native(bytes));
        kinds.add(kind);
      }
      expect(kinds.size).to.equal(2);
    });
  }
});
